// Undoes a step. The same code runs after success, after an abort, and in another process after the
// runner died. It needs only a reachable target and the intent: the step's operations and undo, as
// journaled before its fault.

import type { NoReturn } from "../../core/no-return.ts";
import { releaseOldData } from "../../core/operations/builders.ts";
import { type Op, opFacts, rewindsEtcd } from "../../core/operations/index.ts";
import type { RunEvent, StepIntent } from "../../core/records/event.ts";
import { type FromMessage, recordField } from "../../core/records/recorded.ts";
import { atSite } from "../../core/sites/sites.ts";
import { type Reason, reasonParts, reasonText } from "../../text/advised.ts";
import { joinTexts } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { deadline } from "../../util/clock.ts";
import { type ActContext, appendIfPossible, performOpsWithRetries } from "../acts.ts";
import { withWaitLimit } from "../announce-wait.ts";
import { bindEffectCheck } from "./effect-checks.ts";
import { awaitEffectGone } from "./effect-gone.ts";
import { finishProcedure, readDirection, sparingOldData } from "./no-return.ts";
import { dropStopsFromTimer, listDueOps, removeReceipts } from "./restarts.ts";
import { ARM_MS, disarm, noteIfFired, postponeTimer, undoBudgetMs, undoTimerId } from "./timer.ts";
import { verifyUndone } from "./verify-undone.ts";

const READ_LOGS_MS = 15_000;
export interface Undone extends FromMessage {
  readonly verified: boolean;
  readonly because: string;
  /** The procedure was past its point of no return, so it was carried on and not undone. */
  readonly wentForward?: true;
  /** Action that the operator still has to take. */
  readonly warning?: Message;
}

/**
 * Runs what the undos of later steps depend on. `open` is last first. A failure shows when its own
 * step is undone.
 */
export async function unblockUndos(
  context: ActContext,
  open: readonly StepIntent[],
): Promise<void> {
  for (const { step, name, undo, site } of open.slice(1)) {
    using budget = deadline(say`undoing "${name}"`, ARM_MS);
    await performOpsWithRetries(
      atSite(context, site),
      step,
      "undo",
      undo.filter((op) => opFacts(op).unblocks),
      budget.signal,
    );
  }
}

/**
 * Ends an open step: undoes it, or finishes it if it is past its point of no return. Verifies the
 * result, journals it and disarms the undo timer.
 */
export async function undoStep(
  runContext: ActContext,
  run: string,
  intent: StepIntent,
): Promise<Undone> {
  const context = atSite(runContext, intent.site);
  const { noReturn, step, name } = intent;
  const direction = await readDirection(context, intent);
  if (noReturn === undefined || direction === null) return await performUndo(context, run, intent);
  if (direction === "forward") return await finishStep(context, run, intent, noReturn);
  // A member whose old data is still kept would start with the restored data.
  const startedAtMs = context.journal.nowMs();
  using budget = deadline(say`undoing "${name}"`, ARM_MS);
  const releases = releaseOldData(noReturn.finish, true);
  const problems = await performOpsWithRetries(context, step, "undo", releases, budget.signal);
  if (problems.length > 0) return noteUndone(context, intent, problems, startedAtMs);
  const undone = await performUndo(context, run, intent);
  const warning = warnOfStaleWatchers(context, intent);
  return warning === null ? undone : { ...undone, warning };
}

async function finishStep(
  context: ActContext,
  run: string,
  intent: StepIntent,
  noReturn: NoReturn,
): Promise<Undone> {
  const { journal } = context;
  const { step, name } = intent;
  const startedAtMs = journal.nowMs();
  const text = say`"${name}" is past its point of no return, so it is finished instead of undone`;
  appendIfPossible(journal, {
    type: "note",
    data: { kind: "deviation", ...recordField("text", text) },
  });
  context.onProgress?.(text);
  const { problems, hadFired } = await finishProcedure(context, run, intent, noReturn);
  if (problems.length > 0) {
    const all = [...(await readExitError(context, intent)), ...problems];
    return { ...noteUndone(context, intent, all, startedAtMs), wentForward: true };
  }
  appendIfPossible(journal, { type: "step.settled", data: { step } });
  using budget = deadline(say`cleaning up`, undoBudgetMs(intent));
  await disarm(context, run, step, hadFired, budget.signal);
  const cleanup = sparingOldData(intent.cleanup);
  if ((await performOpsWithRetries(context, step, "cleanup", cleanup, budget.signal)).length === 0)
    appendIfPossible(journal, { type: "step.cleaned", data: { step } });
  return { verified: true, wentForward: true, ...recordField("because", text) };
}

function noteUndone(
  { journal }: ActContext,
  { step }: StepIntent,
  problems: readonly Reason[],
  startedAtMs: number,
): Undone {
  const [first] = problems;
  const undone: Undone =
    first === undefined
      ? { verified: true, ...recordField("because", say`the original state is restored`) }
      : { verified: false, ...recordField("because", joinTexts(problems.map(reasonText), ";")) };
  appendIfPossible(journal, {
    type: "step.undone",
    data: {
      step,
      ...undone,
      ...(first !== undefined && { summary: reasonParts(first).what }),
      startedAtMs,
    },
  });
  return undone;
}

