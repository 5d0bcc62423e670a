import { setTimeout as pause } from "node:timers/promises";
import { expect, test } from "vitest";
import { lastingFaults } from "../../test/support/lasting-faults.ts";
import { memoryTarget } from "../../test/support/memory-target.ts";
import { smallRegistry } from "../../test/support/small-registry.ts";
import { withoutDefaults } from "../../test/support/without-defaults.ts";
import type { Op } from "../core/operations/index.ts";
import type { Registry } from "../core/playbook.ts";
import type { EventBody } from "../core/records/event.ts";
import type { Journal } from "../journal/journal.ts";
import { parsePlaybook } from "../playbook/parse.ts";
import { liveProbes } from "./live.ts";
import { makePlan } from "./plan/plan.ts";
import { runDrillStep } from "./step.ts";
import type { Watch } from "./watch/watch.ts";

const signal = new AbortController().signal;
const PLAYBOOK = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: crash, title: Crash }
spec:
  method: [{ name: Crash, drill: crash }]
`);

/**
 * Event types journaled by a step whose effect is checked after recovery, given these recovery
 * operations.
 */
async function linesWith(recovers: readonly Op[]): Promise<readonly string[]> {
  const registry: Registry = {
    ...smallRegistry,
    drills: smallRegistry.drills.map((drill) => ({
      ...drill,
      proveAfter: "recover",
      bind: (params) => {
        const bound = drill.bind(params);
        return { ...bound, plan: (state) => ({ ...bound.plan(state), recovers }) };
      },
    })),
  };
  const parsed = parsePlaybook(PLAYBOOK, "crash.yaml", registry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  const { playbook } = parsed;
  const [step] = playbook.method;
  if (step?.kind !== "drill") throw new Error("no drill");
  const target = memoryTarget();
  const lines: EventBody[] = [];
  const context = {
    journal: {
      append: (body: EventBody) => void lines.push(body),
      nowMs: () => 0,
    } as unknown as Journal,
    target,
    home: "/nowhere",
    runId: "run",
    playbook,
    registry,
    plan: await makePlan(playbook, registry, target, 1, signal),
    seed: 1,
    outputs: new Map(),
    watch: { fault: () => undefined, injected: () => undefined } as unknown as Watch,
    checkContext: () => {
      throw new Error("nothing is checked here");
    },
    live: liveProbes(),
    shell: { surroundings: { folder: "/", kubeconfig: null, path: "", variables: {} }, env: {} },
    open: [],
    settled: [],
    faults: lastingFaults,
    concludeRecovery: async () => () => undefined,
    askEveryEndpoint: async () => {
      await pause(1);
      lines.push({ type: "note", data: { kind: "deviation", text: "every endpoint was asked" } });
    },
  };
  await runDrillStep(context, { step, index: 0, target }, signal);
  return lines.map(({ type }) => type).filter((type) => type !== "act");
}

test("a drill that checks its effect after recovery also checks it without recovery operations", async () => {
  const ends = ["step.settled", "step.finished"];
  // Idle endpoints are probed between the intent and the fault, because an outage is timed from the
  // last response.
  const begins = ["step.started", "step.intent", "note", "step.injected"];
  expect(await linesWith([])).toEqual([...begins, "effect.checked", ...ends]);
  const recovers: readonly Op[] = [{ op: "wait.answers", members: ["m1"], withLeader: true }];
  expect(await linesWith(recovers)).toEqual([
    ...begins,
    "step.recovered",
    "effect.checked",
    ...ends,
  ]);
});
