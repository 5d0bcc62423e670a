// The two rules of a verdict, over every shipped playbook. The seed picks one case for each, and
// consecutive seeds go through all of them.
import { expect, test } from "vitest";
import { isDataLedgerProbe } from "../../src/core/data/data-ledger.ts";
import { createError } from "../../src/core/errors.ts";
import type { KubeClient } from "../../src/core/kube/client.ts";
import type { Target } from "../../src/core/target/target.ts";
import { isClientProbe } from "../../src/measure/recovery.ts";
import type { Adapters } from "../../src/runner/adapters.ts";
import { say } from "../../src/text/say.ts";
import { drill, listEvents } from "../simulator/drill.ts";
import { IMPERFECTIONS } from "../simulator/imperfections.ts";
import { CASES, PREPARED } from "../simulator/playbooks.ts";
import { modelAdapters, type Scenario, SEED, type Stage } from "../simulator/simulate.ts";

const has = (stage: Pick<Stage, "events">, type: Stage["events"][number]["type"]) =>
  stage.events.some((event) => event.type === type);
const fail = () => Promise.reject(createError("KUBE_CALL_FAILED", say`taken away`));

function withTarget(change: (stage: Stage) => Partial<Target>): Scenario {
  return { before: (stage) => ({ target: { ...stage.target, ...change(stage) } }) };
}

function withAdapters(change: (own: Required<Adapters>, stage: Stage) => Adapters): Scenario {
  return {
    before: (stage) => {
      const own = modelAdapters(stage.world) as Required<Adapters>;
      return { adapters: { ...own, ...change(own, stage) } };
    },
  };
}

function withoutList(resource: string, after: Parameters<typeof has>[1]): Scenario {
  return withTarget((stage) => {
    const kube = stage.target.kube as KubeClient;
    const list: KubeClient["list"] = (...args) =>
      args[0] === resource && has(stage, after) ? fail() : kube.list(...args);
    return { kube: { ...kube, list } };
  });
}

function withoutSamples(probe: string): Scenario {
  return withAdapters((own, stage) => ({
    startProbes: async (setup, events, signal) => {
      const onSamples: typeof events.onSamples = (row, samples) => {
        const isLost =
          has(stage, "step.intent") &&
          run.rows.some((each) => each.row === row && each.probe === probe);
        if (!isLost) events.onSamples(row, samples);
      };
      const run = await own.startProbes(setup, { ...events, onSamples }, signal);
      return run;
    },
  }));
}

const SILENT_CLIENTS = withAdapters((own, stage) => ({
  startClientPod: async (request, signal) => {
    const pod = await own.startClientPod(request, signal);
    return { ...pod, ask: (...args) => (has(stage, "step.intent") ? fail() : pod.ask(...args)) };
  },
}));

/** One scenario without each thing that the healthy run measured with. */
function listLosses(
  healthy: Pick<Stage, "events">,
  hasSites: boolean,
): readonly (readonly [string, Scenario])[] {
  const rows = listEvents(healthy, "probes.started").flatMap((started) => started.rows);
  // With two sites, the referee writes the test rows itself, and no adapter reaches it.
  const isReferees = (type: string) => hasSites && isDataLedgerProbe(type);
  const probes = new Set(
    rows.filter(({ type }) => isClientProbe(type) && !isReferees(type)).map(({ probe }) => probe),
  );
  const others: readonly (readonly [Parameters<typeof has>[1], string, Scenario])[] = [
    ["probe.placed", "the probing pod", withAdapters(() => ({ placeProbe: fail }))],
    ["paths.checked", "the client pods", withAdapters(() => ({ startClientPod: fail }))],
    ["paths.checked", "the client pods' answers", SILENT_CLIENTS],
    ["leases.checked", "the nodes' leases", withoutList("leases", "run.started")],
    ["down.checked", "the state before", withoutList("daemonsets", "run.started")],
    ["down.checked", "the state after", withoutList("daemonsets", "probes.stopped")],
    [
      "sentinel",
      "the test writes",
      withTarget((stage) => {
        const { etcd } = stage.target;
        const range: typeof etcd.range = (...args) =>
          has(stage, "probes.stopped") ? fail() : etcd.range(...args);
        return { etcd: { ...etcd, range } };
      }),
    ],
    [
      "residue.scanned",
      "the scan for leftovers",
      withTarget((stage) => ({
        residue: (...args) =>
          has(stage, "probes.stopped") ? fail() : stage.target.residue(...args),
      })),
    ],
  ];
  return [
    ...[...probes].map((probe) => [`probe ${probe}`, withoutSamples(probe)] as const),
    ...others.filter(([event]) => has(healthy, event)).map(([, what, how]) => [what, how] as const),
  ];
}

const RELIED_ON = [
  // Every workload of the cluster is part of the application.
  ["application/", "a crash loop with a budget and a Service"],
  // Every node of the site has to be cut off.
  ["sites/cnpg-failover", "a node whose machine is gone"],
  ["sites/postgres-failover", "a node whose machine is gone"],
  // Every node is upgraded.
  ["maintenance/upgrade-rehearsal", "a node whose machine is gone"],
] as const;

const NUMBERED = CASES.map((each, index) => [each.title, each, SEED + index] as const);

test.each(NUMBERED)("%s can't pass without one of its instruments", async (_title, each, turn) => {
  const losses = listLosses(
    await drill(each.name, { set: each.set }),
    each.name.startsWith("sites/"),
  );
  const [without, scenario] = losses[turn % losses.length] ?? [];
  const { exitCode, summary } = await drill(each.name, { set: each.set, ...scenario });
  expect(exitCode, `without ${without}: ${summary}`).not.toBe(0);
});

test.each(NUMBERED)("%s ends the same beside something unrelated", async (_title, each, turn) => {
  const { name, set, outcome: expected } = each;
  const unrelated = Object.entries(IMPERFECTIONS).filter(
    ([what]) => !RELIED_ON.some(([playbook, thing]) => name.startsWith(playbook) && what === thing),
  );
  const [beside, add] = unrelated[turn % unrelated.length] ?? [];
  const prepare: Scenario["prepare"] = (world) => {
    PREPARED[name]?.(world);
    add?.(world);
  };
  const { outcome, summary } = await drill(name, { set, prepare });
  expect(outcome, `beside ${beside}: ${summary}`).toBe(expected);
});
