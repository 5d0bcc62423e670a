// A playbook may undo a restore that has completed: the data from before it is kept until the end
// of the run.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { leaderData } from "../../../test/support/fake-cluster.ts";
import { lastingFaults } from "../../../test/support/lasting-faults.ts";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { withoutDefaults } from "../../../test/support/without-defaults.ts";
import { loadRegistry } from "../../app/registry.ts";
import type { Op } from "../../core/operations/index.ts";
import { openIntents } from "../../core/records/open-intents.ts";
import { createJournal, readJournal } from "../../journal/journal.ts";
import { parsePlaybook } from "../../playbook/parse.ts";
import { liveProbes } from "../../runner/live.ts";
import { runMethod } from "../../runner/method.ts";
import { makePlan } from "../../runner/plan/plan.ts";
import type { StepContext } from "../../runner/steps/context.ts";
import { uncleanedIntents } from "../../runner/undo/undo.ts";
import { monoMs } from "../../util/clock.ts";

const signal = new AbortController().signal;
let dir = "";
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-undo-"));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

const BOOK = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: restore, title: Restore }
spec:
  method:
    - { name: Restore, drill: etcd-snapshot-restore, with: { from: /backup.db } }
    - { name: Put it back, undo: Restore }
`);

/**
 * Restores an older backup and undoes the restore, with or without Kubernetes. Logs when the data
 * written after the backup was present.
 */
async function restoreAndUndo(kubernetes: boolean) {
  const target = memoryTarget(kubernetes ? { kubernetes: "own" } : {});
  const perform = (op: Op): Promise<unknown> => target.perform(op, signal);
  await perform({ op: "snapshot.save", member: "m1", file: "/backup.db" });
  await perform({ op: "etcd.put", key: "/later", value: "yes" });
  const registry = await loadRegistry();
  const parsed = parsePlaybook(BOOK, "restore.yaml", registry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  const { playbook } = parsed;
  const journal = createJournal(join(dir, "events.jsonl"), monoMs(), () => undefined);
  const log: string[] = [];
  const seen = (when: string): void =>
    void log.push(`${when}: ${leaderData(target.cluster).kv.get("/later") ?? "gone"}`);
  const context: StepContext = {
    journal,
    target,
    home: "/nowhere",
    runId: "run-1",
    playbook,
    registry,
    plan: await makePlan(playbook, registry, target, 1, signal),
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
    concludeRecovery: async () => {
      seen("measured");
      return () => seen("undone");
    },
  };
  await runMethod(context, signal);
  journal.close();
  seen("in the end");
  return { log, context, events: readJournal(journal.file).events };
}

test("undoing a completed restore brings back later writes, after the measurement ends and the intent is journaled", async () => {
  const { log, context, events } = await restoreAndUndo(false);
  expect(log).toEqual(["measured: gone", "undone: yes", "in the end: yes"]);
  expect([context.open, context.settled]).toEqual([[], []]);

  const reopened = events.findIndex(({ type }) => type === "step.reopened");
  expect(
    events.findIndex((event) => event.type === "act" && event.data.phase === "undo"),
  ).toBeGreaterThan(reopened);
  const names = (found: readonly { readonly name: string }[]): readonly string[] =>
    found.map(({ name }) => name);
  const stages = [reopened, reopened + 1, events.length].map((end) => events.slice(0, end));
  // If the run is killed in between, recovery undoes the restore and doesn't treat the set-aside
  // data as a leftover.
  expect(stages.map((until) => names(openIntents(until)))).toEqual([[], ["Restore"], []]);
  expect(stages.map((until) => names(uncleanedIntents(until)))).toEqual([["Restore"], [], []]);
});

test("under Kubernetes the restore is not undone, and a note explains why", async () => {
  const { log, events } = await restoreAndUndo(true);
  expect(log).toEqual(["in the end: gone"]);
  expect(JSON.stringify(events.filter(({ type }) => type === "note"))).toContain(
    "controllers miss changes",
  );
});
