import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { defineAssertion } from "../../../src/core/assertion.ts";
import type { Workload } from "../../../src/core/kube/objects.ts";
import type { EventBody } from "../../../src/core/records/event.ts";
import { drills } from "../../../src/drills/index.ts";
import type { Journal } from "../../../src/journal/journal.ts";
import { scale } from "../../../src/operations/kube/scale.ts";
import { parsePlaybook } from "../../../src/playbook/parse.ts";
import { runPlaybook } from "../../../src/runner/run-playbook.ts";
import { watchFaults } from "../../../src/runner/watch/faults.ts";
import { poll } from "../../../src/util/poll.ts";
import { unlessAborted } from "../../../src/util/unless-aborted.ts";
import { fakeKube } from "../../support/fake-kube.ts";
import { memoryTarget } from "../../support/memory-target.ts";
import { withoutDefaults } from "../../support/without-defaults.ts";
import { healthyDeployment } from "../../support/workloads.ts";

const { signal } = new AbortController();
const DOWN = {
  op: "kube.scale",
  resource: "deployments",
  namespace: "a",
  name: "dns",
  replicas: 0,
  tag: "fd-r-1",
} as const;

async function setUpScaledDown() {
  const kube = fakeKube();
  kube.put("deployments", healthyDeployment("a", "dns"));
  await scale(DOWN, kube, signal);
  const events: EventBody[] = [];
  const journal = {
    append: (event: EventBody) => void events.push(event),
    nowMs: () => 0,
  } as unknown as Journal;
  const managedFields = [
    { manager: "autoscaler", fieldsV1: { "f:spec": { "f:replicas": {} } } },
    { manager: "firedrill" },
  ];
  const scaleUp = async () =>
    void (await kube.patch(
      "deployments",
      "dns",
      { metadata: { managedFields }, spec: { replicas: 3 } },
      { namespace: "a" },
      signal,
    ));
  return {
    kube,
    events,
    scaleUp,
    open: [{ step: "s1", breaks: [DOWN] }],
    faults: watchFaults({ journal, kube, lastView: () => null }),
  };
}

test("a controller that scales a workload back is named once, and the undo keeps its replica count", async () => {
  const { kube, events, scaleUp, open, faults } = await setUpScaledDown();
  await faults.during(open, async () => undefined, signal);
  expect(events).toEqual([]);
  await faults.during(open, scaleUp, signal);
  await faults.during(open, scaleUp, signal);
  expect(events).toMatchObject([
    { type: "fault.ended", data: { because: '"autoscaler" scaled a/dns to 3' } },
  ]);
  await scale({ ...DOWN, replicas: 2, tag: null }, kube, signal);
  expect(kube.all<Workload>("deployments")[0]?.spec?.replicas).toBe(3);
  expect(JSON.stringify(kube.all("deployments"))).not.toContain("firedrill.dev");
});

test("neither an unreachable API nor the playbook's own repair ends a fault early", async () => {
  const { kube, events, scaleUp, open, faults } = await setUpScaledDown();
  for (const server of kube.servers) kube.down.add(server);
  await faults.during(open, async () => undefined, signal);
  kube.down.clear();
  await scaleUp();
  await faults.excuse(open, signal);
  await faults.during(open, async () => undefined, signal);
  expect(events).toEqual([]);
});

test("a multi-part fault has healed only when all parts are back", async () => {
  const { kube, events, scaleUp, faults } = await setUpScaledDown();
  const second = { ...DOWN, name: "second" };
  kube.put("deployments", healthyDeployment("a", "second"));
  await scale(second, kube, signal);
  const open = [{ step: "s1", breaks: [DOWN, second], healsWithinMs: 1000 }];
  await faults.during(open, scaleUp, signal);
  expect(events).toEqual([]);
  await faults.during(
    open,
    async () => void (await scale({ ...second, replicas: 2, tag: null }, kube, signal)),
    signal,
  );
  expect(events).toMatchObject([{ type: "fault.ended", data: { expected: true } }]);
});

