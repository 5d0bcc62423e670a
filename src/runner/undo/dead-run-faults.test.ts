// What `status` may say about the faults that were in place when a runner died.
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { scratchFolder } from "../../../test/support/scratch-folder.ts";
import { intent, runStarted } from "../../../test/support/synthetic-run.ts";
import type { Op } from "../../core/operations/index.ts";
import type { EventBody, StepIntent } from "../../core/records/event.ts";
import type { RunStarted } from "../../core/records/run-started.ts";
import type { UndoTimerState } from "../../core/target/target.ts";
import type { Writers } from "../../features/sites/runner/writers.ts";
import { createJournal } from "../../journal/journal.ts";
import { say } from "../../text/say.ts";
import type { ActiveRun } from "../state.ts";
import { assessDeadRun } from "./dead-run.ts";

interface Scene {
  readonly faults?: readonly Partial<StepIntent>[];
  readonly timers?: readonly UndoTimerState["state"][] | null;
  readonly leftovers?: readonly string[];
  readonly cluster?: "down" | "unread";
  readonly later?: readonly object[];
  readonly writers?: Writers;
  readonly started?: Partial<RunStarted>;
  readonly isTorn?: true;
}

async function assess({
  faults = [{}],
  timers = ["fired"],
  leftovers = [],
  cluster,
  isTorn,
  later = [],
  writers,
  started,
}: Scene) {
  const journal = createJournal(join(scratchFolder(), "events.jsonl"), 0, () => undefined);
  journal.append({ type: "run.started", data: runStarted(started) });
  for (const [index, over] of faults.entries())
    journal.append({ type: "step.intent", data: intent(`s${index}`, "Kill", over) });
  for (const event of later) journal.append(event as EventBody);
  journal.close();
  if (isTorn) appendFileSync(journal.file, "{");

  const [target, { signal }] = [memoryTarget(), new AbortController()];
  if (cluster === "down")
    await target.perform({ op: "member.stop", member: "m2", how: "kill" }, signal);
  const seen = {
    view: await target.readState(signal),
    residue: leftovers.map((kind) => ({ kind, what: `a ${kind}`, fix: [] })),
    timers:
      timers?.map((state, index) => ({
        id: `r/s${index}`,
        state,
        afterMs: 1,
        ops: [],
        detail: "2026-01-01T10:00:00Z",
      })) ?? null,
  };
  return assessDeadRun(
    { run: "r", journal: journal.file } as ActiveRun,
    cluster === "unread" ? null : seen,
    writers,
  );
}

const HOUSEKEEPING = ["claim", "namespace", "canaries", "filler-keys"];
const NO_WRITER: Writers = { writer: null, isSafe: false, text: say`No site writes.` };
const SETTLED = { type: "step.settled", data: { step: "s0" } };
const RUNBOOK = { type: "runbook.started", data: { step: "s5", file: "r.md" } };
const ended = (step: string, result: string) => ({ type: "runbook.ended", data: { step, result } });
const ENDED_BROKEN = [
  { type: "run.finished", data: { leftBroken: true, reasons: ["No quorum."] } },
  { type: "run.sealed", data: {} },
];

test.each<[string, Scene, string, string]>([
  [
    "its timer fired",
    { leftovers: HOUSEKEEPING },
    "undone-by-timer",
    '"Kill" (m2), at 2026-01-01 10:00:00 UTC',
  ],
  ["the member is still down", { cluster: "down" }, "broken", "m2 is down"],
  [
    "the cluster was not read",
    { cluster: "unread", faults: [{ victims: [] }] },
    "unknown",
    '"Kill" was in place',
  ],
  ["its undo failed", { timers: [], later: ENDED_BROKEN }, "unknown", "could not be undone"],
  ["it has two victims", { faults: [{ victims: ["m1", "m2"] }] }, "undone-by-timer", "(m1, m2)"],
  ["its timer is unreadable", { timers: null }, "unknown", "could not check its auto-undo timer"],
  ["its timer is gone", { timers: [] }, "unknown", "no auto-undo timer"],
  [
    "one of two timers failed",
    { faults: [{}, {}], timers: ["fired", "failed"] },
    "unknown",
    '(m2), "Kill"',
  ],
  ["something else is left", { leftovers: ["rule"] }, "unknown", "a rule"],
  ["something is left without a fault", { faults: [], leftovers: ["rule"] }, "unknown", "a rule"],
  [
    "it only took a snapshot",
    { faults: [{ breaks: [{ op: "snapshot.save", member: "m1", file: "/f" }] }] },
    "nothing-broken",
    "no fault",
  ],
  [
    "an operation is unknown",
    { faults: [{}, { undo: [{ op: "new" } as unknown as Op] }] },
    "unknown",
    "another version",
  ],
  ["a torn line may hide a fault", { faults: [], isTorn: true }, "unknown", "has lost"],
  ["a fault comes before the torn line", { cluster: "down", isTorn: true }, "broken", "m2 is down"],
  [
    "its timer fired, and no site writes",
    { writers: NO_WRITER },
    "broken",
    "UTC, but No site writes",
  ],
  [
    "its timer is gone, and no site writes",
    { timers: [], writers: NO_WRITER },
    "broken",
    "undone it; No site writes",
  ],
  [
    "its timer fired, and one site writes",
    { writers: { ...NO_WRITER, isSafe: true } },
    "undone-by-timer",
    "Kill",
  ],
  [
    "the member is down during a runbook",
    { cluster: "down", later: [RUNBOOK] },
    "broken",
    "is down; the runbook r.md",
  ],
  [
    "only an earlier runbook repaired it",
    { later: [ended("s4", "repaired"), RUNBOOK, ended("s5", "failed")] },
    "unknown",
    "r.md",
  ],
  ["its timer is gone during a runbook", { timers: [], later: [RUNBOOK] }, "unknown", "r.md"],
  ["it ended broken", { faults: [], later: ENDED_BROKEN }, "unknown", "No quorum"],
  ["it ended broken, and then its timer fired", { later: ENDED_BROKEN }, "undone-by-timer", "Kill"],
  [
    "only the data was seen after a procedure",
    { later: [SETTLED, { type: "observed", data: { what: "dataVerified", ok: true } }] },
    "unknown",
    "nothing undoes",
  ],
  [
    "a timer took a procedure back",
    { later: [SETTLED, { ...SETTLED, type: "step.reopened" }] },
    "undone-by-timer",
    "Kill",
  ],
  [
    "it only worked on a copy",
    { later: [SETTLED], started: { copyOnly: true } },
    "nothing-broken",
    "no fault",
  ],
])("%s", async (_name, scene, state, detail) => {
  expect(await assess(scene)).toEqual({ state, detail: expect.stringContaining(detail) });
});

test("a change that stays gets no all-clear, and leaves nothing to undo", async () => {
  const breaks = [{ op: "change.run", argv: ["migrate"], timeoutMs: 1, rollback: null } as Op];
  expect(await assess({ faults: [{ breaks, undo: [] }] })).toEqual({
    state: "unknown",
    detail: expect.stringMatching(/^the change "Kill" .*\n {2}\w/),
    hasNoUndo: true,
  });
});
