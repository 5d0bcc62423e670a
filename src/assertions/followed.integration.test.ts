// Assertions that watch throughout a run: disruption budgets and watch freshness.
import { expect, test } from "vitest";
import { type FakeKube, fakeKube } from "../../test/support/fake-kube.ts";
import { memoryTarget } from "../../test/support/memory-target.ts";
import { mentions, withValues } from "../../test/support/message-values.ts";
import type { AssertionWatch, CheckContext, Finding } from "../core/assertion.ts";
import type { KubeClient, KubeWatchHandlers } from "../core/kube/client.ts";
import type { KubeObject, Pod } from "../core/kube/objects.ts";
import { sleep } from "../util/clock.ts";
import type { Json } from "../util/json.ts";
import { poll } from "../util/poll.ts";
import { type BeatSeen, beatSeen } from "./canary-beat.ts";
import { assertions } from "./index.ts";
import { watchedTime } from "./watched-time.ts";

const { signal } = new AbortController();

function context(kube: KubeClient): CheckContext {
  return {
    target: { ...memoryTarget(), kube },
    signal,
    runId: "r-ab12",
    baseline: null,
    output: () => undefined,
  };
}
const of = (id: string) => assertions.find((assertion) => assertion.id === id);

function follow(
  kube: KubeClient,
  id: string,
  params: Readonly<Record<string, unknown>> = {},
): Promise<AssertionWatch> {
  const bound = of(id)?.follow?.(params);
  if (bound === undefined) throw new Error(`${id} follows nothing`);
  return bound(context(kube));
}

async function check(
  kube: KubeClient,
  id: string,
  following?: AssertionWatch,
  params: Readonly<Record<string, unknown>> = {},
): Promise<Finding> {
  const bound = of(id)?.bind(params);
  if (bound === undefined) throw new Error(`no assertion ${id}`);
  return bound({
    ...context(kube),
    ...(following === undefined ? {} : { followed: following.seen() }),
  }).then(withValues);
}

const pod = (n: number, ready = true): Pod => ({
  metadata: { name: `web-${n}`, namespace: "demo", labels: { app: "web" } },
  status: { phase: "Running", conditions: [{ type: "Ready", status: ready ? "True" : "False" }] },
});

function sixPods(spec: Readonly<Record<string, unknown>> = { maxUnavailable: 1 }): FakeKube {
  const kube = fakeKube();
  for (let n = 1; n <= 6; n += 1) kube.put("pods", pod(n));
  kube.put("poddisruptionbudgets", {
    metadata: { name: "web", namespace: "demo", generation: 1 },
    spec: { selector: { matchLabels: { app: "web" } }, ...spec },
    status: { observedGeneration: 9, expectedPods: 6 },
  } as KubeObject);
  return kube;
}

test("pdb-respected passes when healthy pods are exactly at the budget", async () => {
  const kube = sixPods();
  await using following = await follow(kube, "pdb-respected");
  kube.drop("pods", "demo", "web-1");
  kube.put("pods", pod(7, false));
  kube.put("pods", pod(7));
  kube.drop("pods", "demo", "web-2");
  expect(await check(kube, "pdb-respected", following)).toMatchObject({
    ok: true,
    values: ["demo/web", 5, 6, 5],
    observed: expect.stringContaining("throughout"),
  });
});

test("pdb-respected says that a budget without pods protected nothing", async () => {
  const kube = fakeKube();
  kube.put("poddisruptionbudgets", {
    metadata: { name: "web", namespace: "demo", generation: 1 },
    spec: { selector: { matchLabels: { app: "renamed" } }, maxUnavailable: 1 },
    status: { observedGeneration: 9, expectedPods: 0 },
  } as KubeObject);
  await using following = await follow(kube, "pdb-respected");
  expect((await check(kube, "pdb-respected", following)).observed).toContain("selects no pod");
});