async function performUndo(context: ActContext, run: string, intent: StepIntent): Promise<Undone> {
  const kept = await context.whyKeep?.(intent);
  const startedAtMs = context.journal.nowMs();
  const id = undoTimerId(run, intent.step);
  const withinMs = undoBudgetMs(intent);
  const isHeld = (await context.heartbeats?.get(intent.step)?.()) ?? true;
  if (kept != null) {
    using limit = deadline(id, ARM_MS);
    await disarm(context, run, intent.step, false, limit.signal);
    const refused = { verified: false, ...recordField("because", kept) };
    appendIfPossible(context.journal, {
      type: "step.undone",
      data: { step: intent.step, ...refused, startedAtMs },
    });
    return refused;
  }
  const state = await noteIfFired(withWaitLimit(context, withinMs), intent.name, id, withinMs);
  const left = await listDueOps(context, run, intent, state === "fired");
  const postpone = (ops: readonly Op[]) => postponeTimer(context, intent, { id, ops, withinMs });
  await postpone(left);
  // "failed" may be a guardian that was killed, and did nothing.
  if (context.heartbeats !== undefined && (!isHeld || state === "fired"))
    appendIfPossible(context.journal, { type: "deadman.lapsed", data: { step: intent.step } });
  using budget = deadline(say`undoing "${intent.name}"`, withinMs);
  const timed = withWaitLimit(context, withinMs);
  const onWait = dropStopsFromTimer(left, postpone);
  const failures = await performOpsWithRetries(
    { ...timed, onWaitFailed: () => announceExitError(context, intent) },
    intent.step,
    "undo",
    left,
    budget.signal,
    onWait,
  );
  const hasFailed = failures.length > 0;
  const problems = [
    ...failures,
    ...(await verifyUndone(timed, intent.undo, { hasFailed }, budget.signal)),
  ];
  if (problems.length > 0) problems.unshift(...(await readExitError(context, intent)));
  let isArmed = true;
  const release = async (): Promise<void> => {
    using limit = deadline(id, ARM_MS);
    if (isArmed) await disarm(context, run, intent.step, state !== null, limit.signal);
    isArmed = false;
  };
  // Another fault may have the same effect, and its undo must not wait for this proof.
  const isPostponed = context.effects?.hasOtherFaults(intent) === true;
  if (problems.length === 0) {
    if (isPostponed) context.effects?.postponed.push({ intent, startedAtMs });
    else problems.push(...(await repeatProof(context, run, intent, release)));
  }
  const undone = noteUndone(context, intent, problems, startedAtMs);
  if (undone.verified) {
    await release();
    await removeReceipts(context, intent);
  }
  return undone;
}

/** Lets a person begin the repair minutes before the undo gives up. */
async function announceExitError(context: ActContext, intent: StepIntent): Promise<void> {
  for (const text of await readExitError(context, intent)) {
    appendIfPossible(context.journal, {
      type: "note",
      data: { kind: "evidence", ...recordField("text", text) },
    });
    context.onProgress?.(text);
  }
}

async function readExitError(
  { target }: ActContext,
  { name, victims }: StepIntent,
): Promise<readonly Message[]> {
  using limit = deadline(say`undoing "${name}"`, READ_LOGS_MS);
  const error = target.exitError && (await orUnknown(target.exitError(victims, limit.signal)));
  return error == null ? [] : [error];
}

/** `onWait` disarms the timer, which has nothing left to do and would fire during a long wait. */
async function repeatProof(
  context: ActContext,
  run: string,
  intent: StepIntent,
  onWait: () => Promise<void> = async () => undefined,
): Promise<readonly Message[]> {
  const { effects, journal } = context;
  if (effects === undefined) return [];
  const check = bindEffectCheck(context, effects.registry, run, intent);
  const problem =
    check && (await awaitEffectGone(intent, check, { journal, waitMs: effects.waitMs, onWait }));
  return problem === null ? [] : [problem];
}

/** Repeats the proofs that waited for other faults. Reopens and returns the steps that fail. */
export async function repeatPostponedProofs(
  context: ActContext,
  run: string,
): Promise<readonly (Undone & { readonly name: string })[]> {
  const failed = [];
  for (const { intent, startedAtMs } of context.effects?.postponed.splice(0) ?? []) {
    const [problem] = await repeatProof(atSite(context, intent.site), run, intent);
    if (problem === undefined) continue;
    const undone = { verified: false, ...recordField("because", problem) };
    appendIfPossible(context.journal, {
      type: "step.undone",
      data: { step: intent.step, ...undone, startedAtMs },
    });
    failed.push({ ...undone, name: intent.name });
  }
  return failed;
}

/**
 * The undo restarts the control plane, but other clients that saw newer revisions keep waiting for
 * still newer ones, and no plan restarts them.
 */
function warnOfStaleWatchers({ target, journal }: ActContext, intent: StepIntent): Message | null {
  const { name, undo } = intent;
  if (target.kube === null || !rewindsEtcd(undo)) return null;
  const text = say`undoing "${name}" took etcd back to older data, so clients that saw the newer data may miss changes. Restart every kubelet, then kube-proxy, the network add-on, DNS and your operators`;
  appendIfPossible(journal, {
    type: "note",
    data: { kind: "deviation", ...recordField("text", text) },
  });
  return text;
}

/** Steps that were settled and whose leftovers were not cleaned up yet, last first. */
export function uncleanedIntents(events: readonly RunEvent[]): readonly StepIntent[] {
  const intents = new Map<string, StepIntent>();
  const settled = new Map<string, StepIntent>();
  for (const event of events) {
    if (event.type === "step.intent") intents.set(event.data.step, event.data);
    else if (event.type === "step.settled") {
      const intent = intents.get(event.data.step);
      if (intent !== undefined && intent.cleanup.length > 0) settled.set(event.data.step, intent);
    } else if (event.type === "step.cleaned" || event.type === "step.reopened")
      settled.delete(event.data.step);
  }
  return [...settled.values()].toReversed();
}
