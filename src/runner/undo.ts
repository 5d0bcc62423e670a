// Putting back what a step broke. The same code runs after success, after an abort, and in another process after the runner died:
// all it needs is the recorded intent and a target that can be reached.
import type { RunEvent, StepIntent } from "../core/event.ts";
import { floodName } from "../core/flood.ts";
import { componentOf } from "../core/kube.ts";
import type { Op } from "../core/op.ts";
import { errorText, type FromMessage, recorded, waiting } from "../core/recorded.ts";
import type { DeadManState, Residue } from "../core/target.ts";
import type { ClusterView } from "../core/view.ts";
import { memberOf } from "../core/view.ts";
import { deadWebhookName } from "../core/webhooks.ts";
import { joinTexts } from "../text/lists.ts";
import { type Message, say } from "../text/say.ts";
import { deadline, sleep } from "../util/clock.ts";
import { stableStringify } from "../util/json.ts";
import { type ActContext, appendIfPossible, performOpsStubbornly } from "./acts.ts";
import { machineProblems } from "./undo-machines.ts";

/** Undo's own time where its drill says nothing, ms: it never inherits the deadline or the signal that may be the reason for undoing. */
export const UNDO_BUDGET_MS = 180_000;
/** Setting the timer anew is a precaution: on a machine that barely answers it must not take the time of the undo itself. */
const ARM_MS = 60_000;
/** How long the look that verifies an undo may wait for what takes time by itself (a member joining, an election), ms. */
const VERIFY_BUDGET_MS = 45_000;
/** The same when an operation has failed for good: one look says what is missing. */
const VERIFY_FAILED_MS = 5_000;
/** What runs again and has yet to answer, as after a freeze on a busy machine: waited for as long as the undo has time. */
const COMING: ReadonlySet<string> = new Set(["{0} is not ready{@yet}", "member {0} is not answering", "could not look: {0}"]);

const TIMER_STATE = { fired: say`fired`, firing: say`firing{@timer}`, failed: say`failed{@timer}` };

export interface Undone extends FromMessage {
  readonly verified: boolean;
  readonly because: string;
}

/** The id of a step's dead-man timer on the target. */
export function deadManId(run: string, step: string): string {
  return `${run}/${step}`;
}

/** Undoes one step by its recorded operations, looks whether it worked, journals both, and takes the dead-man timer back. */
export async function undoStep(context: ActContext, run: string, intent: StepIntent): Promise<Undone> {
  const startedAtMs = context.journal.nowMs();
  const id = deadManId(run, intent.step);
  const withinMs = intent.undoWithinMs ?? UNDO_BUDGET_MS;
  const fired = await settleTimer(context, intent, id, withinMs);
  using budget = deadline(waiting(say`undoing "${intent.name}"`), withinMs);
  const failures = await performOpsStubbornly(context, intent.step, "undo", intent.undo, budget.signal);
  const problems = [
    ...failures,
    ...(await verifyUndone(context, intent.undo, failures.length === 0 ? VERIFY_BUDGET_MS : VERIFY_FAILED_MS, budget.signal)),
  ];
  const undone: Undone =
    problems.length === 0
      ? { verified: true, ...recorded("because", say`looked: everything recorded is as it was`) }
      : { verified: false, ...recorded("because", joinTexts(problems, ";")) };
  appendIfPossible(context.journal, { type: "step.undone", data: { step: intent.step, ...undone, startedAtMs } });
  if (undone.verified) await disarm(context, run, intent.step, fired, budget.signal);
  return undone;
}

/** The timer must not fire into the middle of an undo, but stay in case this process dies now. Gives whether it had fired. */
async function settleTimer(context: ActContext, { name, undo }: StepIntent, id: string, withinMs: number): Promise<boolean> {
  using looking = deadline(waiting(say`the auto-undo timer of "${name}"`), withinMs);
  const fired = await noteIfFired(context, name, id, looking.signal);
  using arming = deadline(waiting(say`arming the auto-undo timer of "${name}"`), ARM_MS);
  await context.target.armDeadMan({ id, afterMs: withinMs + ARM_MS, ops: undo }, arming.signal).catch(() => undefined);
  return fired;
}