test("pdb-respected reports a dip that is already over, with its pods", async () => {
  const kube = sixPods();
  await using following = await follow(kube, "pdb-respected");
  kube.drop("pods", "demo", "web-1");
  kube.drop("pods", "demo", "web-2");
  await sleep(30, signal);
  kube.put("pods", pod(7));
  kube.put("pods", pod(8));
  const finding = await check(kube, "pdb-respected", following);
  expect(finding.ok).toBe(false);
  expect(finding.observed).toMatch(
    /^demo\/web: as few as 4 of 6 pods were healthy \(5 needed\); the budget was violated once, for \d+(\.\d+)? m?s in total; pods deleted or terminating during the violation: demo\/web-1, demo\/web-2$/,
  );
  // Outside a run it checks once, and the budget is met by now.
  expect(await check(kube, "pdb-respected")).toMatchObject({
    ok: true,
    values: ["demo/web", 6, 6, 5],
    observed: expect.stringContaining("now"),
  });
});

test("pdb-respected flags a budget violated from the start, and fails when there is no budget", async () => {
  const kube = sixPods({ minAvailable: "100%" });
  kube.put("pods", pod(3, false));
  await using following = await follow(kube, "pdb-respected");
  const finding = await check(kube, "pdb-respected", following);
  expect(finding.observed).toContain(
    "as few as 5 of 6 pods were healthy (6 needed); the budget was violated once, for",
  );
  expect(finding.observed).toContain(
    ", the budget was already violated when the run began, and the budget is still violated; none of the pods covered by the PodDisruptionBudget was deleted while the budget was violated",
  );
  await using other = await follow(kube, "pdb-respected", { namespace: "prod" });
  expect(await check(kube, "pdb-respected", other, { namespace: "prod" })).toMatchObject({
    ok: false,
    observed: "there is no such PodDisruptionBudget",
  });
  expect(
    await check(kube, "pdb-respected", other, { namespace: "prod", ifAny: true }),
  ).toMatchObject({ ok: true });
});

test("pdb-respected does not count unwatched time as verified", async () => {
  const kube = sixPods();
  const states: KubeWatchHandlers<KubeObject>[] = [];
  const told: KubeClient = {
    ...kube,
    watch: (resource, query, handlers) => {
      if (resource === "pods") states.push(handlers as unknown as KubeWatchHandlers<KubeObject>);
      return kube.watch(resource, query, handlers);
    },
  };
  await using following = await follow(told, "pdb-respected");
  states[0]?.onState?.("lost", "reset");
  await sleep(5, signal);
  const seen = () => following.seen() as Readonly<Record<string, Json>>;
  expect(seen()["blindMs"]).toBeGreaterThan(0);
  const after = (blindMs: number): AssertionWatch => ({
    ...following,
    seen: () => ({ ...seen(), blindMs }),
  });
  expect(await check(told, "pdb-respected", after(2000))).toMatchObject({ ok: true });
  expect(await check(told, "pdb-respected", after(2100))).toMatchObject({
    ok: false,
    observed: expect.stringMatching(
      /5 needed\); the PodDisruptionBudgets could not be watched for 2.1 s, so a violation can't be ruled out$/,
    ) as string,
  });
  // The watch resumed where it left off, so nothing was missed.
  states[0]?.onState?.("connected", "again");
  expect(seen()["blindMs"]).toBe(0);
});

test("a watch gap counts as blind time only if history was lost and something changed", () => {
  const resumed = watchedTime();
  resumed.lost(100);
  expect(resumed.blindMs(150)).toBe(50);
  resumed.connected();
  resumed.event();
  expect(resumed.blindMs(900)).toBe(0);
  // Losing history much later does not invalidate the events received so far.
  resumed.synced(950, true);
  expect(resumed.blindMs(960)).toBe(0);
  resumed.lost(1000);
  resumed.lost(1100);
  resumed.connected();
  resumed.synced(1500, true);
  expect(resumed.blindMs(9000)).toBe(500);
  resumed.lost(10_000);
  resumed.synced(20_000, false);
  // The list arrived, but the stream that follows it did not open.
  expect(resumed.blindMs(20_200)).toBe(700);
  resumed.connected();
  expect(resumed.blindMs(30_000)).toBe(500);
  resumed.lost(40_000);
  resumed.connected();
  resumed.lost(50_000);
  resumed.synced(50_100, true);
  resumed.connected();
  expect(resumed.blindMs(60_000)).toBe(600);
});

