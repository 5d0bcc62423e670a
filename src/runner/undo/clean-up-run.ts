// Removes what a run has left once its faults are undone: timers, leftovers and test data.

import { PROBES_NAMESPACE } from "../../core/kube/permission.ts";
import { deleteRunCanaries } from "../../core/operations/builders.ts";
import type { Op } from "../../core/operations/index.ts";
import type { RunEvent } from "../../core/records/event.ts";
import { openIntents } from "../../core/records/open-intents.ts";
import { atSite, listClusters } from "../../core/sites/sites.ts";
import { reasonText } from "../../text/advised.ts";
import { joinTexts } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { deadline } from "../../util/clock.ts";
import { wasRedacted } from "../../util/redact.ts";
import { type ActContext, appendIfPossible, performOpsWithRetries } from "../acts.ts";
import { ownLeftovers, probingPodLeftovers } from "../finish.ts";
import { resolveIntent, undoByHand } from "./exact-undo.ts";
import { sparingOldData } from "./no-return.ts";
import { findRunStarted, type Recovery } from "./recovery.ts";
import { disarm, undoTimerId } from "./timer.ts";
import { uncleanedIntents } from "./undo.ts";

/** A node that was off takes up to three minutes until it is ready. */
const CLEANUP_BUDGET_MS = 300_000;

/** Removes the timers and leftovers of ended steps, and what measuring wrote. */
export async function cleanUpRun(
  { run, events, options, restored, left }: Recovery,
  context: ActContext,
): Promise<void> {
  const { journal, target } = context;
  using budget = deadline(say`cleaning up`, CLEANUP_BUDGET_MS);
  await disarmEnded(context, run.run, events, budget.signal);
  for (const journaled of uncleanedIntents(events)) {
    const intent = resolveIntent(options.home, run.run, journaled);
    if (wasRedacted(intent.cleanup)) {
      left.push(undoByHand(run.run, intent));
      continue;
    }
    options.onProgress(say`cleaning up after "${intent.name}"`);
    const failures = await performOpsWithRetries(
      atSite(context, intent.site),
      intent.step,
      "cleanup",
      sparingOldData(intent.cleanup),
      budget.signal,
    );
    if (failures.length === 0)
      appendIfPossible(journal, { type: "step.cleaned", data: { step: intent.step } });
    if (failures.length === 0) restored.push(say`leftovers of "${intent.name}" removed`);
    else left.push(joinTexts(failures.map(reasonText), ";"));
  }
  for (const { namespace, site } of findRunStarted(events)?.podNamespaces ?? []) {
    const ops = [deleteRunCanaries(run.run, namespace)];
    await performOpsWithRetries(atSite(context, site), "-", "cleanup", ops, budget.signal);
  }
  for (const each of listClusters(target)) {
    const own = ownLeftovers(each, run.run, findRunStarted(events)?.canaryNamespace ?? null);
    const pods = await probingPodLeftovers(each, run.run, budget.signal);
    const failures = await performOpsWithRetries(
      { ...context, target: each },
      "-",
      "cleanup",
      [...own, ...pods, ...sharedPodLeftovers(run.podOwner)],
      budget.signal,
    );
    // The scan decides whether anything is left, but only this says why.
    for (const failure of failures) options.onProgress(reasonText(failure));
  }
}

/** The command that would have removed its runs' probing pod has died with this run. */
function sharedPodLeftovers(owner: string | undefined): readonly Op[] {
  return owner === undefined
    ? []
    : [deleteRunCanaries(owner, PROBES_NAMESPACE), deleteRunCanaries(owner, null)];
}

/** A runner that died right after a step had ended left its timer. */
async function disarmEnded(
  context: ActContext,
  run: string,
  events: readonly RunEvent[],
  signal: AbortSignal,
): Promise<void> {
  const open = new Set(openIntents(events).map(({ step }) => step));
  const ended = events.flatMap((event) =>
    event.type === "step.intent" && !open.has(event.data.step) ? [event.data.step] : [],
  );
  if (ended.length === 0) return;
  const timers = await orUnknown(context.target.undoTimers(signal));
  for (const step of ended) {
    const hasTimer =
      timers?.some(({ id }) => id === undoTimerId(run, step)) ?? isLeftArmed(events, step);
    if (hasTimer) await disarm(context, run, step, false, signal);
  }
}

/** The journal's record of a step's timer, for when the target can't list its timers. */
function isLeftArmed(events: readonly RunEvent[], step: string): boolean {
  const last = events.findLast(
    ({ type, data }) =>
      (type === "deadman.armed" || type === "deadman.disarmed") && data.step === step,
  );
  return last?.type === "deadman.armed";
}
