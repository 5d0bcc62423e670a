import { expect, test, vi } from "vitest";
import { fakeKube } from "../../../../../test/support/fake-kube.ts";
import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import type { KubeEvent, KubeObject, KubeResource } from "../../../../core/kube/objects.ts";
import type { PodChange } from "../../core/records.ts";
import { type DiagnosisRequest, diagnoseWorkload } from "./diagnose-workload.ts";
import { readShape } from "./error-lines.ts";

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
      faultAtMs: undefined,
      earlierErrors: null,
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

test("only events and pods are read on a cluster that is not disposable", async () => {
  const { found, raw, accesses } = await diagnose({ isDisposable: false });
  expect(found?.podEvents).toEqual(["Killing"]);
  expect(accesses.map(({ on }) => on)).toEqual(["events", "pods"]);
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

const stamp = (atS: number, line: string): string =>
  `${new Date(atS * 1000).toISOString()} ${line}`;

interface Scene {
  /** By pod, with the kubelet's times. The fault comes at 100 s. */
  readonly logs?: Readonly<Record<string, readonly string[]>>;
  readonly earlier?: readonly string[] | null;
  readonly container?: object;
  readonly events?: readonly object[];
  readonly savedLogs?: DiagnosisRequest["savedLogs"];
}

/** Diagnoses "web-0", which was created with the fault. */
async function diagnoseScene({
  logs = {},
  earlier = [],
  container,
  events = [],
  savedLogs,
}: Scene) {
  const fake = fakeKube();
  const put = (resource: KubeResource, name: string, fields: object) =>
    fake.put(resource, { metadata: { namespace: "shop", name, uid: "new" }, ...fields });
  put("secrets", "login", {
    data: { a: btoa("swordfish"), url: btoa("postgres://api:1234@db/x") },
  });
  put("services", "db", { spec: { clusterIP: "10.96.0.7" } });
  put("pods", "web-0", { spec: { containers: [{ name: "app", ...container }] } });
  for (const [index, event] of events.entries()) put("events", `e${index}`, event);
  const raw: KubeClient["raw"] = async (path) => ({
    status: 200,
    body: (logs[/pods\/(.*)\/log/.exec(path)?.[1] ?? ""] ?? []).join("\n"),
  });
  const named = (name: string) =>
    ({ name, container: "app", pods: [] }) as unknown as WorkloadTraits;
  return diagnoseWorkload(
    {
      kube: { ...fake, raw },
      isDisposable: true,
      sinceMs: 90_000,
      faultAtMs: 100_000,
      earlierErrors: earlier?.map(readShape) ?? null,
      traits: named("shop/web"),
      others: ["shop/db", "shop/api"].map(named),
      pods: [{ pod: "web-0", state: "ready" } as PodChange],
      savedLogs: savedLogs ?? new Map(),
    },
    new AbortController().signal,
  );
}

test("only errors that no pod logged before the fault are new, and they are masked", async () => {
  const lines = [
    stamp(99, "error: cache 1 is cold"),
    stamp(101, "error: cache 2 is cold"),
    stamp(102, "error: favicon 7f3a not sent after 20 ms"),
    stamp(103, "error: login swordfish failed for request 1"),
    stamp(104, "error: login swordfish failed for request 2"),
    stamp(105, 'ERROR: relation "feeds" does not exist'),
    stamp(106, "all is well"),
  ];
  const earlier = ["error: favicon 9c01 not sent after 1.5 s"];
  const [found] = await diagnoseScene({ logs: { "web-0": lines }, earlier });
  expect(found?.podErrors?.map(({ line, count }) => [line, count])).toEqual([
    ['ERROR: relation "feeds" does not exist', 1],
    ["error: login [redacted] failed for request 1", 2],
  ]);
  expect(found?.podLog.at(-1)).toBe("all is well");
});

test("the kind of a repeated new error is recorded", async () => {
  const lines = [101, 102, 103].map((atS) => stamp(atS, "error: no such column: tier"));
  expect((await diagnoseScene({ logs: { "web-0": lines } }))[0]?.errorKind).toBe("schema");
});

test("no error is called new if no log from before the fault was read", async () => {
  const logs = { "web-0": [stamp(101, "error: cache is cold")] };
  expect((await diagnoseScene({ logs, earlier: null }))[0]).not.toHaveProperty("podErrors");
});

test("a Service's address in an error names its workload", async () => {
  const logs = { "web-0": [stamp(101, "dial tcp 10.96.0.7:5432: connection refused")] };
  expect((await diagnoseScene({ logs }))[0]?.mentions).toEqual(["shop/db"]);
});

test.each([
  [{ envFrom: [{ secretRef: { name: "login" } }] }, ["shop/db"]],
  [{ env: [{ name: "DB_HOST", value: "db" }] }, ["shop/db"]],
  [{ args: ["--backend", "api:8080"] }, ["shop/api"]],
  [{ args: ["fetch('http://api.shop.svc/')"] }, ["shop/api"]],
  [{ env: [{ name: "POSTGRES_DB", value: "api" }], args: ["db", "/api"] }, []],
])("the settings %j hold the address of %j", async (container, uses) => {
  expect((await diagnoseScene({ container }))[0]?.uses).toEqual(uses);
});

test("a kill belongs to the pod that it hit, and not to the next one of that name", async () => {
  const kill = {
    involvedObject: { kind: "Pod", name: "web-0", uid: "old" },
    message: "Container app failed liveness probe, will be restarted",
    firstTimestamp: "1970-01-01T00:01:44Z",
    lastTimestamp: "1970-01-01T00:01:50Z",
  };
  const [live, gone] = await diagnoseScene({ events: [kill] });
  expect(live).not.toHaveProperty("killedBy");
  expect(gone).toMatchObject({ isGone: true, killedContainer: "app", killedAtMs: 14_000 });
});
