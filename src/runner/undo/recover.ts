// Repairs what a dead runner left: from its journal if there is one, otherwise by scanning the
// target (sweep.ts).

import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { isStandaloneCommand } from "../../core/operations/commands.ts";
import { opFacts, opsSchema } from "../../core/operations/index.ts";
import { exitCode } from "../../core/outcome.ts";
import type { RunEvent, RunStarted, StepIntent } from "../../core/records/event.ts";
import { openIntents } from "../../core/records/open-intents.ts";
import { recordField } from "../../core/records/recorded.ts";
import { atSite, listClusters } from "../../core/sites/sites.ts";
import { harmfulResidue, type Target } from "../../core/target/target.ts";
import { endBlocks } from "../../features/runbooks/run-block.ts";
import { noteWeakSpots } from "../../features/runbooks/runner/weak-spots.ts";
import { describeIdleSlots, describeLeftTables } from "../../features/sites/runner/aftermath.ts";
import { lastFencedSite } from "../../features/sites/runner/progress.ts";
import { checkWriters, type SiteAccess, whyKeepCut } from "../../features/sites/runner/writers.ts";
import { continueJournal, type Journal, readJournal } from "../../journal/journal.ts";
import { appendLedger } from "../../journal/ledger.ts";
import { judge } from "../../measure/fold/fold.ts";
import { abbreviateList, joinTexts } from "../../text/lists.ts";
import { type Message, messageText, say, type Text } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { deadline, monoMs } from "../../util/clock.ts";
import { bootId, UNKNOWN_BOOT } from "../../util/process-identity.ts";
import { resourceStack } from "../../util/resource-stack.ts";
import { type ActContext, appendIfPossible, performOpsWithRetries } from "../acts.ts";
import { createAnnouncer } from "../announce.ts";
import { takeOver } from "../claim.ts";
import { reportStillDown } from "../down/still-down.ts";
import { ownLeftovers, probingPodLeftovers } from "../finish.ts";
import { collectLateSamples } from "../measuring/late-samples.ts";
import { type ActiveRun, closeActive, lockCluster, lockTarget, thisProcess } from "../state.ts";
import { HURRIED_WAIT_MS } from "./effect-gone.ts";
import { exactIntent, undoByHand } from "./exact-undo.ts";
import { describeLeftRows } from "./left-rows.ts";
import { findLeftovers, type Recovered, type RecoverOptions, sweepTarget } from "./sweep.ts";
import {
  disarm,
  repeatPostponedProofs,
  type Undone,
  unblockUndos,
  uncleanedIntents,
  undoStep,
  undoTimerId,
} from "./undo.ts";

/** A node that was off takes up to three minutes until it is ready. */
const CLEANUP_BUDGET_MS = 300_000;

/** Describes what recovering a run would do: the steps that are still open or have leftovers. */
export function describePending(run: ActiveRun): readonly Message[] {
  if (run.isExercise === true) return [say`release the exercise's lock on the cluster`];
  const events = existsSync(run.journal) ? readJournal(run.journal).events : [];
  if (findRunStarted(events) === null)
    return [say`search the target for leftovers (there is no journal to follow)`];
  const fenced = lastFencedSite(events);
  return [
    ...openIntents(events).map(
      (intent): Message => say`undo "${intent.name}" (${drillText(intent)})`,
    ),
    ...uncleanedIntents(events).map(({ name }): Message => say`clean up after "${name}"`),
    ...(fenced === undefined
      ? []
      : [say`check which site accepts writes and serves customers now that "${fenced}" is fenced`]),
  ];
}

/**
 * Whether no part of a run can be undone without a shell on its machines. The API and power
 * switches use other routes.
 */
