import { expect, test, vi } from "vitest";
import { fakeKube } from "../../../../../test/support/fake-kube.ts";
import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import type { KubeEvent, KubeObject } from "../../../../core/kube/objects.ts";
import type { PodChange } from "../../core/records.ts";
import { diagnoseWorkload } from "./diagnose-workload.ts";

const LOG = [
  "\u001B[31mlogin sword\u001B[0mfish\u0007 and from-env and from-flag",
  '{"db_password": "two words"}',
  "error: GET /api: redis://:unlisted@db:6379 refused",
].join("\n");

async function diagnose({ isDisposable = true, unreadable = "", sinceMs = 0, previous = LOG }) {
  const fake = fakeKube();
  const metadata = { namespace: "shop", name: "web-0" };
  const container = {
    args: ["--requirepass", "from-flag"],
    env: [{ name: "API_TOKEN", value: "from-env" }],
  };
  const containerStatuses = [
    { name: "app", ready: false, restartCount: 2, state: { running: {} } },
  ];
  fake.put("secrets", { metadata, data: { a: btoa("swordfish") } } as KubeObject);
  fake.put("pods", {
    metadata,
    spec: { containers: [container] },
    status: { containerStatuses },
  } as KubeObject);
  fake.put("events", {
    metadata,
    involvedObject: { kind: "Pod", name: "web-0" },
    type: "Normal",
    reason: "Killing",
    message: "Container app failed liveness probe, swordfish",
    lastTimestamp: "1970-01-01T00:00:05Z",
  } as KubeEvent);
  const raw = vi.fn<KubeClient["raw"]>().mockResolvedValue({ status: 200, body: LOG });
  raw.mockResolvedValueOnce({ status: 200, body: previous });
  const list: KubeClient["list"] = (resource, ...rest) =>
    resource === unreadable ? Promise.reject(new Error("forbidden")) : fake.list(resource, ...rest);
  const named = (name: string) => ({ name }) as WorkloadTraits;
  const [found] = await diagnoseWorkload(
    {
      kube: { ...fake, raw, list },
      isDisposable,
      sinceMs,
      traits: named("shop/web"),
      others: ["shop/db", "shop/api", "blog/db"].map(named),
      pods: [{ pod: "web-0", state: "starting" } as PodChange],
      savedLogs: new Map(),
    },
    new AbortController().signal,
  );
  return { found, raw, accesses: fake.accesses };
}

test("events and logs lose their secrets and control characters", async () => {
  expect((await diagnose({})).found).toMatchObject({
    killedBy: "liveness",
    isPrevious: true,
    mentions: ["shop/db"],
    podEvents: ["Killing: Container app failed liveness probe, [redacted]"],
    podLog: [
      "login [redacted]  and [redacted] and [redacted]",
      '{"db_password":[redacted]',
      "error: GET /api: redis://[redacted]@db:6379 refused",
    ],
  });
});

test("nothing is quoted if the secrets can't be read", async () => {
  const { found } = await diagnose({ unreadable: "secrets" });
  expect(found).toMatchObject({ killedBy: "liveness", podEvents: ["Killing"], podLog: [] });
});

test("only events are read on a cluster that is not disposable", async () => {
  const { found, raw, accesses } = await diagnose({ isDisposable: false });
  expect(found?.podEvents).toEqual(["Killing"]);
  expect(accesses.map(({ on }) => on)).toEqual(["events"]);
  expect(raw).not.toHaveBeenCalled();
});

test.each([{ sinceMs: 6000 }, { unreadable: "events" }])(
  "no probe is blamed with %j",
  async (options) => {
    expect((await diagnose(options)).found).not.toHaveProperty("killedBy");
  },
);

test("the kubelet's excuse for a removed container is not taken for its log", async () => {
  const previous = "unable to retrieve container logs for containerd://1f";
  expect((await diagnose({ previous })).found).toMatchObject({
    isPrevious: false,
    mentions: ["shop/db"],
  });
});
