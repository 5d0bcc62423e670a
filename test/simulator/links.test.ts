// Quorum is counted by links, in whole runs.
import { expect, test } from "vitest";
import type { Pair } from "../../src/core/etcd/partition.ts";
import { at, drill, listEvents } from "./drill.ts";

const brokenLinks: readonly Pair[] = [["cp-2", "cp-3"]];

const playbook = (guards: string, ...steps: readonly string[]) => `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: links }
spec:
  guards: { ${guards} }
  method:
${steps.map((step, index) => `    - { name: step ${index}, ${step} }`).join("\n")}
`;
const stop = (member: string) => `drill: etcd-member-stop, with: { member: ${member} }, hold: 5s`;

test.each([
  stop("leader"),
  "drill: etcd-member-pause, with: { member: leader }",
  "drill: node-offline, with: { node: cp-1 }",
  "drill: node-reboot, with: { node: cp-1 }",
  "drill: server-lost, with: { node: cp-1 }",
  "drill: network-partition, with: { isolate: cp-1 }",
])("with parted followers, this is refused: %s", async (step) => {
  const text = playbook("", step);
  const run = await drill("etcd/leader-stop", {
    text,
    traits: { brokenLinks },
    withKubernetes: true,
  });
  expect(run.summary).toMatch(/cp-2 and cp-3 can't reach each other/);
  expect(run.outcome).toBe("refused");
  expect(listEvents(run, "step.intent")).toEqual([]);
});

test("allowQuorumLoss lets the fault in, and writes stop", async () => {
  const text = playbook("allowQuorumLoss: true", stop("leader"));
  const leaders = new Set<string | null>();
  const run = await drill("etcd/leader-stop", {
    text,
    traits: { brokenLinks },
    onEvent: (_event, { world }) => void leaders.add(world.cluster().etcd.leader),
  });
  expect(listEvents(run, "step.intent")).toHaveLength(1);
  expect(leaders).toContain(null);
});

test("a step is stopped if a link broke during an earlier one", async () => {
  const run = await drill("etcd/leader-stop", {
    text: playbook("", stop("cp-2"), "undo: step 0", stop("cp-1")),
    onEvent: at("step.intent", ({ world }) => Object.assign(world.traits, { brokenLinks })),
  });
  expect(run.summary).toMatch(/cp-2 and cp-3 can't reach each other/);
  expect(listEvents(run, "step.intent")).toHaveLength(1);
  expect(run.outcome).toBe("aborted");
});
