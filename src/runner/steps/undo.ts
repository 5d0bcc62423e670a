// Undoes an earlier step in the middle of the method.
import { createError, type FiredrillError } from "../../core/errors.ts";
import { rewindsEtcd } from "../../core/operations/index.ts";
import { recordField } from "../../core/records/recorded.ts";
import { atSite, siteTarget } from "../../core/sites/sites.ts";
import type { StepOfKind } from "../../core/step-kinds.ts";
import { type Message, say } from "../../text/say.ts";
import { holdUntilRecovered } from "../hold-until-recovered.ts";
import { recheckCuts } from "../recheck-cuts.ts";
import { turnBack } from "../undo/no-return.ts";
import { type Undone, undoStep } from "../undo/undo.ts";
import type { StepContext } from "./context.ts";
import { noteFailed } from "./events.ts";

export async function runUndoStep(
  context: StepContext,
  step: StepOfKind<"undo">,
  id: string,
  signal: AbortSignal,
): Promise<void> {
  const { journal } = context;
  const fault = context.open.find(({ name }) => name === step.of);
  if (fault !== undefined) await holdUntilRecovered(context, fault, signal);
  const kept = whyKept(context, step.of);
  const undone = kept === null ? await undoByName(context, step.of, signal) : null;
  if (undone === null) {
    // A node that was cordoned before stays so.
    const why = kept ?? say`there was nothing to undo for "${step.of}"`;
    journal.append({ type: "note", data: { kind: "deviation", ...recordField("text", why) } });
  } else if (!undone.verified) {
    noteFailed(journal, id, undone.message ?? undone.because);
    throw leftBroken(step.of, undone);
  }
}

/**
 * The reason a completed procedure can't be undone, or null. Everything above etcd tracks
 * revisions: on older data, API servers, kubelets and controllers wait for revisions long past and
 * miss changes for hours.
 */
function whyKept({ settled, target }: StepContext, name: string): Message | null {
  const movesData = settled.some(
    (intent) =>
      intent.name === name &&
      rewindsEtcd(intent.undo) &&
      siteTarget(target, intent.site).kube !== null,
  );
  if (!movesData) return null;
  return say`"${name}" has completed and won't be undone: rolling etcd back would make API servers, kubelets and controllers miss changes`;
}

/**
 * Undoes an earlier step, even a completed procedure, whose set-aside data is kept until the run
 * ends. Null if the step changed nothing.
 */
export async function undoByName(
  context: StepContext,
  name: string,
  signal: AbortSignal,
): Promise<Undone | null> {
  const { open, settled, journal, runId } = context;
  const completed = settled.find((intent) => intent.name === name && intent.undo.length > 0);
  let concluded = (): void => undefined;
  if (completed !== undefined) {
    concluded = await context.concludeRecovery(signal);
    // Journal this first, so that `recover` doesn't mistake the data needed for the undo for
    // residue.
    journal.append({ type: "step.reopened", data: { step: completed.step } });
    settled.splice(settled.indexOf(completed), 1);
    open.push(completed);
  }
  const intent = open.find((candidate) => candidate.name === name);
  if (intent === undefined) return null;
  await recheckCuts(context, [intent], signal);
  context.nodeLeases?.beforeUndo(intent);
  context.clientPaths?.endTrial();
  if (intent === completed)
    await turnBack(atSite(context, intent.site), runId, intent, { keepsRestored: false });
  const undone = await undoStep(context, runId, intent);
  open.splice(open.indexOf(intent), 1);
  concluded();
  await context.faults.excuse(open, signal);
  return undone;
}

export function leftBroken(step: string, { message, because }: Undone): FiredrillError {
  return createError(
    "LEFT_BROKEN",
    say`"${step}" could not be undone: ${message ?? because}`,
    say`undo the fault by hand, or try: firedrill recover`,
  );
}
