// One run of one playbook on one target, from the ledger line that opens it to the one that closes
// it.

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { errorReason, errorText, FiredrillError } from "../core/errors.ts";
import { exitCode, type Outcome } from "../core/outcome.ts";
import { recordField, recordReason } from "../core/records/recorded.ts";
import { subjectField } from "../core/records/subject.ts";
import { featureRunObservers } from "../features/joined/run-observers.ts";
import { appendToCopy } from "../journal/copy.ts";
import { createJournal, type Journal } from "../journal/journal.ts";
import { appendLedger, drillsField } from "../journal/ledger.ts";
import { type Reason, reasonText } from "../text/advised.ts";
import { messageText, say, type Text } from "../text/say.ts";
import { monoMs, wallNow } from "../util/clock.ts";
import { operatingSystem } from "../util/os/index.ts";
import { randomHex } from "../util/random.ts";
import { resourceStack } from "../util/resource-stack.ts";
import { appendIfPossible } from "./acts.ts";
import { type Announcer, createAnnouncer } from "./announce.ts";
import { isOnlyDrainLeft, watchDeadlock } from "./down/deadlock.ts";
import type { Baseline } from "./down/read.ts";
import { saveBaseline } from "./down/still-down.ts";
import { noteEarlyEnd } from "./end-early.ts";
import { cleanUp } from "./finish.ts";
import type { Measuring } from "./measuring/measuring.ts";
import { followRelays } from "./measuring/relay-trouble.ts";
import { runMethod } from "./method.ts";
import { confineTarget } from "./plan/confine-target.ts";
import { gentlePace, throttleReads } from "./plan/pace.ts";
import { supplyDefaults } from "./plan/supply.ts";
import { prepareRun, spendApproval } from "./prepare.ts";
import { measureRecovery } from "./run/measure-recovery.ts";
import type { RunHooks, RunObserver, StartedRun } from "./run/observer.ts";
import { announceVerdict, sealJournal } from "./run/seal.ts";
import { startProbing } from "./run/start-probing.ts";
import { startWatches } from "./run/start-watches.ts";
import { createStepContext } from "./run/step-context.ts";
import type { RunOptions } from "./run-options.ts";
import { runStarted } from "./run-started.ts";
import {
  type ActiveRun,
  closeActive,
  type Holder,
  journalCopyFile,
  lockTarget,
  openActive,
  thisProcess,
} from "./state.ts";
import type { StepContext } from "./steps/context.ts";
import { resolveSurroundings, surroundCommands } from "./surroundings.ts";
import { detectLostTarget, type LostTarget } from "./undo/lost-target.ts";
import { guardChanges } from "./undo/roll-back.ts";
import { undoAll } from "./undo/undo-all.ts";
import { type StopConditions, stopConditions } from "./watch/stop-conditions.ts";

export interface RunResult {
  readonly runId: string;
  /** The run's folder; null when it was refused before it had one. */
  readonly dir: string | null;
  readonly outcome: Outcome;
  readonly exitCode: number;
  readonly leftBroken: boolean;
  readonly reasons: readonly string[];
  /** The reason it could not start, in translatable form. */
  readonly why?: Reason;
}

/**
 * Makes an id such as `20261121T090000Z-etcd-leader-crash-7f3a9c`. It sorts by time, names the
 * playbook, and is unique by 24 random bits.
 */
export function newRunId(playbook: string): string {
  const stamp = wallNow().toISOString().replace(/[-:]/g, "").replace(/\.\d+/, "");
  return `${stamp}-${playbook
    .toLowerCase()
    .replace(/[^a-z0-9-]+/g, "-")
    .slice(0, 60)}-${randomHex(3)}`;
}

/**
 * Runs a playbook and never leaves a fault in place silently: whatever happens after the first
 * intent, every open step is undone under its own deadline before this returns. Throws only for
 * bugs; everything expected is an outcome.
 */
