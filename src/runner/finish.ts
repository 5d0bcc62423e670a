// What a run does after its last step: it checks the steady state and the data again, deletes its
// test data, and scans the target for anything left behind (residue).

import { errorText } from "../core/errors.ts";
import { runNamespace } from "../core/kube/client.ts";
import { PROBES_NAMESPACE } from "../core/kube/permission.ts";
import { hasProbingPod } from "../core/kube/run-namespace.ts";
import { deleteRunCanaries, deleteRunKeys } from "../core/operations/builders.ts";
import type { Op } from "../core/operations/index.ts";
import { patientKube } from "../core/patient-kube.ts";
import { SERVICE_PROBE } from "../core/records/customers.ts";
import type { AssertionChecked, SentinelCheck, StepIntent } from "../core/records/event.ts";
import { recordField } from "../core/records/recorded.ts";
import { atSite, splitBySite } from "../core/sites/sites.ts";
import { programNamespaces, programPod } from "../core/target/playbook-needs.ts";
import { recordableResidue } from "../core/target/recordable-residue.ts";
import type { Residue, Target } from "../core/target/target.ts";
import { type Journal, readJournal } from "../journal/journal.ts";
import { judge } from "../measure/fold/fold.ts";
import { joinChecks } from "../probes/compare-sentinel.ts";
import { unreadCheck } from "../probes/sentinel-check.ts";
import { type Message, say } from "../text/say.ts";
import { orUnknown } from "../util/attempt.ts";
import { deadline, sleep } from "../util/clock.ts";
import type { Json } from "../util/json.ts";
import { appendIfPossible, noteUnmeasured, performOpsWithRetries } from "./acts.ts";
import { checkExpectation, checkTimeMs } from "./check.ts";
import { countNewStops } from "./guards/clean-target.ts";
import type { Measuring } from "./measuring/measuring.ts";
import { runsRealPods } from "./measuring/service-probes.ts";
import { stepIds } from "./plan/step-ids.ts";
import { findResidue, readCluster } from "./recheck.ts";
import type { RunOptions } from "./run-options.ts";
import { ABORTED_WAIT_MS } from "./settle.ts";
import type { StepContext } from "./steps/context.ts";
import { sparingOldData } from "./undo/no-return.ts";
import { checkData } from "./watch/verify-data.ts";

/** Time allowed for the residue scan. */
const RESIDUE_BUDGET_MS = 30_000;
const CLEANUP_BUDGET_MS = 120_000;
const DATA_CHECKS = 3;
const DATA_CHECK_PAUSE_MS = 500;

/**
 * Checks the playbook's `after.expect`; a failure is a finding. `leftBroken` means that an undo
 * failed. Throws the reason of `signal`, and records nothing for a check that this cuts short.
 */
export async function checkAfter(
  options: Pick<RunOptions, "playbook" | "registry">,
  context: Pick<StepContext, "checkContext">,
  journal: Journal,
  leftBroken: boolean,
  hopeless?: AbortSignal,
  signal: AbortSignal = new AbortController().signal,
): Promise<void> {
  // The checks share the wait for recovery, but each gets its turn, and no poll is cut short.
  const { recoverWithinMs } = options.playbook.after;
  // After a failed undo, waiting would only keep the result from the people who must repair it.
  let waitMs = leftBroken ? Math.min(ABORTED_WAIT_MS, recoverWithinMs) : recoverWithinMs;
  const startedMs = journal.nowMs();
  const failed: string[] = [];
  let isUnclear = false;
  for (const expectation of options.playbook.after.expect) {
    const fromMs = journal.nowMs();
    const checked: AssertionChecked = await checkExpectation(
      options.registry,
      { ...expectation, withinMs: Math.min(expectation.withinMs, Math.max(0, waitMs)) },
      context.checkContext(expectation),
      "after",
      null,
      signal,
      hopeless,
    ).catch(
      (error: unknown): AssertionChecked => ({
        phase: "after",
        step: null,
        assertion: expectation.assertion,
        title: expectation.assertion,
        params: expectation.params as Json,
        ok: false,
        unclear: true,
        ...recordField("observed", errorText(error)),
        tookMs: null,
        withinMs: expectation.withinMs,
      }),
    );
    signal.throwIfAborted();
    waitMs -= Math.max(0, journal.nowMs() - fromMs - checkTimeMs(options.registry, expectation));
    appendIfPossible(journal, {
      type: "assertion.checked",
      data: { ...checked, withinMs: expectation.withinMs },
    });
    // An unclear check is not a failure; it makes the run inconclusive on its own.
    if (checked.unclear === true) isUnclear = true;
    else if (!checked.ok) failed.push(checked.assertion);
  }
  // The playbook's checks may not notice a fault that is still in place.
  const ok = failed.length === 0 && !leftBroken;
  if (ok && isUnclear) return;
  const data = {
    what: "normalRestored",
    ok,
    ...recordField("detail", describeSteadyState(failed, leftBroken)),
    resolutionMs: 200,
    atMs: startedMs,
  } as const;
  appendIfPossible(journal, { type: "observed", data });
}