test("watch-fresh judges by what the watches received since the start, not by the current caches", async () => {
  const of = (seen: Partial<BeatSeen>): Promise<Finding> => {
    const followed = {
      written: 3,
      lastWrittenMs: 200,
      behindMs: { "apiserver-1": 0, "apiserver-2": 900 },
      ...seen,
    };
    return check(fakeKube(), "watch-fresh", {
      seen: () => followed,
      [Symbol.asyncDispose]: async () => undefined,
    });
  };
  expect(await of({})).toMatchObject({ ok: true, observed: mentions("up to date", "3 writes") });
  expect(
    await of({ behindMs: { "apiserver-1": 0, "apiserver-2": 3500, "apiserver-3": null } }),
  ).toMatchObject({
    ok: false,
    observed: mentions(
      "no longer receives events: apiserver-2",
      "3.5 s",
      "no watch",
      ": apiserver-3",
    ),
  });
  expect(await of({ lastWrittenMs: 4000 })).toMatchObject({
    ok: false,
    observed: mentions("no ConfigMap", "4 s"),
  });
  expect(await of({ written: 0, lastWrittenMs: null })).toMatchObject({
    ok: false,
    observed: mentions("no ConfigMap", "since the run began"),
  });
});

test("watch-fresh treats a missed write as pending until the watch receives a later one", async () => {
  const kube = fakeKube();
  await using following = await follow(kube, "watch-fresh");
  const seen = (): BeatSeen => beatSeen.parse(following.seen());
  /** Waits until this many more writes are acknowledged. */
  const writes = async (more: number): Promise<void> => {
    const before = seen().written;
    await poll(async () => seen().written >= before + more || undefined, { everyMs: 5, signal });
  };
  const owing = (): readonly string[] =>
    Object.entries(seen().behindMs).flatMap(([server, ms]) => (ms === 0 ? [] : [server]));
  await writes(1);
  expect(owing()).toEqual([]);
  kube.deaf.add("apiserver-3");
  await writes(1);
  expect(owing()).toEqual(["apiserver-3"]);
  kube.deaf.clear();
  // A restore to a point before the run removes the canary, so it is recreated.
  kube.drop("configmaps", "firedrill-ab12", "firedrill-watch-beat");
  kube.drop("namespaces", undefined, "firedrill-ab12");
  await writes(1);
  expect(owing()).toEqual([]);
  for (const server of kube.servers) kube.down.add(server);
  const [{ written }, tried] = [seen(), kube.calls.length];
  await poll(async () => kube.calls.length > tried || undefined, { everyMs: 5, signal });
  expect(seen().written).toBe(written);
});

test("watch-fresh deletes its canary at the end", async () => {
  const kube = fakeKube();
  const following = await follow(kube, "watch-fresh");
  await poll(async () => kube.all("configmaps").length === 1 || undefined, { everyMs: 5, signal });
  await following[Symbol.asyncDispose]();
  await following[Symbol.asyncDispose]();
  expect(kube.all("configmaps")).toEqual([]);
});

test("watch-fresh fails on a stale cache", async () => {
  const kube = fakeKube();
  kube.stale.set("apiserver-2/pods", [pod(1)]);
  expect(await check(kube, "watch-fresh")).toMatchObject({
    ok: false,
    values: ["apiserver-2", 1, "pods demo/web-1"],
    observed: expect.stringContaining("not in etcd"),
  });
});
