// Undoes a step. The same code runs after success, after an abort, and in another process after the
// runner died: it needs only the recorded intent and a reachable target.

import { errorText } from "../../core/errors.ts";
import { reachesQuorum } from "../../core/operations/builders.ts";
import { type Op, opFacts, opSubject, rewindsEtcd } from "../../core/operations/index.ts";
import {
  CHECKED_PLACES,
  type CheckedPlace,
  type UndoProblem,
} from "../../core/operations/undone.ts";
import { retryRead } from "../../core/patient-read.ts";
import type { RunEvent, StepIntent } from "../../core/records/event.ts";
import { type FromMessage, recordField } from "../../core/records/recorded.ts";
import { atSite } from "../../core/sites/sites.ts";
import type { Residue, UndoTimerState } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { readJournal } from "../../journal/journal.ts";
import { firingTime } from "../../measure/fold/fired-timer.ts";
import { joinTexts } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import { bestEffort, orUnknown } from "../../util/attempt.ts";
import { deadline, sleep } from "../../util/clock.ts";
import { type ActContext, appendIfPossible, performOpsWithRetries } from "../acts.ts";
import { bindEffectCheck } from "./effect-checks.ts";
import { awaitEffectGone } from "./effect-gone.ts";

/**
 * Default time for an undo. It never inherits the deadline or signal that may be the reason for
 * undoing.
 */
export const UNDO_BUDGET_MS = 180_000;
/**
 * Re-arming the timer is only a precaution, so on a barely responsive machine it must not use up
 * the undo's time.
 */
const ARM_MS = 60_000;
/** A timer left armed fires later and causes all further runs to be refused. */
const DISARM_MS = 15_000;
/** Time that verification may wait for slow changes, such as a member joining or an election. */
const VERIFY_BUDGET_MS = 45_000;
/** Shorter wait after an operation has failed for good, when one read shows what is missing. */
const VERIFY_FAILED_MS = 5_000;
const READ_LOGS_MS = 15_000;
/** A restarted process is often just milliseconds from being ready. */
const FIRST_VERIFY_PAUSES_MS = [25, 50, 75, 100];
/** A process or a machine has one state, so a later operation on it overrides an earlier one. */
const LAST_COUNTS: ReadonlySet<CheckedPlace> = new Set(["member", "component", "power"]);

const TIMER_STATE = { fired: say`fired`, firing: say`firing{@timer}`, failed: say`failed{@timer}` };

export interface Undone extends FromMessage {
  readonly verified: boolean;
  readonly because: string;
  /** Action that the operator still has to take. */
  readonly warning?: Message;
}