/** Takes a step's timer back and journals whether it had fired, by now or (`firedBefore`) before it was armed anew. */
export async function disarm(context: ActContext, run: string, step: string, firedBefore: boolean, signal: AbortSignal): Promise<void> {
  const id = deadManId(run, step);
  const takenBack = await context.target.disarmDeadMan(id, signal).catch(() => true);
  appendIfPossible(context.journal, { type: "deadman.disarmed", data: { step, id, hadFired: firedBefore || !takenBack } });
}

/** Nobody came in time and the target put itself back: journals what the timer did, which only the target knows. Waits for one that is at it. */
async function noteIfFired(context: ActContext, name: string, id: string, signal: AbortSignal): Promise<boolean> {
  const find = async (): Promise<DeadManState | undefined> =>
    (await context.target.deadMen(signal).catch(() => [])).find((deadMan) => deadMan.id === id);
  let fired = await find();
  while (fired?.state === "firing" && !signal.aborted) {
    await sleep(250, signal).catch(() => undefined);
    fired = await find();
  }
  if (fired === undefined || fired.state === "armed") return false;
  appendIfPossible(context.journal, {
    type: "note",
    data: {
      kind: "deviation",
      ...recorded(
        "text",
        say`the auto-undo timer of "${name}" fired on the target before anybody undid it (${TIMER_STATE[fired.state]}): ${fired.detail}`,
      ),
    },
  });
  return true;
}

async function verifyUndone(context: ActContext, ops: readonly Op[], budgetMs: number, signal: AbortSignal): Promise<readonly Message[]> {
  using budget = deadline("verifying the undo", budgetMs, signal);
  // After an operation that failed, waiting mends nothing.
  const isPatient = budgetMs === VERIFY_BUDGET_MS;
  for (;;) {
    const problems = await lookForProblems(context, ops, budgetMs, signal);
    const isComing = isPatient && problems.every((problem) => COMING.has(problem.say));
    if (problems.length === 0 || (isComing ? signal : budget.signal).aborted) return problems;
    await sleep(250, signal).catch(() => undefined);
  }
}

async function lookForProblems(
  { target }: ActContext,
  ops: readonly Op[],
  withinMs: number,
  signal: AbortSignal,
): Promise<readonly Message[]> {
  using limit = deadline("looking at what was undone", withinMs, signal);
  try {
    const [view, residue] = await Promise.all([target.look(limit.signal), target.residue([], limit.signal)]);
    return undoProblems(ops, view, residue);
  } catch (error) {
    return [say`could not look: ${errorText(error)}`];
  }
}

/** What does not (yet) look as these undo operations should leave it; empty when all does. */
export function undoProblems(ops: readonly Op[], view: ClusterView, residue: readonly Residue[]): readonly Message[] {
  const problems: Message[] = [];
  const process = new Map<string, Op["op"]>();
  for (const op of ops) {
    if (
      op.op === "member.start" ||
      op.op === "member.stop" ||
      op.op === "member.pause" ||
      op.op === "member.resume" ||
      op.op === "etcd.reinstate"
    ) {
      process.set(op.member, op.op);
    }
  }
  for (const [name, last] of process) {
    const member = memberOf(view, name);
    const up = member?.running === true && !member.paused && member.answers;
    if (last === "member.stop" ? member?.running === true : last === "member.pause" ? member?.paused !== true : !up) {
      problems.push(
        member?.running !== true
          ? say`member ${name} is down`
          : member.paused
            ? say`member ${name} is paused`
            : say`member ${name} is not answering`,
      );
    }
    if (last === "etcd.reinstate" && (member?.id == null || member.learner)) problems.push(say`member ${name} is not a voting member`);
  }
  problems.push(...componentProblems(ops, view), ...kubeProblems(ops, residue), ...machineProblems(ops, view, residue));
  for (const op of ops) {
    if (op.op === "links.set") {
      for (const wanted of op.links) {
        const link = view.links.find(({ from, to }) => from === wanted.from && to === wanted.to);
        if (link === undefined || link.cut !== wanted.cut || link.delayMs !== wanted.delayMs || link.rateBytes !== wanted.rateBytes) {
          problems.push(say`link ${wanted.from}→${wanted.to} is not as it was`);
        }
      }
    }
    if (
      op.op === "data.bringBack" &&
      residue.some((left) => left.kind === "data-aside" && left.what.includes(op.tag) && left.what.includes(op.member))
    ) {
      problems.push(say`data of ${op.member} is still set aside`);
    }
    if (op.op === "etcd.disarm" && view.members.some((member) => member.alarms.includes(op.alarm)))
      problems.push(say`alarm ${op.alarm} is still raised`);
  }
  return problems;
}

