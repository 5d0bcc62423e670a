// Control plane drills must not pass without their fault taking effect, or with a guarantee
// violated.

import { describe, expect, test } from "vitest";
import { loadRegistry } from "../../src/app/registry.ts";
import type { Drill } from "../../src/core/drill.ts";
import { drills } from "../../src/drills/index.ts";
import { parsePlaybook } from "../../src/playbook/parse.ts";
import { runPlaybook } from "../../src/runner/run-playbook.ts";
import { openLocal } from "../../src/targets/local/open.ts";
import { needs } from "../support/needs.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { pause, readRunEvents } from "./support/cli.ts";
import {
  type KubeLab,
  type KubeLabState,
  startKubeLab,
  whyNoKubernetes,
} from "./support/kube-lab.ts";
import { shareLab } from "./support/share-lab.ts";

const missing = await whyNoKubernetes();

const playbook = (name: string, spec: string): string =>
  withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: ${name}, title: A verdict }
spec:
  requires: { kubernetes: { apiServers: 3 } }
  baseline: 1s
${spec}`);
const GUARDS =
  "  guards: { allowQuorumLoss: true, allowDataLoss: true, allowApiOutage: true, maxUnavailableMembers: 3 }\n";

describe("verdicts", needs(missing), () => {
  let lab: KubeLab;
  let before: KubeLabState;
  const signal = AbortSignal.timeout(1_500_000);
  shareLab(startKubeLab, async (started) => {
    lab = started;
    before = await lab.see();
  });

  /** The drill without its operations; everything around them still runs. */
  const withoutOps = (drill: Drill): Drill => ({
    ...drill,
    effectWithinMs: 2_000,
    bind: (params) => {
      const bound = drill.bind(params);
      return { ...bound, plan: (state) => ({ ...bound.plan(state), breaks: [], recovers: [] }) };
    },
  });

  const IDLE = {
    "apiserver-kill": "server: one",
    "apiserver-pause": "server: one",
    "controller-manager-failover": "",
    "scheduler-failover": "",
    "node-drain": "node: one",
    "node-offline": "node: one",
    "pod-kill": "namespace: demo, selector: app=web",
    "coredns-outage": "",
    "webhook-outage": "",
    "node-label-remove": "label: kubernetes.io/hostname",
    "api-overload": "",
  };

  test(`a run is inconclusive, exit 3, in which nothing happens by ${Object.keys(IDLE).join(", ")}`, async () => {
    const steps = Object.entries(IDLE).map(
      ([drill, parameters]) =>
        `    - { name: ${drill}, drill: ${drill}, with: { ${parameters} }, hold: 0s }\n`,
    );
    const text = playbook(
      "idle",
      `${GUARDS}  after: { recoveredFor: 1s, soak: 1s }\n  method:\n${steps.join("")}`,
    );
    const registry = {
      ...(await loadRegistry()),
      drills: drills.map((drill) => (drill.id in IDLE ? withoutOps(drill) : drill)),
    };
    const parsed = parsePlaybook(text, "idle.yaml", registry, { set: {} });
    if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
    await using target = await openLocal({ home: lab.cli.home, name: "lab" }, signal);
    const result = await runPlaybook(
      {
        playbook: parsed.playbook,
        registry,
        target,
        home: lab.cli.home,
        reportsDir: lab.cli.reports,
        operator: "test",
        version: "test",
        seed: 1,
        approvedPlan: null,
        repeat: null,
        shell: { cwd: lab.cli.home, env: {} },
        onEvent: () => undefined,
      },
      signal,
    );
    expect([result.outcome, result.exitCode, result.leftBroken], result.reasons.join("\n")).toEqual(
      ["inconclusive", 3, false],
    );
    const effects = readRunEvents(lab.cli.newestRun()).flatMap(({ type, data }) =>
      type === "effect.checked" ? [data.proved] : [],
    );
    expect(effects).toEqual(Object.keys(IDLE).map(() => false));
  });

  test("a budget that allows nothing is named, and the drain times out, is undone and fails without an error", async () => {
    await pause(1000);
    const budget = {
      metadata: { name: "frozen", namespace: "demo" },
      spec: { maxUnavailable: 0, selector: { matchLabels: { app: "web" } } },
    };
    await lab.kube.remove("poddisruptionbudgets", "web", { namespace: "demo" }, signal);
    await lab.kube.create("poddisruptionbudgets", budget, { namespace: "demo" }, signal);
    try {
      const file = lab.cli.file(
        "blocked.yaml",
        playbook(
          "blocked",
          "  after: { recoveredFor: 1s, soak: 1s }\n  method:\n    - { name: Drain, drill: node-drain, with: { node: one, timeout: 6s }, hold: 1s }\n",
        ),
      );
      const ended = await lab.cli.run(["run", "--target", "local:lab", file]);
      expect(ended.code, ended.stdout + ended.stderr).toBe(1);
      const record = lab.cli.record();
      expect(record.outcome).toBe("failed");
      expect(record.steps[0]?.effect?.because).toContain("demo/frozen");
      expect(record.steps[0]?.undo?.verified).toBe(true);
      expect(record.residue).toEqual([]);
    } finally {
      await lab.kube.remove("poddisruptionbudgets", "frozen", { namespace: "demo" }, signal);
      const web = {
        metadata: { name: "web", namespace: "demo" },
        spec: { maxUnavailable: 1, selector: { matchLabels: { app: "web" } } },
      };
      await lab.kube.create("poddisruptionbudgets", web, { namespace: "demo" }, signal);
    }
    expect(await lab.differs(before, 60_000)).toEqual([]);
  });

  test("a drain that deletes instead of evicting violates the budget, and pdb-respected reports it", async () => {
    await pause(1000);
    // Put all pods on one node, so that deleting them removes more than one at once.
    const others = before.nodes.map(({ name }) => name).filter((name) => name !== "node-1");
    const cordon = (unschedulable: boolean): Promise<unknown> =>
      Promise.all(
        others.map((name) =>
          lab.kube.patch("nodes", name, { spec: { unschedulable } }, {}, signal),
        ),
      );
    await cordon(true);
    for (const pod of (
      await lab.kube.list("pods", { namespace: "demo", labelSelector: "app=web" }, signal)
    ).items) {
      await lab.kube.remove(
        "pods",
        pod.metadata.name,
        { namespace: "demo", gracePeriodSeconds: 0 },
        signal,
      );
    }
    await pause(3000);
    await cordon(false);
    await lab.differs(before, 60_000);
    const run = (disableEviction: boolean) => {
      const file = lab.cli.file(
        `drain-${disableEviction}.yaml`,
        playbook(
          "drain",
          `  after: { recoveredFor: 1s, soak: 1s, expect: [pdb-respected, { workloads-available: {}, within: 60s }] }\n  method:\n    - { name: Drain, drill: node-drain, with: { node: node-1, disableEviction: ${disableEviction} }, hold: 1s }\n`,
        ),
      );
      return lab.cli.run(["run", "--target", "local:lab", file]);
    };
    const deleted = await run(true);
    expect(deleted.code, deleted.stdout + deleted.stderr).toBe(1);
    const verdicts = lab.cli
      .record()
      .assertions.filter(({ assertion }) => assertion === "pdb-respected");
    expect(verdicts.map(({ ok }) => ok)).toEqual([false]);
    expect(verdicts[0]?.observed).toContain("demo/web");
    // The same drain passes through the eviction API.
    await lab.differs(before, 60_000);
    await pause(1000);
    const evicted = await run(false);
    expect(evicted.code, evicted.stdout + evicted.stderr).toBe(0);
  });

  test("watch-fresh fails after a restore without a bump under running API servers, and passes after a restart and a bump", async () => {
    await pause(1000);
    const run = (bumpRevision: number) => {
      const file = lab.cli.file(
        "restore.yaml",
        playbook(
          "restore",
          `${GUARDS}  after: { recoveredFor: 1s, recoverWithin: 40s, soak: 1s, expect: [{ api-ready: {}, within: 60s }] }
  method:
    - { name: backup, drill: etcd-snapshot }
    - { name: Write more, drill: command, with: { argv: ["true"], undo: ["true"], effect: { argv: ["true"] } }, hold: 3s }
    - { name: Restore, drill: etcd-snapshot-restore, with: { from: backup, controlPlane: leave, bumpRevision: ${bumpRevision} }, hold: 1s }
    - { name: Look, check: [{ api-ready: {}, within: 60s }, { watch-fresh: {}, within: 15s }] }
`,
        ),
      );
      return lab.cli.run(["run", "--target", "local:lab", file]);
    };
    const without = await run(0);
    expect(without.code, without.stdout + without.stderr).toBe(1);
    const fresh = lab.cli
      .record()
      .assertions.filter(({ assertion }) => assertion === "watch-fresh");
    expect(
      fresh.map(({ ok }) => ok),
      JSON.stringify(fresh),
    ).toEqual([false]);
    // The step completed, so the control plane stays as the restore left it. Restarting the API
    // servers fixes it.
    for (const n of [1, 2, 3]) {
      await using target = await openLocal({ home: lab.cli.home, name: "lab" }, signal);
      await target.perform(
        { op: "component.stop", component: `apiserver-${n}`, how: "kill" },
        signal,
      );
      await target.perform({ op: "component.start", component: `apiserver-${n}` }, signal);
      await target.perform({ op: "wait.apiReady", components: [`apiserver-${n}`] }, signal);
    }
    await pause(1000);
    const bumped = await run(1_000_000);
    const seen = lab.cli.record().assertions.filter(({ assertion }) => assertion === "watch-fresh");
    expect(
      seen.map(({ ok }) => ok),
      bumped.stdout + JSON.stringify(seen),
    ).toEqual([true]);
  });
});