test.each([
  ["is gone", { now: 1, wasSeen: true }, ["fault.ended"]],
  ["lasts", { now: 0, wasSeen: true }, []],
  ["has yet to appear", { now: 1, wasSeen: false }, []],
  ["can't be checked", { now: 137, wasSeen: true }, []],
])("a node command whose effect %s", async (_title, effect, expected) => {
  const types: string[] = [];
  const journal = {
    append: ({ type }: EventBody) => void types.push(type),
    nowMs: () => 0,
  } as unknown as Journal;
  const machines = { commandEffect: async () => ({ before: 1, ...effect }) };
  const faults = watchFaults({ journal, kube: fakeKube(), machines, lastView: () => null });
  const run = {
    op: "node.run" as const,
    node: "w-1",
    tag: "fd-r-1",
    argv: ["set"],
    timeoutMs: 1000,
  };
  await faults.during([{ step: "s1", breaks: [run] }], async () => undefined, signal);
  expect(types).toEqual(expected);
});

const KILL = "name: Kill, drill: etcd-member-crash, with: { member: m1 }";

test.each([
  [
    "inconclusive",
    `{ ${KILL} }, { name: Wait, check: [ended] }`,
    true,
    /ended early, after .*something else started m1/,
  ],
  [
    "passed",
    `{ ${KILL}, healsWithin: 5m }`,
    true,
    /healed after .* \(limit 5 min\): something else started m1/,
  ],
  ["failed", `{ ${KILL}, healsWithin: 300ms }`, false, /did not heal within 300 ms/],
  [
    "refused",
    "{ name: Move, drill: etcd-leader-move, healsWithin: 1m }",
    false,
    /remove "healsWithin"/,
  ],
])(
  "a run is %s: %s, restarted by something else: %s",
  async (outcome, method, restarts, reason) => {
    const home = mkdtempSync(join(tmpdir(), "fd-ended-"));
    onTestFinished(() => rmSync(home, { recursive: true }));
    const target = memoryTarget({ lacks: ["etcd", "kube"] });
    const ended = Promise.withResolvers<void>();
    let looks = 0;
    const look: typeof target.readState = (within) => {
      looks += 1;
      return target.readState(within);
    };
    const restart = async (): Promise<void> => {
      const seen = looks + 4;
      await poll(async () => looks >= seen || undefined, { everyMs: 20, signal });
      await target.perform({ op: "member.start", member: "m1" }, signal);
    };
    const awaitEnd = defineAssertion({
      id: "ended",
      title: "Ended",
      summary: "Waits for the fault to end.",
      needs: [],
      params: z.strictObject({}),
      check: async (context) => {
        await unlessAborted(ended.promise, context.signal);
        return { ok: true, observed: "started" };
      },
    });
    const registry = {
      probes: [],
      assertions: [awaitEnd],
      drills: drills.map((drill) => ({ ...drill, needs: [] })),
    };
    const text = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: ended, title: Ended }
spec:
  baseline: 0s
  after: { recoveredFor: 100ms, soak: 0s }
  method: [${method}]
`);
    const parsed = parsePlaybook(text, "ended.yaml", registry, { set: {} });
    if ("problems" in parsed) throw new Error(JSON.stringify(parsed));
    const options = {
      registry,
      home,
      reportsDir: home,
      operator: "test",
      version: "test",
      seed: 1,
      approvedPlan: null,
      repeat: null,
    };
    const onEvent = ({ type }: EventBody): void => {
      if (type === "effect.checked" && restarts) void restart();
      if (type === "fault.ended") ended.resolve();
    };
    const result = await runPlaybook(
      { ...options, playbook: parsed.playbook, target: { ...target, readState: look }, onEvent },
      signal,
    );
    expect([result.outcome, result.reasons[0]]).toEqual([outcome, expect.stringMatching(reason)]);
  },
);