function describeSteadyState(failed: readonly string[], leftBroken: boolean): Message {
  if (failed.length > 0) return say`these checks fail after the drill: ${failed.join(", ")}`;
  return leftBroken
    ? say`some faults could not be undone`
    : say`all steady-state checks pass after the settling time`;
}

/**
 * The data check that decides the RPO, made once no pending write can still commit. Null without a
 * sentinel.
 */
export async function lastDataCheck(
  context: Pick<StepContext, "target" | "journal">,
  measure: Pick<Measuring, "sentinel" | "writes" | "earlier" | "waitUntilNothingCanLand">,
): Promise<SentinelCheck | null> {
  if (measure.sentinel === null) return null;
  using budget = deadline(say`the last data check`, 60_000);
  await measure.waitUntilNothingCanLand(budget.signal);
  const options = {
    target: context.target,
    sentinel: measure.sentinel,
    writes: measure.writes,
    earlier: measure.earlier,
  };
  let last: SentinelCheck | null = null;
  let problem: unknown = budget.signal.reason;
  // On a busy machine one attempt may time out and the next succeed.
  for (
    let attempt = 1;
    attempt <= DATA_CHECKS && last?.complete !== true && !budget.signal.aborted;
    attempt++
  ) {
    try {
      if (attempt > 1) await sleep(DATA_CHECK_PAUSE_MS, budget.signal);
      last = await checkData(
        options,
        await readCluster(context.target, budget.signal),
        budget.signal,
      );
    } catch (error) {
      problem = error;
    }
  }
  // Unless the failure is recorded, a check from the middle of the run would decide.
  if (last === null) {
    const [earlier, unread] = [
      measure.earlier(),
      unreadCheck({ ...measure.sentinel, writes: measure.writes() }, problem),
    ];
    last = earlier === null ? unread : joinChecks(earlier, unread);
  }
  appendIfPossible(context.journal, { type: "data.checked", data: last });
  return last;
}

/**
 * Operations that delete what measuring wrote: etcd keys, and canaries in the run's namespace or
 * the one that the playbook names.
 */
export function ownLeftovers(
  target: Target,
  runId: string,
  namespace: string | null,
): readonly Op[] {
  return [
    ...(target.capabilities.has("etcd") ? [deleteRunKeys(runId)] : []),
    ...(target.kube === null ? [] : [deleteRunCanaries(runId, namespace)]),
  ];
}

/**
 * Operations that delete probing pods from their namespace. Without list permission we cannot have
 * created any.
 */
export async function probingPodLeftovers(
  { kube, environment }: Target,
  runId: string,
  signal: AbortSignal,
): Promise<readonly Op[]> {
  const owner = environment === "disposable" ? null : runId;
  const hasPod = kube !== null && (await hasProbingPod(kube, owner, signal));
  return hasPod ? [deleteRunCanaries(runId, PROBES_NAMESPACE)] : [];
}