export async function runPlaybook(
  request: RunOptions,
  userSignal: AbortSignal,
): Promise<RunResult> {
  const runId = newRunId(request.playbook.name);
  const options = surroundCommands(
    { ...request, target: throttleReads(confineTarget(request.target, request.playbook)) },
    resolveSurroundings(request, runId),
  );
  const ledger = {
    run: runId,
    playbook: options.playbook.name,
    target: `${options.target.type}:${options.target.name}`,
    ...subjectField(request.playbook),
    operator: options.operator,
  };
  const ledgerHead = appendLedger(options.reportsDir, {
    ...ledger,
    ...drillsField(request.playbook),
    event: "opened",
    outcome: null,
    exitCode: null,
    detail: null,
    journalHead: null,
  });
  const close = (result: RunResult, journalHead: string | null): RunResult => {
    appendLedger(options.reportsDir, {
      ...ledger,
      event: "closed",
      outcome: result.outcome,
      exitCode: result.exitCode,
      detail: result.reasons[0] ?? null,
      journalHead,
    });
    return result;
  };
  const holder = thisProcess(runId);
  const dir = join(options.reportsDir, runId);
  let journal: Journal | null = null;
  try {
    using _lock = lockTarget(options.home, options.target, holder);
    using _awake = operatingSystem.keepAwake();
    mkdirSync(dir, { recursive: true, mode: 0o700 });
    const anchorMs = monoMs();
    const announce = createAnnouncer(options.webhooks ?? []);
    const observers = featureRunObservers.flatMap((observe) => observe(options, runId) ?? []);
    journal = createJournal(join(dir, "events.jsonl"), anchorMs, (event) => {
      appendToCopy(journalCopyFile(options.home, runId), event);
      options.onEvent(event);
      announce.event(event);
      for (const each of observers) each.onEvent?.(event);
      options.offsite?.saw(event);
    });
    const opened = { runId, holder, journal, ledgerHead, announce, observers };
    openActive(options.home, describeActiveRun(options, opened));
    const ended = await runJournaled(options, opened, userSignal);
    journal.close();
    if (!ended.leftBroken) closeActive(options.home, runId);
    return close({ runId, dir, ...ended }, journal.head());
  } catch (error) {
    const expected = error instanceof FiredrillError;
    if (journal === null || journal.count() === 0) closeActive(options.home, runId);
    const outcome: Outcome =
      expected && (error.code === "LOCKED" || error.code === "GUARD_REFUSED") ? "refused" : "error";
    const why = errorReason(error, errorText(error));
    const result: RunResult = {
      runId,
      dir: journal === null ? null : dir,
      outcome,
      exitCode: exitCode({ outcome, leftBroken: false, byGuard: false }),
      leftBroken: false,
      reasons: [messageText(reasonText(why))],
      why,
    };
    try {
      close(result, journal?.head() ?? null);
    } catch {
      // The ledger's disk is full too, which `reasons` already reports.
    }
    if (!expected) throw error;
    return result;
  }
}

type Ended = Pick<RunResult, "outcome" | "exitCode" | "leftBroken" | "reasons">;

/** A run that has its lock, its ledger line and an empty journal. */
interface OpenedRun {
  readonly runId: string;
  readonly holder: Holder;
  readonly journal: Journal;
  readonly ledgerHead: string;
  readonly announce: Announcer;
  readonly observers: readonly RunObserver[];
}

/** "One run" of ARCHITECTURE.md, up to the report. */
async function runJournaled(
  request: RunOptions,
  opened: OpenedRun,
  userSignal: AbortSignal,
): Promise<Ended> {
  const { runId, journal } = opened;
  const options = await beginRun(request, opened, userSignal);
  using stop = startStopConditions(options, opened, userSignal);
  const run = { options, runId, journal, stop };
  await using observing = resourceStack();
  const hooks = opened.observers.map((each) => each.start(run, observing));
  let context: StepContext | null = null;
  let measure: Measuring | null = null;
  let isGone = false;
  using relays = followRelays(options.target, journal, () => measure?.live ?? null);
  // The run holds its claim on the cluster until everything else has ended.
  await using held = resourceStack();
  try {
    await using instruments = resourceStack();
    // Plan and guards.
    for (const each of hooks) await each.beforeGuards?.(instruments);
    const prepared = await prepareRun(options, runId, journal, held, stop);
    // Baseline.
    const probing = await startProbing(run, hooks, prepared, instruments);
    measure = probing.measure;
    const watches = await startWatches(run, probing, instruments);
    context = createStepContext(run, hooks, probing, watches);
    for (const each of hooks) await each.beforeBaseline?.(instruments);
    await measure.baseline(stop.signal);
    const baseline = prepared.before ?? null;
    if (baseline !== null) saveBaseline(context, baseline);
    // Each step.
    spendApproval(options, runId, journal);
    const endedEarly = await tryMethod(context, baseline, stop.signal);
    // A change stays, so the stop checks go on watching it.
    const changes = guardChanges(context, stop.signal, watches.stops.end);
    if (changes === null) watches.stops.end();
    // Undo. It must ignore `stop`, which may be what ended the method.
    const broken = await undoAll(context);
    await changes?.rollBackIfStopped();
    isGone = broken && (await noteLostTarget(context, endedEarly))?.gone === true;
    if (!isGone) {
      const end = { endedEarly, broken, baseline, hooks, changes };
      await measureRecovery(options, context, measure, end, stop);
    }
    if (!isGone && !endedEarly) await endRecovery(run, hooks);
  } catch (error) {
    noteEarlyEnd(journal, error);
    if (context !== null) await undoAll(context);
  }
  if (!isGone) await cleanUp(options, runId, context, measure, journal);
  for (const each of hooks) await each.afterCleanUp?.();
  // Judge. Nothing may void the result from here on.
  stop[Symbol.dispose]();
  relays[Symbol.dispose]();
  return await judgeRun(opened, hooks, userSignal);
}

