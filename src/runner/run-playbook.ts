// One run of one playbook on one target, from the ledger line that opens it to the one that closes
// it.

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { errorDetails, FiredrillError } from "../core/errors.ts";
import { exitCode, type Outcome } from "../core/outcome.ts";
import type { StepIntent } from "../core/records/event.ts";
import { openIntents } from "../core/records/open-intents.ts";
import { recordField } from "../core/records/recorded.ts";
import { subjectField } from "../core/records/subject.ts";
import { listClusters } from "../core/sites/sites.ts";
import type { Target } from "../core/target/target.ts";
import { followRunAlarms } from "../features/alarms/runner/run-alarms.ts";
import { createListener, type Listener } from "../features/runbooks/runner/listen.ts";
import { listCustomers } from "../features/sites/runner/customers.ts";
import { findEarlierSwitch } from "../features/sites/runner/earlier.ts";
import { watchSiteFaults } from "../features/sites/runner/faults.ts";
import { findSiteLedgerParams } from "../features/sites/runner/steps.ts";
import { checkWriters, type SiteSettings, whyKeepCut } from "../features/sites/runner/writers.ts";
import { createJournal, type Journal, readJournal } from "../journal/journal.ts";
import { appendLedger, drillsField } from "../journal/ledger.ts";
import { judge } from "../measure/fold/fold.ts";
import { messageText, say, type Text } from "../text/say.ts";
import { monoMs, sleep, wallNow } from "../util/clock.ts";
import { operatingSystem } from "../util/os/index.ts";
import { randomHex } from "../util/random.ts";
import { resourceStack } from "../util/resource-stack.ts";
import { RunAborted } from "./abort.ts";
import { appendIfPossible } from "./acts.ts";
import { type Announcer, createAnnouncer } from "./announce.ts";
import { makeConcludeRecovery } from "./conclude.ts";
import { isOnlyDrainLeft, watchDeadlock } from "./down/deadlock.ts";
import type { Baseline } from "./down/read.ts";
import { reportStillDown, takeBaseline } from "./down/still-down.ts";
import { noteEarlyEnd } from "./end-early.ts";
import { checkAfter, cleanUp, lastDataCheck } from "./finish.ts";
import { awaitEnoughRequests } from "./guards/enough-requests.ts";
import { keepProbingPods } from "./measuring/late-samples.ts";
import { type Measuring, startMeasuring } from "./measuring/measuring.ts";
import { followRelays } from "./measuring/relay-trouble.ts";
import { placeServiceProbes } from "./measuring/service-probes.ts";
import { runMethod } from "./method.ts";
import { watchNodeLeases } from "./node-leases/watch.ts";
import { gentlePace, stopPollMs, throttleReads } from "./plan/pace.ts";
import { supplyDefaults } from "./plan/supply.ts";
import { prepareRun, spendApproval } from "./prepare.ts";
import type { RunOptions } from "./run-options.ts";
import { runStarted } from "./run-started.ts";
import { holdBetween, listExcusedProbes, settleDown } from "./settle.ts";
import { closeActive, lockTarget, openActive, thisProcess } from "./state.ts";
import type { StepContext } from "./steps/context.ts";
import { endKeyPhase } from "./steps/key-phase.ts";
import { startWatcher, withWatcher } from "./steps/watched.ts";
import { resolveSurroundings, surroundCommands } from "./surroundings.ts";
import { HURRIED_WAIT_MS } from "./undo/effect-gone.ts";
import { detectLostTarget, type LostTarget } from "./undo/lost-target.ts";
import { repeatPostponedProofs, unblockUndos, undoStep } from "./undo/undo.ts";
import { type FaultWatch, watchFaults } from "./watch/faults.ts";
import { stopConditions } from "./watch/stop-conditions.ts";
import { watchStops } from "./watch/stop-when-true.ts";
import { type Watch, watchCluster } from "./watch/watch.ts";