async function podLeftovers(
  { target, playbook, registry }: RunOptions,
  runId: string,
  signal: AbortSignal,
): Promise<readonly Op[]> {
  const hasPods =
    playbook.clientPaths !== undefined ||
    playbook.probes.some(
      (probe) => probe.type === SERVICE_PROBE || programPod(probe, registry) !== undefined,
    );
  if (!(hasPods && runsRealPods(target))) return [];
  return [
    ...programNamespaces(playbook, registry).map(({ namespace }) =>
      deleteRunCanaries(runId, namespace),
    ),
    ...(await probingPodLeftovers(target, runId, signal)),
  ];
}

/**
 * A run that ended before its method may have created canaries for the steady state, and a refused
 * run must leave nothing behind.
 */
async function removeEarlyCanaries(
  target: Target,
  runId: string,
  namespace: string | null,
  journal: Journal,
  signal: AbortSignal,
): Promise<void> {
  if (target.kube === null) return;
  // Best effort: the run may have been refused because the API is down or denies access.
  const found = await orUnknown(
    patientKube(target.kube).get("namespaces", namespace ?? runNamespace(runId), {}, signal),
  );
  if (found === null) return;
  await performOpsWithRetries(
    { target, journal },
    "-",
    "cleanup",
    [deleteRunCanaries(runId, namespace)],
    signal,
  );
}

/** The data from before a restore is deleted only by a run that has passed. */
function listDueCleanup({ cleanup }: StepIntent, { target, journal }: StepContext): readonly Op[] {
  const sparing = sparingOldData(cleanup);
  if (sparing.length === cleanup.length || target.throwAway) return cleanup;
  return judge(readJournal(journal.file).events).outcome === "passed" ? cleanup : sparing;
}

/** Prints the way back to the data that this run's restores have kept. */
function noteKeptData(
  { target, journal, runId, playbook }: StepContext,
  found: readonly Residue[],
): void {
  const own = playbook.method.map((_step, index) => `${stepIds(runId, index).tag}-`);
  for (const { kind, tag = "", message, what } of target.throwAway ? [] : found)
    if (kind === "data-kept" && own.some((prefix) => tag.startsWith(prefix)))
      appendIfPossible(journal, {
        type: "note",
        data: { kind: "warning", ...recordField("text", message ?? what) },
      });
}

/**
 * Removes what procedures kept on purpose and what measuring wrote, then scans for other residue.
 */
export async function cleanUp(
  options: RunOptions,
  runId: string,
  context: StepContext | null,
  measuring: Measuring | null,
  journal: Journal,
): Promise<void> {
  using budget = deadline(say`cleaning up`, CLEANUP_BUDGET_MS);
  const { namespace } = options.playbook.canaries;
  if (context !== null) {
    for (const intent of context.settled.toReversed()) {
      if (intent.cleanup.length === 0) continue;
      const failures = await performOpsWithRetries(
        atSite(context, intent.site),
        intent.step,
        "cleanup",
        listDueCleanup(intent, context),
        budget.signal,
      );
      if (failures.length === 0)
        appendIfPossible(journal, { type: "step.cleaned", data: { step: intent.step } });
    }
  }
  for (const { target, playbook } of splitBySite(
    options.playbook,
    context?.target ?? options.target,
  )) {
    const remove = (ops: readonly Op[]) =>
      performOpsWithRetries({ target, journal }, "-", "cleanup", ops, budget.signal);
    if (context === null)
      await removeEarlyCanaries(target, runId, namespace, journal, budget.signal);
    else if (measuring !== null) await remove(ownLeftovers(target, runId, namespace));
    await remove(await podLeftovers({ ...options, target, playbook }, runId, budget.signal));
  }
  if (measuring === null) return;
  using scanBudget = deadline(say`looking for leftovers`, RESIDUE_BUDGET_MS);
  try {
    const found = await findResidue(options.target, scanBudget.signal);
    if (context !== null) noteKeptData(context, found);
    appendIfPossible(journal, {
      type: "residue.scanned",
      data: { found: recordableResidue(countNewStops(found, context?.residueBefore ?? found)) },
    });
  } catch (error) {
    noteUnmeasured(journal, say`could not check for leftovers: ${errorText(error)}`);
  }
}
