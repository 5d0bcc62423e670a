// Assesses what a dead runner left by comparing its journal with the target's current state.

import { existsSync } from "node:fs";
import { opsSchema } from "../../core/operations/index.ts";
import type { RunEvent, StepIntent } from "../../core/records/event.ts";
import { openIntents } from "../../core/records/open-intents.ts";
import { harmfulResidue, type Residue, type UndoTimerState } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { readJournal } from "../../journal/journal.ts";
import { firingTime } from "../../measure/fold/fired-timer.ts";
import { changesCluster } from "../../measure/fold/steps.ts";
import { messageText } from "../../text/say.ts";
import type { ActiveRun } from "../state.ts";
import { problemMessage, undoProblems, undoTimerId } from "./undo.ts";

export interface TargetState {
  readonly view: ClusterView;
  readonly residue: readonly Residue[];
  readonly timers: readonly UndoTimerState[];
}

export interface Aftermath {
  readonly state: "broken" | "undone-by-timer" | "nothing-broken" | "unknown";
  readonly detail: string;
}

/** Leftovers that every dead runner has, and that degrade nothing. */
const HOUSEKEEPING: ReadonlySet<string> = new Set(["claim", "namespace", "canaries", "filler-keys"]);

/** `target` is null where it was not checked. An all-clear needs evidence: anything else is "unknown". */
export function assessDeadRun(run: ActiveRun, target: TargetState | null): Aftermath {
  const events = run.isExercise === true ? [] : readEvents(run.journal);
  if (events === null) return { state: "unknown", detail: "its journal is missing or damaged" };
  const intents = openIntents(events);
  if (intents.some(({ breaks, recovers, undo }) => !opsSchema.safeParse([...breaks, ...recovers, ...undo]).success))
    return { state: "unknown", detail: "another version of Firedrill wrote its journal" };
  const open = intents.filter(({ breaks, recovers, victims }) => changesCluster([...breaks, ...recovers], victims));
  const damage = harmfulResidue(target?.residue ?? []).find(({ kind }) => !HOUSEKEEPING.has(kind));
  if (open.length === 0)
    return damage === undefined
      ? { state: "nothing-broken", detail: "no fault was in place when the runner died" }
      : { state: "unknown", detail: `it had no fault in place, but ${damage.what}` };
  const names = open.map(describeIntent).join(", ");
  if (target === null) return { state: "unknown", detail: `${names} was in place when the runner died, and the cluster was not checked` };
  for (const intent of open) {
    const [problem] = undoProblems(intent.undo, target.view, target.residue);
    if (problem !== undefined) return { state: "broken", detail: `${describeIntent(intent)}: ${messageText(problemMessage(problem))}` };
  }
  const timers = open.map(({ step }) => target.timers.find(({ id }) => id === undoTimerId(run.run, step)));
  if (damage !== undefined || timers.some((timer) => timer?.state !== "fired"))
    return {
      state: "unknown",
      detail: `${names} was in place when the runner died; ${damage?.what ?? "no auto-undo timer has undone it"}`,
    };
  const firedAt = firingTime(timers.map((timer) => timer?.detail).join(" "));
  return { state: "undone-by-timer", detail: firedAt === null ? names : `${names}, at ${firedAt.slice(0, 19).replace("T", " ")} UTC` };
}

function readEvents(journal: string): readonly RunEvent[] | null {
  if (!existsSync(journal)) return null;
  const { events, problem } = readJournal(journal);
  // Lines after the damage may hold further faults.
  return events[0]?.type === "run.started" && (problem === null || openIntents(events).length > 0) ? events : null;
}

function describeIntent({ name, victims }: StepIntent): string {
  return victims.length === 0 ? `"${name}"` : `"${name}" (${victims.join(", ")})`;
}