/** A stop has cut the wait for the recovery short, so such a run can't pass. */
async function endRecovery(
  { journal, stop }: StartedRun,
  hooks: readonly RunHooks[],
): Promise<void> {
  if (stop.byUser.aborted) noteEarlyEnd(journal, stop.byUser.reason);
  else for (const each of hooks) await each.afterRecovery?.();
}

function describeActiveRun(
  { home, playbook, target, isBlind, podOwner }: RunOptions,
  { holder, journal, observers }: OpenedRun,
): ActiveRun {
  const { type, name, fingerprint, throwAway } = target;
  const kept = {};
  for (const each of observers) Object.assign(kept, each.keep?.());
  return {
    ...holder,
    journal: journal.file,
    journalCopy: journalCopyFile(home, holder.run),
    isBlind,
    podOwner,
    ...kept,
    playbook: playbook.name,
    target: { type, name, fingerprint, throwAway },
  };
}

/** Fits the playbook to the target, and journals the start. Returns the options with that playbook. */
async function beginRun(
  request: RunOptions,
  { runId, holder, journal, ledgerHead }: OpenedRun,
  signal: AbortSignal,
): Promise<RunOptions> {
  const { registry, target } = request;
  const supplied = await supplyDefaults(request.playbook, registry, target, signal);
  const { playbook, notice } = gentlePace(supplied, registry, target);
  const options = { ...request, playbook };
  journal.append({
    type: "run.started",
    data: runStarted(options, runId, journal, ledgerHead, holder.startTime),
  });
  noteCircumstances(journal, notice, options.retryOf);
  return options;
}

function startStopConditions(
  { home, playbook }: RunOptions,
  { runId, journal }: OpenedRun,
  userSignal: AbortSignal,
): StopConditions {
  const { maxDurationMs, stopWhen } = playbook.guards;
  return stopConditions({ home, runId, maxDurationMs, stopWhen, journal }, userSignal);
}

function noteCircumstances(
  journal: Journal,
  notice: Text | null,
  retryOf: string | undefined,
): void {
  if (notice !== null)
    journal.append({ type: "note", data: { kind: "evidence", ...recordField("text", notice) } });
  if (retryOf !== undefined) {
    const text = say`this is a second try: run ${retryOf} ended without a result`;
    journal.append({ type: "note", data: { kind: "deviation", ...recordField("text", text) } });
  }
}

/** Runs the method, and journals what stopped it. Returns whether the run was aborted. */
async function tryMethod(
  context: StepContext,
  baseline: Baseline | null,
  signal: AbortSignal,
): Promise<boolean> {
  using deadlock = watchDeadlock(context.target.kube, baseline, () => isOnlyDrainLeft(context));
  try {
    await runMethod(context, AbortSignal.any([signal, deadlock.signal]));
    signal.throwIfAborted();
    return false;
  } catch (error) {
    return noteEarlyEnd(context.journal, error);
  }
}

/** A lost target that prevents the undo is an error, not a finding about the cluster. */
async function noteLostTarget(
  { target, journal }: StepContext,
  endedEarly: boolean,
): Promise<LostTarget | null> {
  const lost = await detectLostTarget(target);
  if (lost !== null && !endedEarly)
    appendIfPossible(journal, {
      type: "aborted",
      data: { by: "error", ...recordReason("reason", lost.why) },
    });
  return lost;
}

async function judgeRun(
  { journal, announce }: OpenedRun,
  hooks: readonly RunHooks[],
  userSignal: AbortSignal,
): Promise<Ended> {
  for (const each of hooks) await each.beforeVerdict?.(userSignal);
  const verdict = await announceVerdict(journal, announce);
  sealJournal(journal, verdict);
  const { outcome, leftBroken, reasons } = verdict;
  return { outcome, leftBroken, reasons, exitCode: exitCode(verdict) };
}