/** Processes of the Kubernetes layer that are not as the last operation on each should leave them. */
function componentProblems(ops: readonly Op[], view: ClusterView): readonly Message[] {
  const last = new Map<string, Op["op"]>();
  for (const op of ops) if ("component" in op) last.set(op.component, op.op);
  return [...last].flatMap(([name, op]): readonly Message[] => {
    const component = componentOf(view.kube, name);
    if (op === "component.stop") return component?.running === true ? [say`${name} still runs`] : [];
    if (op === "component.pause") return component?.paused === true ? [] : [say`${name} is not paused`];
    if (component === undefined || !component.running) return [say`${name} is down`];
    if (component.paused) return [say`${name} is paused`];
    // An API server whose etcd is down cannot be ready, and that is not this step's to mend.
    const etcdUp = component.etcd.length === 0 || component.etcd.some((member) => memberOf(view, member)?.answers === true);
    return component.ready === false && etcdUp ? [say`${name} is not ready{@yet}`] : [];
  });
}

/** What of the Kubernetes API still carries a mark that these operations should have taken off. */
function kubeProblems(ops: readonly Op[], residue: readonly Residue[]): readonly Message[] {
  // A dead-man that is armed names the same operations, and is no mark on an object.
  const marks = residue.filter(({ kind }) => kind === "node-cordoned" || kind === "scaled");
  const marked = (wanted: Op): boolean =>
    marks.some(({ fix }) =>
      fix.some(
        (op) =>
          (op.op === "kube.cordon" && wanted.op === "kube.cordon" && op.node === wanted.node) ||
          (op.op === "kube.scale" && wanted.op === "kube.scale" && op.namespace === wanted.namespace && op.name === wanted.name),
      ),
    );
  const added = residue.filter(({ kind }) => kind === "webhook" || kind === "flood");
  const held = (wanted: Op): boolean => added.some(({ fix }) => fix.some((op) => stableStringify(op) === stableStringify(wanted)));
  return ops.flatMap((op): readonly Message[] => {
    if (op.op === "kube.cordon" && !op.unschedulable && marked(op)) return [say`node ${op.node} is still cordoned`];
    if (op.op === "kube.scale" && op.tag === null && marked(op)) return [say`${`${op.namespace}/${op.name}`} is still scaled`];
    if (op.op === "kube.removeWebhook" && held(op)) return [say`webhook ${deadWebhookName(op.tag)} still refuses every new pod`];
    if (op.op === "kube.endFlood" && held(op)) return [say`simulated clients still have their rights: ${floodName(op.tag)}`];
    if (op.op === "kube.closeWebhooks" && held(op)) return [say`webhooks of ${op.name} still let everything pass`];
    return [];
  });
}

/** Steps whose fault may still be in: an intent with neither `step.undone` (verified) nor `step.settled` behind it, or reopened since, last first. */
export function openIntents(events: readonly RunEvent[]): readonly StepIntent[] {
  const open = new Map<string, StepIntent>();
  const intents = new Map<string, StepIntent>();
  for (const event of events) {
    if (event.type === "step.intent") {
      intents.set(event.data.step, event.data);
      open.set(event.data.step, event.data);
    } else if (event.type === "step.reopened") {
      const intent = intents.get(event.data.step);
      if (intent !== undefined) open.set(event.data.step, intent);
    } else if (event.type === "step.settled" || (event.type === "step.undone" && event.data.verified)) open.delete(event.data.step);
  }
  return [...open.values()].toReversed();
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
    } else if (event.type === "step.cleaned" || event.type === "step.reopened") settled.delete(event.data.step);
  }
  return [...settled.values()].toReversed();
}
