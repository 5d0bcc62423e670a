// What `status` may say about the faults that were in place when a runner died.
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { scratchFolder } from "../../../test/support/scratch-folder.ts";
import { intent, runStarted } from "../../../test/support/synthetic-run.ts";
import { type Op } from "../../core/operations/index.ts";
import { type StepIntent } from "../../core/records/event.ts";
import { type UndoTimerState } from "../../core/target/target.ts";
import { createJournal } from "../../journal/journal.ts";
import { type ActiveRun } from "../state.ts";
import { assessDeadRun } from "./dead-run.ts";

interface Scene {
  readonly faults?: readonly Partial<StepIntent>[];
  readonly timers?: readonly UndoTimerState["state"][];
  readonly leftovers?: readonly string[];
  readonly cluster?: "down" | "unread";
  readonly isTorn?: true;
}

async function assess({ faults = [{}], timers = ["fired"], leftovers = [], cluster, isTorn }: Scene) {
  const journal = createJournal(join(scratchFolder(), "events.jsonl"), 0, () => undefined);
  journal.append({ type: "run.started", data: runStarted() });
  for (const [index, over] of faults.entries()) journal.append({ type: "step.intent", data: intent(`s${index}`, "Kill", over) });
  journal.close();
  if (isTorn) appendFileSync(journal.file, "{");

  const [target, { signal }] = [memoryTarget(), new AbortController()];
  if (cluster === "down") await target.perform({ op: "member.stop", member: "m2", how: "kill" }, signal);
  const seen = {
    view: await target.readState(signal),
    residue: leftovers.map((kind) => ({ kind, what: `a ${kind}`, fix: [] })),
    timers: timers.map((state, index) => ({ id: `r/s${index}`, state, afterMs: 1, ops: [], detail: "2026-01-01T10:00:00Z" })),
  };
  return assessDeadRun({ run: "r", journal: journal.file } as ActiveRun, cluster === "unread" ? null : seen);
}

const HOUSEKEEPING = ["claim", "namespace", "canaries", "filler-keys"];

test.each<[string, Scene, string, string]>([
  ["its timer fired", { leftovers: HOUSEKEEPING }, "undone-by-timer", '"Kill" (m2), at 2026-01-01 10:00:00 UTC'],
  ["the member is still down", { cluster: "down" }, "broken", "m2 is down"],
  ["the cluster was not read", { cluster: "unread", faults: [{ victims: [] }] }, "unknown", '"Kill" was in place'],
  ["its timer is gone", { timers: [] }, "unknown", "no auto-undo timer"],
  ["one of two timers failed", { faults: [{}, {}], timers: ["fired", "failed"] }, "unknown", '(m2), "Kill"'],
  ["something else is left", { leftovers: ["rule"] }, "unknown", "a rule"],
  ["something is left without a fault", { faults: [], leftovers: ["rule"] }, "unknown", "a rule"],
  ["it only took a snapshot", { faults: [{ breaks: [{ op: "snapshot.save", member: "m1", file: "/f" }] }] }, "nothing-broken", "no fault"],
  ["an operation is unknown", { faults: [{}, { undo: [{ op: "new" } as unknown as Op] }] }, "unknown", "another version"],
  ["a torn line may hide a fault", { faults: [], isTorn: true }, "unknown", "damaged"],
  ["a fault comes before the torn line", { cluster: "down", isTorn: true }, "broken", "m2 is down"],
])("%s", async (_name, scene, state, detail) => {
  expect(await assess(scene)).toEqual({ state, detail: expect.stringContaining(detail) });
});