export interface RunResult {
  readonly runId: string;
  /** The run's folder; null when it was refused before it had one. */
  readonly dir: string | null;
  readonly outcome: Outcome;
  readonly exitCode: number;
  readonly leftBroken: boolean;
  readonly reasons: readonly string[];
  /** The reason it could not start, in translatable form. */
  readonly why?: Text;
}

/**
 * `20261121T090000Z-etcd-leader-crash-7f3a9c`: sorts by time, names the playbook, unique by 24
 * random bits.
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
    { ...request, target: throttleReads(request.target) },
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
    const listener = createListener(options, runId);
    journal = createJournal(join(dir, "events.jsonl"), anchorMs, (event) => {
      options.onEvent(event);
      announce.event(event);
      listener.event(event);
      options.offsite?.saw(event);
    });
    openActive(options.home, {
      ...holder,
      journal: journal.file,
      isBlind: options.isBlind,
      ...(options.target.sites && {
        sites: {
          ...siteSettings(options, runId),
          fingerprints: listClusters(options.target).map(({ fingerprint }) => fingerprint),
        },
      }),
      playbook: options.playbook.name,
      target: {
        type: options.target.type,
        name: options.target.name,
        fingerprint: options.target.fingerprint,
        throwAway: options.target.throwAway,
      },
    });
    const ended = await runJournaled(
      options,
      { announce, listener },
      runId,
      journal,
      ledgerHead,
      holder.startTime,
      userSignal,
    );
    journal.close();
    if (!ended.leftBroken) closeActive(options.home, runId);
    return close({ runId, dir, ...ended }, journal.head());
  } catch (error) {
    const expected = error instanceof FiredrillError;
    if (journal === null) closeActive(options.home, runId);
    const outcome: Outcome =
      expected && (error.code === "LOCKED" || error.code === "GUARD_REFUSED") ? "refused" : "error";
    const why = errorDetails(error);
    const result: RunResult = {
      runId,
      dir: journal === null ? null : dir,
      outcome,
      exitCode: exitCode({ outcome, leftBroken: false, byGuard: false }),
      leftBroken: false,
      reasons: [messageText(why)],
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

function siteSettings(options: RunOptions, runId: string): SiteSettings {
  return {
    params: findSiteLedgerParams(options.playbook),
    customers: listCustomers(options.playbook),
    surroundings: resolveSurroundings(options, runId).own,
  };
}

type Ended = Pick<RunResult, "outcome" | "exitCode" | "leftBroken" | "reasons">;

async function runJournaled(
  request: RunOptions,
  { announce, listener }: { readonly announce: Announcer; readonly listener: Listener },
  runId: string,
  journal: Journal,
  ledgerHead: string,
  startTime: string,
  userSignal: AbortSignal,
): Promise<Ended> {
  const supplied = await supplyDefaults(
    request.playbook,
    request.registry,
    request.target,
    userSignal,
  );
  const { playbook: paced, notice } = gentlePace(supplied, request.registry, request.target);
  const options = { ...request, playbook: paced };
  const { registry, adapters } = options;
  journal.append({
    type: "run.started",
    data: runStarted(options, runId, journal, ledgerHead, startTime),
  });
  noteCircumstances(journal, notice, options.retryOf);
  using stop = stopConditions(
    {
      home: options.home,
      runId,
      maxDurationMs: paced.guards.maxDurationMs,
      stopWhen: paced.guards.stopWhen,
      journal,
    },
    userSignal,
  );
  const { signal } = stop;
  using listening = listener.start(journal);

  const sites = options.target.sites && {
    ...siteSettings(options, runId),
    target: options.target,
    env: { ...options.shell?.env },
    adapters,
  };
  const earlier = sites && findEarlierSwitch(options.reportsDir, options.target);
  if (earlier != null) journal.append({ type: "site.continued", data: earlier });
  let context: StepContext | null = null;
  let measuring: Measuring | null = null;
  let lost: LostTarget | null = null;
  using relays = followRelays(options.target, journal, () => measuring?.live ?? null);
  const attention = new EventTarget();
  const changed = (): void => void attention.dispatchEvent(new Event("changed"));
  // The run holds its claim on the cluster until everything else has ended.
  await using held = resourceStack();
  try {
    await using alarms = await followRunAlarms({ playbook: paced, journal }, signal);
    const { plan, target, residue } = await prepareRun(options, runId, journal, held, stop);
    await using nodeLeases = watchNodeLeases(paced, registry, target, journal);
    const shell = {
      surroundings: resolveSurroundings(options, runId).own,
      env: { ...options.shell?.env },
    };
    const playbook = await placeServiceProbes(
      { playbook: paced, registry, target, plan, runId, journal, shell, adapters },
      signal,
    );
    keepProbingPods(options.home, runId, playbook.probes);
    await nodeLeases?.baseline(signal);
    const open: StepIntent[] = [];
    const referee =
      sites &&
      (await import("../features/sites/runner/referee.ts")).createReferee({
        ...sites,
        target,
        playbook,
        registry,
        journal,
        open,
        stop: stop.end,
      });
    await using measure = await startMeasuring(
      {
        playbook,
        registry,
        target,
        journal,
        runId,
        shell,
        adapters,
        referee,
        onLive: stop.live,
        onChange: changed,
      },
      signal,
    );
    measuring = measure;
    await using stops = await watchStops(
      { playbook, registry, target, runId, journal, everyMs: stopPollMs(target), stop: stop.end },
      signal,
    );
    await using watch = watchCluster({
      target,
      journal,
      runId,
      expectedVoters: measure.expectedVoters,
      expectedComponents: measure.expectedComponents,
      sentinel: measure.sentinel,
      writes: measure.writes,
      earlier: measure.earlier,
      attention,
      onReplaced: (node) =>
        stop.end(new RunAborted("guard", say`node "${node}" was deleted or replaced`)),
    });
    using watcher = startWatcher(options.watchSteps, target, journal);
    const outputs: StepContext["outputs"] = new Map();
    const onAct = (): void => {
      measure.sampleAtFullRate();
      changed();
    };
    context = {
      home: options.home,
      reportsDir: options.reportsDir,
      journal,
      target,
      runId,
      playbook,
      registry,
      plan,
      seed: plan.seed,
      residueBefore: residue,
      outputs,
      watch,
      nodeLeases,
      live: measure.live,
      shell,
      adapters,
      isBlind: options.isBlind,
      offsite: options.offsite,
      onAct,
      askEveryEndpoint: async (within) => {
        onAct();
        await sleep(measure.roundLeftMs(), within);
      },
      faults: watchRunFaults(journal, target, watch),
      heartbeats: new Map(),
      effects: {
        registry,
        waitMs: () =>
          Math.min(playbook.after.recoverWithinMs, signal.aborted ? HURRIED_WAIT_MS : Infinity),
        hasOtherFaults: (intent) => open.some((other) => other !== intent),
        postponed: [],
      },
      proved: new Set(),
      open,
      observer: withWatcher(referee, watcher, target),
      siteObserver: referee,
      whyKeep: sites && ((intent) => whyKeepCut(sites, journal, intent)),
      settled: [],
      holdEarlier: (steps, within) =>
        holdBetween(
          { playbook, watch, live: measure.live, journal, aborted: false },
          steps,
          within,
        ),
      concludeRecovery: makeConcludeRecovery({ playbook, watch, journal, target }, measure),
      keyFollowers: measure.keyFollowers,
      checkContext: (expectation) => measure.checkContext(expectation, outputs),
    };
    await measure.baseline(signal);
    const baseline = await takeBaseline(context, signal);
    spendApproval(options, runId, journal);
    const endedEarly = await tryMethod(context, baseline, signal);
    stops.end();
    // The undo must ignore `signal`, which may be what ended the method.
    const broken = await undoAll(context);
    lost = broken ? await detectLostTarget(target) : null;
    // A lost target that prevents the undo is an error, not a finding about the cluster.
    if (lost !== null && !endedEarly)
      appendIfPossible(journal, {
        type: "aborted",
        data: { by: "error", ...recordField("reason", lost.why) },
      });
    if (lost?.gone !== true) {
      await measureRecovery(options, context, measure, { endedEarly, broken, baseline }, signal);
      if (!endedEarly) await alarms.answered(signal);
    }
  } catch (error) {
    noteEarlyEnd(journal, error);
    if (context !== null) await undoAll(context);
  }
  if (lost?.gone !== true) await cleanUp(options, runId, context, measuring, journal);
  if (sites !== undefined) await checkWriters(sites, journal);
  // Nothing may void the result once it is judged.
  stop[Symbol.dispose]();
  relays[Symbol.dispose]();
  await listening.finish(userSignal);
  return await seal(journal, announce);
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

function watchRunFaults(journal: Journal, target: Target, { lastView }: Watch): FaultWatch {
  const { sites, kube, machines, disks } = target;
  return sites
    ? watchSiteFaults(journal, sites.targets)
    : watchFaults({ journal, kube, machines, disks, lastView });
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

interface MethodEnd {
  readonly endedEarly: boolean;
  readonly broken: boolean;
  readonly baseline: Baseline | null;
}

/** After the undo: waits for recovery, stops the probes, and checks the steady state and data. */
async function measureRecovery(
  options: RunOptions,
  context: StepContext,
  measure: Measuring,
  { endedEarly, broken, baseline }: MethodEnd,
  signal: AbortSignal,
): Promise<void> {
  const { playbook, watch, journal } = context;
  const settledByMs = journal.nowMs() + playbook.after.recoverWithinMs + playbook.after.soakMs;
  using deadlock = watchDeadlock(context.target.kube, baseline);
  const hopeless = deadlock.signal;
  await settleDown({
    playbook,
    watch,
    live: measure.live,
    journal,
    aborted: endedEarly || broken,
    hopeless,
  });
  if (!endedEarly && !broken && !hopeless.aborted)
    await awaitEnoughRequests(playbook.objectives, journal, settledByMs, signal);
  // Stop before the data checks: etcd serves no writes while a member hashes its data, which takes
  // seconds for gigabytes.
  await measure.stop();
  // An undo that failed in the middle of the method is known only to the journal.
  const isFaultLeft = broken || openIntents(readJournal(journal.file).events).length > 0;
  await checkAfter(options, context, journal, isFaultLeft, hopeless);
  await lastDataCheck(context, measure);
  await context.nodeLeases?.finish(!endedEarly && !broken, signal);
  const isAccepted = listExcusedProbes(playbook).size > 0;
  const leftMs = (): number | null => {
    if (endedEarly || broken) return null;
    return isAccepted || hopeless.aborted || signal.aborted ? 0 : settledByMs - journal.nowMs();
  };
  await reportStillDown(context, { leftMs, isAccepted });
}

/** Judges the run from its journal on disk, and seals it. */
async function seal(journal: Journal, announce: Announcer): Promise<Ended> {
  const { events } = readJournal(journal.file);
  const verdict = judge(events);
  for (const notice of await announce.finish(verdict, events))
    appendIfPossible(journal, {
      type: "note",
      data: { kind: "warning", ...recordField("text", notice) },
    });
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
  return {
    outcome: verdict.outcome,
    leftBroken: verdict.leftBroken,
    reasons: verdict.reasons,
    exitCode: exitCode(verdict),
  };
}

/** Undoes all open faults, latest first. Returns true if one could not be undone. */
async function undoAll(context: StepContext): Promise<boolean> {
  let broken = false;
  for (const intent of context.open) context.nodeLeases?.beforeUndo(intent);
  await unblockUndos(context, context.open.toReversed());
  for (
    let intent: StepIntent | undefined = context.open.at(-1);
    intent !== undefined;
    intent = context.open.at(-1)
  ) {
    const undone = await undoStep(context, context.runId, intent);
    broken ||= !undone.verified;
    context.open.pop();
  }
  if (!broken) endKeyPhase(context);
  const remaining = await repeatPostponedProofs(context, context.runId);
  return broken || remaining.length > 0;
}
