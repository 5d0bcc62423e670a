// Repairs what a dead runner left: from its journal if there is one, otherwise by scanning the
// target (sweep.ts).

import { dirname } from "node:path";
import { isStandaloneCommand } from "../../core/operations/commands.ts";
import { opFacts, opsSchema } from "../../core/operations/index.ts";
import { exitCode } from "../../core/outcome.ts";
import { describeChanges } from "../../core/records/changes.ts";
import type { RunEvent, StepIntent } from "../../core/records/event.ts";
import { findDirection, openIntents } from "../../core/records/open-intents.ts";
import { recordField } from "../../core/records/recorded.ts";
import { describeUnknownStep, listUnknownSteps } from "../../core/records/unknown-steps.ts";
import { recordableResidue } from "../../core/target/recordable-residue.ts";
import type { FixedFacts } from "../../core/target/restarts.ts";
import { harmfulResidue, type Target } from "../../core/target/target.ts";
import { featureRecoveryHooks } from "../../features/joined/recovery-hooks.ts";
import { type Journal, readJournal } from "../../journal/journal.ts";
import { appendLedger } from "../../journal/ledger.ts";
import { reopenJournal, salvageJournal } from "../../journal/salvage.ts";
import { judge } from "../../measure/fold/fold.ts";
import { turnOpenRestore } from "../../stored/open-restore.ts";
import { abbreviateList } from "../../text/lists.ts";
import { type Message, messageText, say, type Text } from "../../text/say.ts";
import { monoMs } from "../../util/clock.ts";
import { bootId, UNKNOWN_BOOT } from "../../util/process-identity.ts";
import { resourceStack } from "../../util/resource-stack.ts";
import { appendIfPossible } from "../acts.ts";
import { createAnnouncer } from "../announce.ts";
import { takeOver } from "../claim.ts";
import { reportStillDown } from "../down/still-down.ts";
import { collectLateSamples } from "../measuring/late-samples.ts";
import { confineTarget } from "../plan/confine-target.ts";
import { announceVerdict, sealJournal } from "../run/seal.ts";
import { type ActiveRun, closeActive, lockCluster, lockTarget, thisProcess } from "../state.ts";
import { cleanUpRun } from "./clean-up-run.ts";
import { HURRIED_WAIT_MS } from "./effect-gone.ts";
import { exactIntent, undoByHand } from "./exact-undo.ts";
import { describeLeftRows } from "./left-rows.ts";
import { findRunStarted, type Recovery } from "./recovery.ts";
import { findLeftovers, type Recovered, type RecoverOptions, sweepTarget } from "./sweep.ts";
import { reconcileWithTimers } from "./unconfirmed.ts";
import {
  repeatPostponedProofs,
  type Undone,
  unblockUndos,
  uncleanedIntents,
  undoStep,
} from "./undo.ts";

/** Describes what recovering a run would do: the steps that are still open or have leftovers. */
export function describePending(run: ActiveRun): readonly Message[] {
  if (run.isExercise === true) return [say`release the exercise's lock on the cluster`];
  const events = turnOpenRestore(salvageJournal(run).events);
  if (events.length === 0)
    return [say`search the target for leftovers (there is no journal to follow)`];
  return [
    ...openIntents(events).map(
      (intent): Message =>
        findDirection(events, intent.step) === "forward"
          ? say`finish "${intent.name}" (${drillText(intent)})`
          : say`undo "${intent.name}" (${drillText(intent)})`,
    ),
    ...uncleanedIntents(events).map(({ name }): Message => say`clean up after "${name}"`),
    ...featureRecoveryHooks.flatMap((each) => each.describePending?.(events) ?? []),
    ...describeChanges(events),
    ...listUnknownSteps(events).map(describeUnknownStep),
  ];
}

/**
 * Whether no part of a run can be undone without a shell on its machines. The API and power
 * switches use other routes.
 */
export function needsMachines(run: ActiveRun): boolean {
  const { events } = salvageJournal(run);
  return !openIntents(events).some(({ undo }) => {
    const ops = opsSchema.safeParse(undo).data ?? [];
    const acts = ops.filter((op) => opFacts(op).role !== "wait");
    if (acts.some((op) => opFacts(op).undone?.place === "power" || isStandaloneCommand(op)))
      return true;
    return acts.length > 0 && acts.every((op) => opFacts(op).permissions !== null);
  });
}

/** The API servers' ports from before a run's first fault. A site finds its own. */
export function findApiPorts(run: ActiveRun): FixedFacts["apiPorts"] {
  const { events } = salvageJournal(run);
  const intents = events.flatMap(({ type, data }) => (type === "step.intent" ? [data] : []));
  return intents.find(({ site, fixed }) => site === undefined && fixed !== undefined)?.fixed
    ?.apiPorts;
}

function drillText({ drill, victims }: StepIntent): Text {
  return victims.length === 0 ? drill : say`${drill} on ${abbreviateList(victims)}{@victims}`;
}

/**
 * Undoes the faults that a run's journal shows as open, latest first, and seals the journal.
 * Idempotent.
 */