export function needsMachines(run: ActiveRun): boolean {
  const events = existsSync(run.journal) ? readJournal(run.journal).events : [];
  return !openIntents(events).some(({ undo }) => {
    const ops = opsSchema.safeParse(undo).data ?? [];
    const acts = ops.filter((op) => opFacts(op).role !== "wait");
    if (acts.some((op) => opFacts(op).undone?.place === "power" || isStandaloneCommand(op)))
      return true;
    return acts.length > 0 && acts.every((op) => opFacts(op).permissions !== null);
  });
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
  const read = existsSync(run.journal) ? readJournal(run.journal) : null;
  if (read === null || findRunStarted(read.events) === null)
    return await recoverWithoutJournal(run, first, options);
  const holder = thisProcess(run.run);
  using _lock = lockTarget(options.home, first, holder);
  await using reopened = resourceStack();
  let target = first;
  let claim = await takeOver(target, run.run, options.operator);
  await using _claim = { [Symbol.asyncDispose]: async () => claim?.[Symbol.asyncDispose]() };
  const journal = continueJournal(run.journal, clockAnchor(read.events), options.onEvent);
  const sites = siteAccess(run, first, options);
  const whyKeep = sites && ((intent: StepIntent) => whyKeepCut(sites, journal, intent));
  const effects = options.registry && {
    registry: options.registry,
    waitMs: () => HURRIED_WAIT_MS,
    hasOtherFaults: ({ step }: StepIntent) => step !== openIntents(read.events).at(-1)?.step,
    postponed: [],
  };
  const undo = async (intent: StepIntent): Promise<Undone> => {
    const undone = await undoStep({ journal, target, whyKeep, effects }, run.run, intent);
    const again = undone.verified ? null : ((await options.reopen?.()) ?? null);
    if (
      again === null ||
      [...reopened.use(again).capabilities].every((each) => target.capabilities.has(each))
    )
      return undone;
    options.onProgress(say`the powered-off machines are back; retrying the undo`);
    target = again;
    return undoStep({ journal, target, whyKeep, effects }, run.run, intent);
  };
  journal.append({
    type: "recover.started",
    data: {
      by: options.operator,
      ...recordField("reason", read.problem ?? say`the runner exited before the run finished`),
    },
  });
  await endRunbookBlocks(run, target, read.events, options);
  const restored: Text[] = [];
  const left: Text[] = [];
  const recovery = { run, events: read.events, options, restored, left };
  await unblockUndos({ journal, target }, openIntents(read.events));
  await undoOpenFaults(recovery, undo, () =>
    repeatPostponedProofs({ journal, target, effects }, run.run),
  );
  await collectLateSamples({ journal, target }, run.run, read.events, options);
  await cleanUpRun(recovery, { journal, target });
  await reportWeakSpots(recovery, { journal, target });
  if (sites !== undefined) left.unshift(...(await checkSites(sites, journal, options.onProgress)));
  for (const text of describeLeftRows(read.events)) options.onProgress(text);
  const ended = { home: options.home, runId: run.run, journal, target };
  for (const text of await reportStillDown(ended, { leftMs: () => null })) options.onProgress(text);
  let residue = await findLeftovers(target);
  if (residue.some(({ kind }) => kind === "claim")) {
    // Machines that were off during the takeover still have the dead runner's claim mark.
    await claim?.[Symbol.asyncDispose]();
    claim = await takeOver(target, run.run, options.operator);
    residue = await findLeftovers(target);
  }
  appendIfPossible(journal, { type: "residue.scanned", data: { found: residue } });
  left.push(...harmfulResidue(residue).map(({ message, what }) => message ?? what));
  for (const { message, what } of residue.filter(({ harmless }) => harmless === true))
    options.onProgress(message ?? what);
  await announceVerdict(recovery, journal);
  close(run, journal, read.events, options, "recovered by a later process");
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

interface Recovery {
  readonly run: ActiveRun;
  /** The journal as the dead runner left it. */
  readonly events: readonly RunEvent[];
  readonly options: RecoverOptions;
  /** Collects what was repaired. */
  readonly restored: Text[];
  /** Collects what is still broken. */
  readonly left: Text[];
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

function siteAccess(
  run: ActiveRun,
  target: Target,
  options: RecoverOptions,
): SiteAccess | undefined {
  if (target.sites === undefined) return undefined;
  // A run that was taken over from another machine has only its fences' checks.
  const settings = run.sites ?? {
    params: undefined,
    surroundings: { folder: process.cwd(), kubeconfig: null, path: "", variables: {} },
  };
  return { ...settings, target, env: options.env ?? {}, adapters: options.adapters };
}

async function endRunbookBlocks(
  run: ActiveRun,
  target: Target,
  events: readonly RunEvent[],
  options: RecoverOptions,
): Promise<void> {
  for (const { type, data } of events)
    if (type === "runbook.started" && data.by === "firedrill")
      for (const each of listClusters(target))
        await (options.adapters?.endBlocks ?? endBlocks)(
          each,
          run.run,
          data.steps.flatMap(({ on }) => on),
        );
}

/** People may have finished the runbook without the runner. */
async function reportWeakSpots({ events, options }: Recovery, context: ActContext): Promise<void> {
  const runbook = events.findLast((event) => event.type === "runbook.started");
  if (runbook === undefined) return;
  for (const { what, message } of await noteWeakSpots(context, runbook.data.step))
    options.onProgress(message ?? what);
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
    options.onProgress(say`undoing "${intent.name}" (${drillText(intent)})`);
    const undone = await undo(intent);
    if (undone.warning !== undefined) options.onProgress(undone.warning);
    results.set(intent.name, undone);
  }
  for (const remaining of await repeatProofs()) results.set(remaining.name, remaining);
  for (const [name, undone] of results) {
    if (undone.verified) restored.push(say`"${name}" undone`);
    else left.push(say`"${name}" could not be undone: ${undone.message ?? undone.because}`);
  }
}

/** Removes the timers and leftovers of ended steps, and what measuring wrote. */
async function cleanUpRun(
  { run, events, options, restored, left }: Recovery,
  context: ActContext,
): Promise<void> {
  const { journal, target } = context;
  using budget = deadline(say`cleaning up`, CLEANUP_BUDGET_MS);
  await reportRevertedSteps(context, run.run, events, options, budget.signal);
  await disarmEnded(context, run.run, events, budget.signal);
  for (const intent of uncleanedIntents(events)) {
    options.onProgress(say`cleaning up after "${intent.name}"`);
    const failures = await performOpsWithRetries(
      atSite(context, intent.site),
      intent.step,
      "cleanup",
      intent.cleanup,
      budget.signal,
    );
    if (failures.length === 0)
      appendIfPossible(journal, { type: "step.cleaned", data: { step: intent.step } });
    if (failures.length === 0) restored.push(say`leftovers of "${intent.name}" removed`);
    else left.push(joinTexts(failures, ";"));
  }
  for (const each of listClusters(target)) {
    const own = ownLeftovers(each, run.run, findRunStarted(events)?.canaryNamespace ?? null);
    const pods = await probingPodLeftovers(each, run.run, budget.signal);
    await performOpsWithRetries(
      { journal, target: each },
      "-",
      "cleanup",
      [...own, ...pods],
      budget.signal,
    );
  }
}

async function announceVerdict({ events, options }: Recovery, journal: Journal): Promise<void> {
  const announce = createAnnouncer(options.webhooks ?? [], events);
  const journaled = readJournal(journal.file).events;
  for (const problem of await announce.finish(judge(journaled), journaled))
    appendIfPossible(journal, {
      type: "note",
      data: { kind: "warning", ...recordField("text", problem) },
    });
}

/**
 * The journal and a timer can't change at once, so a timer can outlive a completed procedure and
 * undo it.
 */
async function reportRevertedSteps(
  { target, journal }: ActContext,
  run: string,
  events: readonly RunEvent[],
  { onProgress }: RecoverOptions,
  signal: AbortSignal,
): Promise<void> {
  const completed = uncleanedIntents(events).filter(({ undo }) => undo.length > 0);
  if (completed.length === 0) return;
  const timers = await orUnknown(target.undoTimers(signal));
  for (const { step, name } of completed) {
    const mayHaveFired =
      timers?.some(({ id, state }) => id === undoTimerId(run, step) && state !== "armed") ??
      isLeftArmed(events, step);
    if (!mayHaveFired) continue;
    const text =
      timers === null
        ? say`could not check whether the auto-undo timer for "${name}" has already fired`
        : say`step "${name}" had completed, but the runner died before cancelling the step's auto-undo timer, and the timer fired. If the timer rolled etcd back to older data, newer writes are lost: restart every kubelet and your operators`;
    appendIfPossible(journal, {
      type: "note",
      data: { kind: "deviation", ...recordField("text", text) },
    });
    onProgress(text);
  }
}

/**
 * A runner that died right after a step had ended left its timer, which would undo a completed
 * procedure.
 */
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

/** What the journal knows of a step's timer, for when the target can't list its timers. */
function isLeftArmed(events: readonly RunEvent[], step: string): boolean {
  const last = events.findLast(
    ({ type, data }) =>
      (type === "deadman.armed" || type === "deadman.disarmed") && data.step === step,
  );
  return last?.type === "deadman.armed";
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
  const read = existsSync(run.journal) ? readJournal(run.journal) : null;
  if (read === null || findRunStarted(read.events) === null) {
    const entry = {
      event: "closed",
      run: run.run,
      playbook: run.playbook,
      target: `${run.target.type}:${run.target.name}`,
    } as const;
    const ended = {
      outcome: "error",
      exitCode: exitCode({ outcome: "error", leftBroken: true, byGuard: false }),
    } as const;
    appendLedger(runReportsDir(run), {
      ...entry,
      ...ended,
      operator: options.operator,
      detail: messageText(why),
      journalHead: read?.head ?? null,
    });
  } else {
    const journal = continueJournal(run.journal, clockAnchor(read.events), options.onEvent);
    journal.append({
      type: "recover.started",
      data: { by: options.operator, ...recordField("reason", why) },
    });
    close(run, journal, read.events, options, messageText(why));
  }
  closeActive(options.home, run.run);
  return read === null || findRunStarted(read.events) === null ? null : run.journal;
}

function close(
  run: ActiveRun,
  journal: ReturnType<typeof continueJournal>,
  before: readonly RunEvent[],
  options: RecoverOptions,
  how: string,
): void {
  const verdict = judge(readJournal(journal.file).events);
  appendIfPossible(journal, {
    type: "run.finished",
    data: {
      outcome: verdict.outcome,
      leftBroken: verdict.leftBroken,
      reasons: verdict.reasons,
      verdicts: verdict.verdicts,
    },
  });
  appendIfPossible(journal, { type: "run.sealed", data: { events: journal.count() } });
  journal.close();
  const started = findRunStarted(before);
  appendLedger(runReportsDir(run), {
    event: "closed",
    run: run.run,
    playbook: run.playbook,
    target: `${run.target.type}:${run.target.name}`,
    operator: started?.operator ?? options.operator,
    outcome: verdict.outcome,
    exitCode: exitCode(verdict),
    detail: `${how}: ${verdict.reasons[0] ?? "the runner had died"}`,
    journalHead: journal.head(),
  });
}

/** `<reports>` of a journal at `<reports>/<run>/events.jsonl`. */
function runReportsDir(run: ActiveRun): string {
  return dirname(dirname(run.journal));
}

function findRunStarted(events: readonly RunEvent[]): RunStarted | null {
  const first = events[0];
  return first?.type === "run.started" ? first.data : null;
}

/** Continues the run's monotonic clock; after a reboot, resumes from the last journal line. */
function clockAnchor(events: readonly RunEvent[]): number {
  const started = findRunStarted(events);
  if (started !== null && started.host.bootId === bootId() && bootId() !== UNKNOWN_BOOT)
    return started.monoAnchorMs;
  return monoMs() - (events.at(-1)?.atMs ?? 0);
}

/** Returns what is still broken. */
async function checkSites(
  sites: SiteAccess,
  journal: Journal,
  onProgress: (text: Text) => void,
): Promise<readonly Text[]> {
  const writers = await checkWriters(sites, journal);
  if (writers === null) return [];
  const names = [...(sites.target.sites?.targets.keys() ?? [])];
  for (const slot of await describeIdleSlots(sites, names, writers.writer)) onProgress(slot);
  if (!writers.isSafe) return [writers.text];
  onProgress(writers.text);
  const tables = writers.writer === null ? null : await describeLeftTables(sites, writers.writer);
  if (tables !== null) onProgress(tables);
  return [];
}
