// The outcome of a run whose upgrade fails a gate, using the real runner on an in-memory cluster.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { lastingFaults } from "../../../test/support/lasting-faults.ts";
import { type MemoryTarget, memoryTarget } from "../../../test/support/memory-target.ts";
import { reports } from "../../../test/support/message-values.ts";
import { runStarted } from "../../../test/support/synthetic-run.ts";
import { withoutDefaults } from "../../../test/support/without-defaults.ts";
import { loadRegistry } from "../../app/registry.ts";
import { exitCode } from "../../core/outcome.ts";
import type { Target } from "../../core/target/target.ts";
import { createJournal, readJournal } from "../../journal/journal.ts";
import { judge } from "../../measure/fold/fold.ts";
import { parsePlaybook } from "../../playbook/parse.ts";
import { noteEarlyEnd } from "../../runner/end-early.ts";
import { liveProbes } from "../../runner/live.ts";
import { runMethod } from "../../runner/method.ts";
import { makePlan } from "../../runner/plan/plan.ts";
import type { StepContext } from "../../runner/steps/context.ts";
import { undoStep } from "../../runner/undo/undo.ts";
import { monoMs } from "../../util/clock.ts";

const signal = new AbortController().signal;
let dir = "";
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-gate-"));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

const book = (gate: string): string =>
  withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: upgrade, title: Upgrade }
spec:
  method:
    - name: Upgrade
      drill: upgrade-rehearsal
      with: { version: v1.35.0, gateCommand: ${gate} }
    - { name: Later, hold: 1s }
`);

/** Runs the method and the undo of active faults, and derives the verdict from the journal. */
async function run(target: Target, gate: string) {
  const registry = await loadRegistry();
  const parsed = parsePlaybook(book(gate), "upgrade.yaml", registry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  const { playbook } = parsed;
  const journal = createJournal(join(dir, "events.jsonl"), monoMs(), () => undefined);
  const started = runStarted({ objectives: [] });
  journal.append({ type: "run.started", data: started });
  const plan = await makePlan(playbook, registry, target, 1, signal);
  journal.append({ type: "plan.resolved", data: { plan, digest: "d" } });
  const context: StepContext = {
    journal,
    target,
    home: "/nowhere",
    runId: started.run,
    playbook,
    registry,
    plan,
    seed: 1,
    outputs: new Map(),
    watch: { fault: () => undefined, injected: () => undefined } as unknown as StepContext["watch"],
    checkContext: () => {
      throw new Error("nothing is checked");
    },
    live: liveProbes(),
    shell: { surroundings: { folder: "/", kubeconfig: null, path: "", variables: {} }, env: {} },
    open: [],
    settled: [],
    faults: lastingFaults,
    concludeRecovery: async () => () => undefined,
  };
  const brokenOff = await runMethod(context, signal).then(
    () => null,
    (error: unknown) => noteEarlyEnd(journal, error),
  );
  for (const intent of context.open.toReversed()) await undoStep(context, started.run, intent);
  const { outcome, leftBroken, reasons, byGuard } = judge(readJournal(journal.file).events);
  const { events } = readJournal(journal.file);
  journal.close();
  return {
    brokenOff,
    outcome,
    leftBroken,
    reasons,
    exit: exitCode({ outcome, leftBroken, byGuard }),
    events,
  };
}

const versions = ({ plane }: MemoryTarget): ReadonlySet<string> =>
  new Set([...(plane?.machines?.all.values() ?? [])].map(({ version }) => version));

test("a failed gate fails the run, and the rollback runs and is verified", async () => {
  const target = memoryTarget({ kubernetes: "kubeadm" });
  const { brokenOff, outcome, exit, leftBroken, reasons, events } = await run(
    target,
    "[refuse, cp-3]",
  );
  expect([outcome, exit, leftBroken], reasons.join("\n")).toEqual(["failed", 1, false]);
  expect(brokenOff, "its recovery is still measured").toBe(false);
  expect(reasons[0]).toEqual(reports('"Upgrade"', "gate", "cp-3", '"refuse"', "exit code 1"));
  const done = target.performed.map((op) => ("node" in op ? `${op.op} ${op.node}` : op.op));
  expect(done).toContain("upgrade.node cp-3");
  expect(done, "nobody touches the next node").not.toContain("kube.drain cp-1");
  expect(done).toContain("upgrade.rollBack");
  expect(versions(target)).toEqual(new Set(["v1.34.4"]));
  // Five nodes.
  expect(events.find(({ type }) => type === "step.intent")).toMatchObject({
    data: { undoWithinMs: 540_000 },
  });
  expect(events.find(({ type }) => type === "step.undone")).toMatchObject({
    data: { verified: true },
  });
  expect(events.find(({ type }) => type === "effect.checked")).toMatchObject({
    data: { proved: false, failed: true },
  });
  expect(events.filter(({ type }) => type === "aborted")).toEqual([]);
  expect(events.some((event) => event.type === "step.started" && event.data.name === "Later")).toBe(
    false,
  );
});

test("an upgrade that can't be executed is an error, not a finding about the cluster", async () => {
  const target = memoryTarget({ kubernetes: "kubeadm" });
  const broken: Target = {
    ...target,
    perform: async (op, within) => {
      if (op.op === "upgrade.node") throw new Error("the daemon went away");
      return target.perform(op, within);
    },
  };
  const { brokenOff, outcome, exit } = await run(broken, "[accept]");
  expect([brokenOff, outcome, exit]).toEqual([true, "error", 3]);
});