export async function recoverRun(
  run: ActiveRun,
  first: Target,
  options: RecoverOptions,
): Promise<Recovered> {
  if (run.isExercise === true) return await releaseExercise(run, first, options);
  if (salvageJournal(run).events.length === 0)
    return await recoverWithoutJournal(run, first, options);
  using _lock = lockTarget(options.home, first, thisProcess(run.run));
  // Read under the lock, or a rebuild could drop what another `recover` has just added.
  const read = salvageJournal(run);
  await using reopened = resourceStack();
  let target = confineTarget(first, findRunStarted(read.events));
  let claim = await takeOver(target, run.run, options.operator);
  await using _claim = { [Symbol.asyncDispose]: async () => claim?.[Symbol.asyncDispose]() };
  const journal = reopenJournal(run, read, clockAnchor(read.events), options.onEvent);
  if (read.problem !== null)
    options.onProgress(say`the journal is damaged or incomplete: ${read.problem}`);
  journal.append({
    type: "recover.started",
    data: {
      by: options.operator,
      ...recordField("reason", say`the runner exited before the run finished`),
    },
  });
  const events = turnOpenRestore(
    read.isConfirmed
      ? read.events
      : await reconcileWithTimers({ journal, target }, options.home, run.run, read.events),
  );
  const restored: Text[] = [];
  const left: Text[] = [];
  const recovery = { run, target, journal, events, options, restored, left };
  const whyKeep = (intent: StepIntent) => findVeto(recovery, intent);
  const effects = options.registry && {
    registry: options.registry,
    waitMs: () => HURRIED_WAIT_MS,
    hasOtherFaults: ({ step }: StepIntent) => step !== openIntents(events).at(-1)?.step,
    postponed: [],
  };
  const { onProgress } = options;
  const undo = async (intent: StepIntent): Promise<Undone> => {
    const undone = await undoStep(
      { journal, target, whyKeep, effects, onProgress },
      run.run,
      intent,
    );
    const again = undone.verified ? null : ((await options.reopen?.()) ?? null);
    if (
      again === null ||
      [...reopened.use(again).capabilities].every((each) => target.capabilities.has(each))
    )
      return undone;
    options.onProgress(say`the powered-off machines are back; retrying the undo`);
    target = again;
    return undoStep({ journal, target, whyKeep, effects, onProgress }, run.run, intent);
  };
  for (const each of featureRecoveryHooks) await each.beforeUndo?.(recovery);
  await unblockUndos({ journal, target }, openIntents(events));
  await undoOpenFaults(recovery, undo, () =>
    repeatPostponedProofs({ journal, target, effects }, run.run),
  );
  await collectLateSamples({ journal, target }, run.run, read.events, options);
  await cleanUpRun(recovery, { journal, target, onProgress });
  for (const each of featureRecoveryHooks) await each.afterCleanUp?.(recovery, { journal, target });
  for (const text of [...describeChanges(read.events), ...describeLeftRows(read.events)])
    options.onProgress(text);
  const ended = { home: options.home, runId: run.run, journal, target };
  for (const text of await reportStillDown(ended, { leftMs: () => null })) options.onProgress(text);
  let residue = await findLeftovers(target);
  if (residue.some(({ kind }) => kind === "claim")) {
    // Machines that were off during the takeover still have the dead runner's claim mark.
    await claim?.[Symbol.asyncDispose]();
    claim = await takeOver(target, run.run, options.operator);
    residue = await findLeftovers(target);
  }
  appendIfPossible(journal, {
    type: "residue.scanned",
    data: { found: recordableResidue(residue) },
  });
  left.push(...harmfulResidue(residue).map(({ message, what }) => message ?? what));
  for (const { message, what } of residue.filter(({ harmless }) => harmless === true))
    options.onProgress(message ?? what);
  left.push(...adviseOnUnknownSteps(run, journal));
  if (findRunStarted(events) !== null)
    await announceVerdict(journal, createAnnouncer(options.webhooks ?? [], events));
  close(run, journal, options, "recovered by a later process");
  // Release before closing the run, so that the next `recover` still finds it if this process is
  // killed in between.
  await claim?.[Symbol.asyncDispose]();
  claim = null;
  if (left.length === 0) closeActive(options.home, run.run);
  return {
    run: run.run,
    target: `${target.type}:${target.name}`,
    restored,
    left,
    dir: journal.file,
  };
}

function adviseOnUnknownSteps({ run }: ActiveRun, journal: Journal): readonly Message[] {
  return listUnknownSteps(readJournal(journal.file).events).map(
    (step) =>
      say`${describeUnknownStep(step)}. Check that the fault is gone, then run: firedrill recover --forget ${run}`,
  );
}

async function recoverWithoutJournal(
  run: ActiveRun,
  target: Target,
  options: RecoverOptions,
): Promise<Recovered> {
  // A run killed before its first line did nothing, but the file may also have been truncated or
  // lost.
  options.onProgress(
    say`run ${run.run} left no journal; searching the target for leftovers instead`,
  );
  const swept = await sweepTarget(target, run.run, options);
  if (swept.left.length === 0) closeActive(options.home, run.run);
  if (swept.left.length + swept.restored.length === 0) options.onProgress(say`nothing left behind`);
  return { ...swept, run: run.run };
}

