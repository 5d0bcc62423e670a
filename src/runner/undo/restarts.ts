// Keeps an undo from restarting a cluster that is already repaired.

import { drilledPart, type Op } from "../../core/operations/index.ts";
import type { StepIntent } from "../../core/records/event.ts";
import { recordField } from "../../core/records/recorded.ts";
import {
  areStopsNeedless,
  isPutBack,
  isStop,
  withoutStops,
} from "../../core/target/needless-stops.ts";
import { say } from "../../text/say.ts";
import { bestEffort } from "../../util/attempt.ts";
import { deadline } from "../../util/clock.ts";
import { type ActContext, appendIfPossible } from "../acts.ts";
import { announceWait, withWaitLimit } from "../announce-wait.ts";
import { askIfRestartNeeded } from "./effect-checks.ts";

/** A node that stays silent this long proves nothing, and the whole undo runs. */
const READ_MS = 45_000;
/** A drill's own check needs etcd, which its fault may have taken down. */
const ASK_DRILL_MS = 10_000;
const REMOVE_MS = 30_000;

/** A step's undo, without its stops if the live cluster shows that they are needless. */
export async function listDueOps(
  context: ActContext,
  run: string,
  intent: StepIntent,
  hasTimerFinished: boolean,
): Promise<readonly Op[]> {
  const { undo, name, fixed } = intent;
  if (!undo.some(isStop)) return undo;
  const what = say`checking whether anything needs a restart`;
  const limitMs = undo.some(isPutBack) ? READ_MS : ASK_DRILL_MS;
  using limit = deadline(what, limitMs);
  using _waiting = announceWait(withWaitLimit(context, limitMs), () => what);
  const evidence = { processes: fixed?.processes, hasTimerFinished };
  const isNeedless = undo.some(isPutBack)
    ? await areStopsNeedless(context.target, undo, evidence, limit.signal)
    : !(await askIfRestartNeeded(context, run, intent, limit.signal));
  if (!isNeedless) return undo;
  const text = say`the undo of "${name}" stops nothing, because every process already runs with its original data and settings`;
  appendIfPossible(context.journal, {
    type: "note",
    data: { kind: "evidence", ...recordField("text", text) },
  });
  context.onProgress?.(text);
  return withoutStops(undo);
}

/**
 * Takes the stops out of the timer at the first wait after the last of them. Timers on nodes can't
 * decide together, so they would otherwise restart the repaired cluster if this process died.
 */
export function dropStopsFromTimer(
  ops: readonly Op[],
  rearm: (ops: readonly Op[]) => Promise<void>,
): (done: number) => Promise<void> {
  let isDropped = !ops.some(isStop);
  return async (done) => {
    if (isDropped || ops.slice(done).some((op) => isStop(op) || isPutBack(op))) return;
    isDropped = true;
    await rearm(withoutStops(ops));
  };
}

/** Removes the receipts of a step that is undone. One that stays is an empty file, and harmless. */
export async function removeReceipts(
  { target }: ActContext,
  { name, tag, breaks, undo }: StepIntent,
): Promise<void> {
  const movedData = breaks.some((op) => drilledPart(op) === "etcd-data");
  if (!movedData && !undo.some(isPutBack)) return;
  using limit = deadline(say`undoing "${name}"`, REMOVE_MS);
  await bestEffort(target.restarts?.removeReceipts(tag, limit.signal));
}
