// For every control plane drill, kills the runner with SIGKILL while the fault is active, and
// checks that `recover` restores the cluster.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { isRawMeasurement } from "../../src/core/records/event.ts";
import type { Capability } from "../../src/core/target/target.ts";
import { drills } from "../../src/drills/index.ts";
import { needs } from "../support/needs.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { pause, readRunEvents } from "./support/cli.ts";
import { expectBrokenThenRestored, isHolding, KILLED_HOLD, killAt } from "./support/killing.ts";
import {
  type KubeLab,
  type KubeLabState,
  startKubeLab,
  whyNoKubernetes,
} from "./support/kube-lab.ts";
import { shareLab } from "./support/share-lab.ts";

const missing = await whyNoKubernetes();

const playbook = (name: string, method: string): string =>
  withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: ${name}, title: Killed while the fault is in }
spec:
  requires: { kubernetes: { apiServers: 3 } }
  baseline: 500ms
  guards: { allowQuorumLoss: true, allowDataLoss: true, allowApiOutage: true, maxUnavailableMembers: 3 }
  after: { recoveredFor: 1s, soak: 1s }
  method:
${method}`);
const step = (drill: string, parameters: string): string =>
  `    - { name: fault, drill: ${drill}, with: { ${parameters} }, ${KILLED_HOLD} }\n`;

/** Drill, test name and method. */
const cases: readonly (readonly [drill: string, what: string, method: string])[] = [
  ["apiserver-kill", "one", step("apiserver-kill", "server: one")],
  ["apiserver-kill", "all", step("apiserver-kill", "server: all")],
  ["apiserver-pause", "one", step("apiserver-pause", "server: one")],
  ["apiserver-pause", "all", step("apiserver-pause", "server: all")],
  ["controller-manager-failover", "the leader", step("controller-manager-failover", "")],
  ["scheduler-failover", "the leader", step("scheduler-failover", "")],
  ["node-drain", "one", step("node-drain", "node: one")],
  ["node-offline", "one", step("node-offline", "node: one")],
  ["pod-kill", "one", step("pod-kill", "namespace: demo, selector: app=web")],
  ["coredns-outage", "all", step("coredns-outage", "")],
  ["webhook-outage", "a webhook of our own", step("webhook-outage", "")],
  [
    "node-label-remove",
    "of every node",
    step("node-label-remove", "label: kubernetes.io/hostname"),
  ],
  ["api-overload", "past the API's limits", step("api-overload", "clients: 8, exempt: true")],
  [
    "namespace-delete",
    "from a snapshot",
    `    - { name: backup, drill: etcd-snapshot }\n    - { name: fault, drill: namespace-delete, with: { namespace: demo, from: backup }, ${KILLED_HOLD} }\n`,
  ],
  [
    "etcd-snapshot-restore",
    "under the control plane",
    `    - { name: backup, drill: etcd-snapshot }\n    - { name: fault, drill: etcd-snapshot-restore, with: { from: backup }, ${KILLED_HOLD} }\n`,
  ],
];

describe("recover after kill -9 during a fault", needs(missing), () => {
  let lab: KubeLab;
  let before: KubeLabState;
  shareLab(startKubeLab, async (started) => {
    lab = started;
    before = await lab.see();
  });

  test.each(cases)("%s, %s", async (_drill, _what, method) => {
    await pause(1000);
    await killAt(lab.cli, isHolding, playbook("killed", method), { timeoutMs: 180_000 });
    await expectBrokenThenRestored(lab.cli);
    // The recorded undo is complete, but controllers need time to reschedule pods and notice nodes.
    expect(await lab.differs(before, 120_000)).toEqual([]);
    const status = await lab.cli.run(["status"]);
    expect(status.code, status.stdout).toBe(0);
    const again = await lab.cli.run(["recover"]);
    expect([again.code, again.stdout]).toEqual([0, "nothing to recover\n"]);
    const record = lab.cli.record();
    expect(record.recoveredLater).toBe(true);
    expect(record.outcome).toBe("inconclusive");
    expect(record.leftBroken).toBe(false);
  });

  test("without recover, the undo timer on the target restores all API servers by its deadline", async () => {
    await pause(1000);
    const method =
      "    - { name: fault, drill: apiserver-kill, with: { server: all }, hold: 4s, deadline: 5s }\n";
    await killAt(lab.cli, (event) => event.type === "hold", playbook("nobody-comes", method));
    expect(await lab.differs(before, 60_000)).toEqual([]);
    const status = await lab.cli.run(["status"]);
    expect(
      status.code,
      `${status.stdout}\n${lab.cli.newestRun()}\n${journalTail(lab.cli.newestRun())}`,
    ).toBe(4);
    expect((await lab.cli.run(["recover"])).code).toBe(0);
    expect((await lab.cli.run(["status"])).code).toBe(0);
    expect(readFileSync(join(lab.cli.newestRun(), "report.md"), "utf8")).toMatch(/auto-undo timer/);
  });
});

/** The last journal lines, without samples, for failure messages. */
function journalTail(dir: string): string {
  const events = readRunEvents(dir).filter((event) => !isRawMeasurement(event));
  return events
    .slice(-12)
    .map((event) => JSON.stringify(event).slice(0, 300))
    .join("\n");
}

test("these tests cover every Kubernetes drill that a local target supports", () => {
  const machines: ReadonlySet<Capability> = new Set([
    "container",
    "nodeCommand",
    "nodePower",
    "nodeNetwork",
    "certificates",
    "upgrade",
    "server",
  ]);
  const own = drills.filter(
    ({ needs }) => needs.includes("kube") && !needs.some((capability) => machines.has(capability)),
  );
  const killed = new Set(
    cases.map(([drill]) => drill).filter((drill) => !drill.startsWith("etcd-")),
  );
  // These need a database or an add-on, which only the suite "data" has.
  const elsewhere = ["cnpg-restore", "gitops-rebuild", "primary-lost", "velero-restore"];
  const withoutUndo = ["pod-eviction", "release-change", "rolling-restart"];
  expect([...killed, ...elsewhere, ...withoutUndo].toSorted()).toEqual(
    own.map(({ id }) => id).toSorted(),
  );
});