async function findVeto(recovery: Recovery, intent: StepIntent): Promise<Text | null> {
  for (const each of featureRecoveryHooks) {
    const why = await each.whyKeep?.(recovery, intent);
    if (why != null) return why;
  }
  return null;
}

async function undoOpenFaults(
  { run, events, options, restored, left }: Recovery,
  undo: (intent: StepIntent) => Promise<Undone>,
  repeatProofs: () => ReturnType<typeof repeatPostponedProofs>,
): Promise<void> {
  const results = new Map<string, Undone>();
  for (const journaled of openIntents(events)) {
    const intent = exactIntent(options.home, run.run, journaled);
    if (intent === null) {
      left.push(undoByHand(run.run, journaled));
      continue;
    }
    const foreign = opsSchema.safeParse(intent.undo);
    if (!foreign.success) {
      left.push(
        say`"${intent.name}": the journal holds undo operations that this version does not know; use the Firedrill version that started the run`,
      );
      continue;
    }
    if (findDirection(events, intent.step) !== "forward")
      options.onProgress(say`undoing "${intent.name}" (${drillText(intent)})`);
    const undone = await undo(intent);
    if (undone.warning !== undefined) options.onProgress(undone.warning);
    results.set(intent.name, undone);
  }
  for (const remaining of await repeatProofs()) results.set(remaining.name, remaining);
  for (const [name, undone] of results) {
    const why = undone.message ?? undone.because;
    if (undone.verified)
      restored.push(undone.wentForward ? say`"${name}" finished` : say`"${name}" undone`);
    else if (undone.wentForward) left.push(say`"${name}" could not be finished: ${why}`);
    else left.push(say`"${name}" could not be undone: ${why}`);
  }
}

async function releaseExercise(
  { run }: ActiveRun,
  target: Target,
  options: RecoverOptions,
): Promise<Recovered> {
  using _lock = lockCluster(options.home, target.fingerprint, thisProcess(run));
  await (await takeOver(target, run, options.operator))?.[Symbol.asyncDispose]();
  closeActive(options.home, run);
  const released = say`exercise ${run} no longer holds the cluster lock; resume the exercise with: firedrill run --plan`;
  return {
    run,
    target: `${target.type}:${target.name}`,
    restored: [released],
    left: [],
    dir: null,
  };
}

/**
 * Closes a run without undoing anything, because its target is gone or the operator asked for it.
 * `why` goes into the journal and the ledger. Returns the journal's path, or null if there is no
 * usable one.
 */
export function closeUnrecovered(
  run: ActiveRun,
  why: Text,
  options: RecoverOptions,
): string | null {
  if (run.isExercise === true) {
    closeActive(options.home, run.run);
    return null;
  }
  const read = salvageJournal(run);
  for (const text of describeChanges(read.events)) options.onProgress(text);
  const journal =
    read.events.length === 0
      ? null
      : reopenJournal(run, read, clockAnchor(read.events), options.onEvent);
  journal?.append({
    type: "recover.started",
    data: { by: options.operator, ...recordField("reason", why) },
  });
  close(run, journal, options, messageText(why));
  closeActive(options.home, run.run);
  return findRunStarted(read.events) === null ? null : run.journal;
}

/** Seals the journal and closes the attempt in the ledger. A run without a start can't be judged. */
function close(
  run: ActiveRun,
  journal: Journal | null,
  options: RecoverOptions,
  how: string,
): void {
  const events = journal === null ? [] : readJournal(journal.file).events;
  const started = findRunStarted(events);
  const verdict = started === null ? null : judge(events);
  if (journal !== null && verdict !== null) sealJournal(journal, verdict);
  journal?.close();
  appendLedger(runReportsDir(run), {
    event: "closed",
    run: run.run,
    playbook: run.playbook,
    target: `${run.target.type}:${run.target.name}`,
    operator: started?.operator ?? options.operator,
    outcome: verdict?.outcome ?? "error",
    exitCode: exitCode(verdict ?? { outcome: "error", leftBroken: true, byGuard: false }),
    detail: verdict === null ? how : `${how}: ${verdict.reasons[0] ?? "the runner had died"}`,
    journalHead: journal?.head() ?? null,
  });
}

/** `<reports>` of a journal at `<reports>/<run>/events.jsonl`. */
function runReportsDir(run: ActiveRun): string {
  return dirname(dirname(run.journal));
}

/** Continues the run's monotonic clock; after a reboot, resumes from the last journal line. */
function clockAnchor(events: readonly RunEvent[]): number {
  const started = findRunStarted(events);
  if (started !== null && started.host.bootId === bootId() && bootId() !== UNKNOWN_BOOT)
    return started.monoAnchorMs;
  return monoMs() - (events.at(-1)?.atMs ?? 0);
}