export function undoTimerId(run: string, step: string): string {
  return `${run}/${step}`;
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
 * Undoes one step by its recorded operations, verifies the result, journals both and disarms the
 * undo timer.
 */
export async function undoStep(
  runContext: ActContext,
  run: string,
  intent: StepIntent,
): Promise<Undone> {
  const context = atSite(runContext, intent.site);
  const kept = await context.whyKeep?.(intent);
  const startedAtMs = context.journal.nowMs();
  const id = undoTimerId(run, intent.step);
  const withinMs = intent.undoWithinMs ?? UNDO_BUDGET_MS;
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
  const { state, left } = await settleTimer(context, intent, id, withinMs);
  // "failed" may be a guardian that was killed, and did nothing.
  if (context.heartbeats !== undefined && (!isHeld || state === "fired"))
    appendIfPossible(context.journal, { type: "deadman.lapsed", data: { step: intent.step } });
  using budget = deadline(say`undoing "${intent.name}"`, withinMs);
  const failures = await performOpsWithRetries(context, intent.step, "undo", left, budget.signal);
  const problems = [
    ...failures,
    ...(await verifyUndone(
      context,
      intent.undo,
      failures.length === 0 ? VERIFY_BUDGET_MS : VERIFY_FAILED_MS,
      budget.signal,
    )),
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
  const undone: Undone =
    problems.length === 0
      ? { verified: true, ...recordField("because", say`the original state is restored`) }
      : { verified: false, ...recordField("because", joinTexts(problems, ";")) };
  appendIfPossible(context.journal, {
    type: "step.undone",
    data: { step: intent.step, ...undone, startedAtMs },
  });
  const warning = warnOfStaleWatchers(context, intent);
  if (undone.verified) await release();
  return warning === null ? undone : { ...undone, warning };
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
  const progress = recoveryProgress(journal.file, intent);
  if (progress === "none") return null;
  const text =
    progress === "quorum"
      ? say`undoing "${name}" took etcd back to older data, so clients that saw the newer data may miss changes. Restart every kubelet, then kube-proxy, the network add-on, DNS and your operators`
      : say`"${name}" was undone before Firedrill saw the new etcd cluster reach quorum, so clients probably never read that cluster's data. If etcd's logs show that the new cluster did elect a leader, restart every kubelet, then kube-proxy, the network add-on, DNS and your operators`;
  appendIfPossible(journal, {
    type: "note",
    data: { kind: "deviation", ...recordField("text", text) },
  });
  return text;
}

/**
 * Progress of the new etcd. "begun" doesn't rule out a quorum: a start may have completed before
 * the runner could journal it.
 */
function recoveryProgress(
  file: string,
  { step, recovers }: StepIntent,
): "none" | "begun" | "quorum" {
  let events: readonly RunEvent[];
  try {
    events = readJournal(file).events;
  } catch {
    // Without the journal, assume the case that needs the stronger warning.
    return "quorum";
  }
  const acts = events.flatMap(({ type, data }) =>
    type === "act" && data.step === step && data.phase === "recover" ? [data] : [],
  );
  if (acts.length === 0) return "none";
  const done = acts.filter(({ ok }) => ok).map(({ op }) => op);
  return reachesQuorum(done, recovers) ? "quorum" : "begun";
}

/**
 * Postpones the timer, so that it can't fire mid-undo but still covers a crash of this process.
 * Returns its state if it had fired, and the remaining operations.
 */
async function settleTimer(
  context: ActContext,
  intent: StepIntent,
  id: string,
  withinMs: number,
): Promise<{ readonly state: UndoTimerState["state"] | null; readonly left: readonly Op[] }> {
  const { name, undo } = intent;
  using timerBudget = deadline(say`the auto-undo timer of "${name}"`, withinMs);
  const state = await noteIfFired(context, name, id, timerBudget.signal);
  // Repeating this undo would take a working control plane down a second time.
  if (
    state === "fired" &&
    rewindsEtcd(undo) &&
    (await verifyUndone(context, undo, VERIFY_BUDGET_MS, timerBudget.signal)).length === 0
  )
    return { state, left: undo.filter((op) => opFacts(op).role === "offline") };
  const afterMs = Math.min(withinMs + ARM_MS, maxPostponeMs(intent, context.journal.nowMs()));
  using arming = deadline(say`arming the auto-undo timer of "${name}"`, ARM_MS);
  await bestEffort(context.target.armUndoTimer({ id, afterMs, ops: undo }, arming.signal));
  return { state, left: undo };
}

/** A silent node's timer keeps its deadline, if it can safely fire during the runner's undo. */
function maxPostponeMs({ dueAtMs = 0, undo }: StepIntent, nowMs: number): number {
  const mayOverlap = undo
    .map(opFacts)
    .every(
      ({ role, anyTime, undone }) =>
        role === "wait" || anyTime === true || undone?.place === "power",
    );
  return mayOverlap && dueAtMs > nowMs ? Math.ceil((dueAtMs - nowMs) / 1000) * 1000 : Infinity;
}

/**
 * Disarms a step's timer and journals whether it had fired, either now or before it was re-armed
 * (`firedBefore`).
 */
export async function disarm(
  context: ActContext,
  run: string,
  step: string,
  firedBefore: boolean,
  signal: AbortSignal,
): Promise<void> {
  const id = undoTimerId(run, step);
  using patience = deadline(id, DISARM_MS, signal);
  for (;;) {
    try {
      const wasDisarmed = await context.target.disarmUndoTimer(id, signal);
      appendIfPossible(context.journal, {
        type: "deadman.disarmed",
        data: { step, id, hadFired: firedBefore || !wasDisarmed },
      });
      return;
    } catch (error) {
      await bestEffort(sleep(500, patience.signal));
      if (!patience.signal.aborted) continue;
      const text = say`the auto-undo timer ${id} may still be armed: ${errorText(error)}; run: firedrill recover --sweep`;
      appendIfPossible(context.journal, {
        type: "note",
        data: { kind: "warning", ...recordField("text", text) },
      });
      return;
    }
  }
}

/**
 * If the timer fired, journals what it did, which only the target knows. Waits for a timer that is
 * still firing.
 */
async function noteIfFired(
  context: ActContext,
  name: string,
  id: string,
  signal: AbortSignal,
): Promise<UndoTimerState["state"] | null> {
  let fired: UndoTimerState | undefined;
  for (;;) {
    const timers = await orUnknown(retryRead(() => context.target.undoTimers(signal), signal));
    if (timers === null) {
      // The fault itself may hide the timer, so the undo must not wait for an answer.
      const text = say`could not check whether the auto-undo timer for "${name}" has already fired`;
      appendIfPossible(context.journal, {
        type: "note",
        data: { kind: "warning", ...recordField("text", text) },
      });
      break;
    }
    fired = timers.find((timer) => timer.id === id);
    if (fired?.state !== "firing" || signal.aborted) break;
    await bestEffort(sleep(250, signal));
  }
  if (fired === undefined || fired.state === "armed") return null;
  const at = fired.state === "fired" ? firingTime(fired.detail) : null;
  appendIfPossible(context.journal, {
    type: "note",
    data: {
      kind: "deviation",
      ...recordField(
        "text",
        say`the auto-undo timer of "${name}" fired on the target before the runner's undo (${TIMER_STATE[fired.state]}): ${fired.detail}`,
      ),
      ...(at !== null && { undoneByTimer: { name, at } }),
    },
  });
  return fired.state;
}

async function verifyUndone(
  context: ActContext,
  ops: readonly Op[],
  budgetMs: number,
  signal: AbortSignal,
): Promise<readonly Message[]> {
  using budget = deadline(say`verifying the undo`, budgetMs, signal);
  // After a failed operation, waiting won't help.
  const isPatient = budgetMs === VERIFY_BUDGET_MS;
  for (let attempt = 0; ; attempt++) {
    const problems = await readUndoProblems(context, ops, budgetMs, signal);
    const isPending = isPatient && problems.every((problem) => "pending" in problem);
    if (problems.length === 0 || (isPending ? signal : budget.signal).aborted)
      return problems.map(problemMessage);
    await bestEffort(sleep(FIRST_VERIFY_PAUSES_MS[attempt] ?? 250, signal));
  }
}

async function readUndoProblems(
  { target }: ActContext,
  ops: readonly Op[],
  withinMs: number,
  signal: AbortSignal,
): Promise<readonly UndoProblem[]> {
  using limit = deadline(say`reading the cluster's state after the undo`, withinMs, signal);
  try {
    const [view, residue] = await Promise.all([
      target.readState(limit.signal),
      target.residue([], limit.signal),
    ]);
    return undoProblems(ops, view, residue);
  } catch (error) {
    return [{ pending: say`could not verify the undo: ${errorText(error)}` }];
  }
}

/** Differences between the cluster and the state that these undo operations should produce. */
export function undoProblems(
  ops: readonly Op[],
  view: ClusterView,
  residue: readonly Residue[],
): readonly UndoProblem[] {
  return CHECKED_PLACES.flatMap((place) => {
    const all = ops.filter((op) => opFacts(op).undone?.place === place);
    const checked = LAST_COUNTS.has(place)
      ? [...new Map(all.map((op) => [opSubject(op), op])).values()]
      : all;
    return checked.flatMap((op) => opFacts(op).undone?.problems(op, { view, residue }) ?? []);
  });
}

export function problemMessage(problem: UndoProblem): Message {
  return "pending" in problem ? problem.pending : problem;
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
