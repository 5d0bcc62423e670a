// Takes a procedure past its point of no return, finishes it after an interruption, and turns it
// back. Each turn has the same order, so that no two machines can go different ways: stop the
// timers, journal the direction, move the old data, and give the timers their new operations.

import { createError, FiredrillError } from "../../core/errors.ts";
import { isKeptTag, keptTag } from "../../core/etcd/kept-data.ts";
import { type Direction, listKeeps, type NoReturn } from "../../core/no-return.ts";
import { releaseOldData } from "../../core/operations/builders.ts";
import { type Op, rewindsEtcd } from "../../core/operations/index.ts";
import { retryRead } from "../../core/patient-read.ts";
import type { StepIntent } from "../../core/records/event.ts";
import { findDirection } from "../../core/records/open-intents.ts";
import { isStop } from "../../core/target/needless-stops.ts";
import type { UndoTimer } from "../../core/target/target.ts";
import { readJournal } from "../../journal/journal.ts";
import { turnOpenRestore } from "../../stored/open-restore.ts";
import type { Reason } from "../../text/advised.ts";
import { say } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { deadline } from "../../util/clock.ts";
import { RunAborted } from "../abort.ts";
import { type ActContext, performOps, performOpsWithRetries } from "../acts.ts";
import { withWaitLimit } from "../announce-wait.ts";
import { ARM_MS, noteIfFired, postponeTimer, undoBudgetMs, undoTimerId } from "./timer.ts";
import { verifyUndone } from "./verify-undone.ts";

const READ_MS = 45_000;

/** Changes what a step's timer, `recover` and the runner do after an interruption. */
export async function turnStep(
  { target, journal }: ActContext,
  turn: { readonly step: string; readonly direction: Direction; readonly timer: UndoTimer },
  moveOldData: () => Promise<unknown>,
  signal: AbortSignal,
): Promise<void> {
  const { step, direction, timer } = turn;
  const record = async (): Promise<void> => {
    journal.append({ type: "step.turned", data: { step, direction } });
    await moveOldData();
  };
  if ((await target.turnUndoTimer?.(timer, record, signal)) === true) return;
  if (!(await target.disarmUndoTimer(timer.id, signal)))
    throw createError("TIMED_OUT", say`the auto-undo timer ${timer.id} has fired`);
  await record();
  await target.armUndoTimer(timer, signal);
}

/**
 * The direction in which an open step has to end. Null before its point of no return. The machines
 * are asked too, because a journal may have lost the line.
 */
export async function readDirection(
  { journal, target }: ActContext,
  { step, name, tag, noReturn }: StepIntent,
): Promise<Direction | null> {
  if (noReturn === undefined) return null;
  const journaled = findDirection(turnOpenRestore(readJournal(journal.file).events), step);
  if (journaled !== null || listKeeps(noReturn).length === 0) return journaled;
  using limit = deadline(say`undoing "${name}"`, READ_MS);
  const residue = await orUnknown(retryRead(() => target.residue([], limit.signal), limit.signal));
  return residue?.some((each) => each.tag === keptTag(tag)) === true ? "forward" : null;
}

/** Finishes a procedure that is past its point of no return. Returns what is still wrong. */
export async function finishProcedure(
  context: ActContext,
  run: string,
  intent: StepIntent,
  { finish }: NoReturn,
): Promise<{ readonly problems: readonly Reason[]; readonly hadFired: boolean }> {
  const [id, withinMs] = [undoTimerId(run, intent.step), undoBudgetMs(intent)];
  const timed = withWaitLimit(context, withinMs);
  const state = await noteIfFired(timed, intent.name, id, withinMs, "forward");
  await postponeTimer(context, intent, { id, ops: finish, withinMs });
  using budget = deadline(say`finishing "${intent.name}"`, withinMs);
  const failures = await performOpsWithRetries(
    timed,
    intent.step,
    "recover",
    finish,
    budget.signal,
  );
  const hasFailed = failures.length > 0;
  const unverified = await verifyUndone(timed, finish, { hasFailed }, budget.signal);
  return { problems: [...failures, ...unverified], hadFired: state !== null };
}

/**
 * Makes a procedure's undo possible again. Throws unless all that the undo would stop has stopped,
 * so the old cluster never serves beside the new one.
 */
export async function turnBack(
  context: ActContext,
  run: string,
  intent: StepIntent,
  { keepsRestored }: { readonly keepsRestored: boolean },
): Promise<void> {
  const { step, name, undo, noReturn } = intent;
  if (noReturn === undefined) return;
  const [id, withinMs] = [undoTimerId(run, step), undoBudgetMs(intent)];
  await postponeTimer(context, intent, { id, ops: noReturn.finish, withinMs });
  using budget = deadline(say`undoing "${name}"`, withinMs);
  const perform = (ops: readonly Op[]) => performOps(context, step, "undo", ops, budget.signal);
  await perform(undo.filter(isStop));
  await turnStep(
    context,
    { step, direction: "back", timer: { id, ops: undo, afterMs: withinMs + ARM_MS } },
    () => perform(releaseOldData(noReturn.finish, keepsRestored)),
    budget.signal,
  );
}

/**
 * Whether a restore that ended with this error has left a cluster that is seen not to serve. A stop
 * or a lost connection says nothing about that cluster.
 */
export async function hasRestoreFailed(
  context: ActContext,
  intent: StepIntent,
  error: unknown,
  signal: AbortSignal,
): Promise<boolean> {
  if (!rewindsEtcd(intent.undo) || signal.reason instanceof RunAborted) return false;
  if (!(error instanceof FiredrillError) || error.code === "TARGET_UNREACHABLE") return false;
  if ((await readDirection(context, intent)) !== "forward") return false;
  using limit = deadline(say`undoing "${intent.name}"`, READ_MS);
  const view = await orUnknown(
    retryRead(() => context.target.readState(limit.signal), limit.signal),
  );
  if (view === null) return false;
  const servers = view.kube?.components.filter(({ role }) => role === "apiserver") ?? [];
  return view.leader === null || (servers.length > 0 && !servers.some(({ ready }) => ready));
}

/** A step's clean-up, without the deletion of the data and keys from before a restore. */
export function sparingOldData(cleanup: readonly Op[]): readonly Op[] {
  return cleanup.filter((op) => !("tag" in op && isKeptTag(op.tag ?? "")));
}
