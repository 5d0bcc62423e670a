// Runs the probes and the sentinel (a client that writes numbered keys, to count lost writes) for a
// whole run. They start before the first fault, are journaled as they report, and stop after the
// soak, the time of watching that follows the recovery.

import type { CheckContext } from "../../core/assertion.ts";
import { errorSummary } from "../../core/errors.ts";
import { isComponentUp } from "../../core/kube/client.ts";
import type { StateBefore } from "../../core/kube/state-before.ts";
import { deleteRunKeys } from "../../core/operations/builders.ts";
import type { Expectation, Playbook, Registry } from "../../core/playbook.ts";
import { lifelineType, type ProbeSpec, WRITE } from "../../core/probe.ts";
import type { SentinelCheck, SentinelWrite } from "../../core/records/event.ts";
import { recordField } from "../../core/records/recorded.ts";
import { splitBySite } from "../../core/sites/sites.ts";
import { onlyRestoresCopies } from "../../core/target/playbook-needs.ts";
import type { Target } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import type { Journal } from "../../journal/journal.ts";
import { type ProbeRun, startProbes } from "../../probes/client.ts";
import type { ProbeSetup } from "../../probes/protocol.ts";
import { say } from "../../text/say.ts";
import { bestEffort } from "../../util/attempt.ts";
import { deadline, sleep } from "../../util/clock.ts";
import type { Json } from "../../util/json.ts";
import { type ResourceStack, resourceStack } from "../../util/resource-stack.ts";
import { appendIfPossible } from "../acts.ts";
import type { Adapters } from "../adapters.ts";
import { type Live, liveProbes } from "../live.ts";
import { GENTLE_POLL_MS } from "../plan/pace.ts";
import { readCluster } from "../recheck.ts";
import { withGrace } from "../run/with-grace.ts";
import { type CheckContexts, openCheckContexts } from "./check-contexts.ts";
import type { KeyFollower } from "./follow-keys.ts";
import { logProbes } from "./log-probes.ts";
import { recordPressure } from "./pressure.ts";
import { createRound } from "./round.ts";
import { requireWorkingProbes } from "./working-probes.ts";

/** The wait for requests in flight after a stop. */
export const LAST_SAMPLES_MS = 3000;
const BATCH_EVERY_MS = 250;
/**
 * The wait for unanswered writes without a fence. etcd gives up on a write after 5 s + 2 × election
 * timeout (server/config ReqTimeout).
 */
const LANDING_MS = 8000;
const REDUNDANCY_EVERY_MS = 200;

export interface MeasuringOptions {
  readonly adapters?: Adapters | undefined;
  readonly playbook: Playbook;
  readonly registry: Registry;
  readonly target: Target;
  readonly journal: Journal;
  readonly runId: string;
  readonly shell?: ProbeSetup["shell"];
  /** The members that a change means to remove. Redundancy is judged without them. */
  readonly leaving?: readonly string[];
  readonly before?: StateBefore | undefined;
  /** Replaces the way that the probes start. */
  readonly wrapProbes?: ((start: typeof startProbes, live: Live) => typeof startProbes) | undefined;
  /** Called once with the live view, for stop conditions to read. */
  readonly onLive: (live: Live) => void;
  /** Called when samples show a change in the cluster. */
  readonly onChange: () => void;
}

export interface Measuring extends AsyncDisposable {
  readonly live: Live;
  readonly expectedVoters: number;
  readonly sentinel: { readonly prefix: string; readonly everyMs: number } | null;
  /** Processes of the Kubernetes layer that were up when the run began. */
  readonly expectedComponents: readonly string[];
  /** Context for an assertion: the state before the first fault, and what was tracked since. */
  readonly checkContext: (
    expectation: Expectation,
    outputs: ReadonlyMap<string, Json>,
  ) => Omit<CheckContext, "signal">;
  readonly keyFollowers: readonly KeyFollower[];
  /** Samples at full rate for a few seconds, when a fault is injected or undone. */
  readonly sampleAtFullRate: () => void;
  /** Time that every idle endpoint still needs, after `sampleAtFullRate`, to respond. */
  readonly roundLeftMs: () => number;
  /** Sentinel writes whose outcome is known, since the last `turnBack`. */
  readonly writes: () => readonly SentinelWrite[];
  /** Result for the writes before the last `turnBack`; null if there was none. */
  readonly earlier: () => SentinelCheck | null;
  /**
   * Restarts the write count after older data was restored on purpose, keeping the result for
   * earlier writes.
   */
  readonly turnBack: (found: SentinelCheck) => void;
  /**
   * Waits until probes have run for the playbook's baseline; refuses the run when one of them
   * doesn't work.
   */
  readonly baseline: (signal: AbortSignal) => Promise<void>;
  readonly waitUntilNothingCanLand: (signal: AbortSignal) => Promise<void>;
  /**
   * Stops the probes and the sentinel, once, and waits for in-flight samples. Assertions keep
   * tracking until the end. `signal` ends the wait.
   */
  readonly stop: (signal?: AbortSignal) => Promise<void>;
}

export async function startMeasuring(
  options: MeasuringOptions,
  signal: AbortSignal,
): Promise<Measuring> {
  const { playbook, target, journal, runId, leaving = [] } = options;
  const view = await readCluster(target, signal);
  const expectedVoters = view.members.filter(
    (member) => !member.learner && member.id !== null && !leaving.includes(member.name),
  ).length;
  await using opening = resourceStack();
  const checks = await openChecks(options, view, opening, signal);
  const live = liveProbes();
  const { events, writes, failures, lost, isFenced } = logProbes(journal, live, options.onChange);
  let turned: { readonly found: SentinelCheck; readonly atMs: number } | null = null;
  const start = options.adapters?.startProbes ?? startProbes;
  const run = await (options.wrapProbes?.(start, live) ?? start)(
    describeSetup(options, expectedVoters),
    events,
    signal,
  ).catch(async (error: unknown) => {
    // An abort during the warm-up leaves keys, and a run that never measured has no cleanup.
    // `status` shows what this can't remove.
    if (signal.aborted && target.capabilities.has("etcd")) {
      using budget = deadline(say`cleaning up`, 10_000);
      await bestEffort(target.perform(deleteRunKeys(runId), budget.signal));
    }
    throw error;
  });
  const sentinel =
    run.sentinelPrefix === null || playbook.sentinel === null
      ? null
      : { prefix: run.sentinelPrefix, everyMs: playbook.sentinel.everyMs };
  live.start(run.rows, journal.nowMs());
  noteProbesStarted(options, run, sentinel);
  const pressure = recordPressure(target, journal, options.adapters?.readCpuWaitMs);
  const startedMs = journal.nowMs();
  const round = createRound(run, journal.nowMs);
  let stopping: Promise<void> | null = null;
  const stop = (giveUp?: AbortSignal): Promise<void> => {
    stopping ??= stopProbes(run, pressure, journal, giveUp);
    return stopping;
  };
  const endChecks = opening.keep();
  return {
    live,
    expectedVoters,
    sentinel,
    expectedComponents: (view.kube?.components ?? []).filter(isComponentUp).map(({ name }) => name),
    keyFollowers: [...checks.values()].flatMap(({ keys }) => keys ?? []),
    checkContext: (expectation, outputs) => {
      const own = checks.get(expectation.site);
      if (own === undefined) throw new Error(`no site "${expectation.site}"`);
      return own.get(expectation, outputs);
    },
    sampleAtFullRate: run.sampleAtFullRate,
    roundLeftMs: round.leftMs,
    writes: () => {
      const sinceMs = turned?.atMs;
      return sinceMs === undefined ? writes : writes.filter((write) => write[3] >= sinceMs);
    },
    earlier: () => turned?.found ?? null,
    turnBack: (found) => {
      turned = { found, atMs: journal.nowMs() };
    },
    baseline: async (baselineSignal) => {
      await round.awaitBaseline(startedMs + playbook.baselineMs, baselineSignal);
      await requireWorkingProbes({ playbook, journal, live, failures, lost }, baselineSignal);
      options.onLive(live);
    },
    waitUntilNothingCanLand: async (landSignal) => {
      const last = writes.findLast((write) => write[1] === WRITE.indeterminate);
      if (last !== undefined && !isFenced())
        await sleep(last[3] + LANDING_MS - journal.nowMs(), landSignal);
    },
    stop,
    [Symbol.asyncDispose]: async () => {
      await withGrace(signal, LAST_SAMPLES_MS, stop);
      await endChecks();
    },
  };
}

/** By site. */
async function openChecks(
  { playbook, registry, target, runId, before }: MeasuringOptions,
  view: ClusterView,
  opening: ResourceStack,
  signal: AbortSignal,
): Promise<ReadonlyMap<string | undefined, CheckContexts>> {
  const checks = new Map<string | undefined, CheckContexts>();
  for (const part of splitBySite(playbook, target)) {
    const seen = part.site === undefined ? view : await readCluster(part.target, signal);
    checks.set(
      part.site,
      opening.use(await openCheckContexts({ ...part, registry, runId, before }, seen, signal)),
    );
  }
  return checks;
}

function describeSetup(options: MeasuringOptions, expectedVoters: number): ProbeSetup {
  const { playbook, registry, target, journal, runId, leaving = [] } = options;
  const isCopyOnly = onlyRestoresCopies(playbook, registry);
  return {
    connection: target.connection(),
    expectedVoters,
    ...(leaving.length > 0 && { leaving }),
    alreadyDown: options.before?.alreadyDown,
    probes: [...(isCopyOnly ? [] : withRedundancy(playbook.probes, target)), ...playbook.lifelines],
    sentinel: target.capabilities.has("etcd") && !isCopyOnly ? playbook.sentinel : null,
    runId,
    monoAnchorMs: journal.anchorMs,
    batchEveryMs: BATCH_EVERY_MS,
    shell: options.shell,
  };
}

function noteProbesStarted(
  { playbook, journal }: MeasuringOptions,
  run: ProbeRun,
  sentinel: Measuring["sentinel"],
): void {
  const lifelines = new Set(playbook.lifelines.map(({ id }) => id));
  journal.append({
    type: "probes.started",
    data: {
      baselineMs: playbook.baselineMs,
      rows: run.rows.map((row) =>
        lifelines.has(row.probe) ? { ...row, type: lifelineType(row.type) } : row,
      ),
      sentinel:
        sentinel === null || playbook.sentinel === null
          ? null
          : { ...sentinel, deadlineMs: playbook.sentinel.deadlineMs },
    },
  });
}

async function stopProbes(
  run: ProbeRun,
  pressure: ReturnType<typeof recordPressure>,
  journal: Journal,
  giveUp: AbortSignal | undefined,
): Promise<void> {
  const lastAnswerMs = Math.max(0, ...run.rows.map(({ deadlineMs }) => deadlineMs));
  using budget = deadline(say`stopping the probes`, 60_000 + lastAnswerMs, giveUp);
  const atMs = journal.nowMs();
  await run.stop(budget.signal).catch((error: unknown) =>
    appendIfPossible(journal, {
      type: "note",
      data: {
        kind: "warning",
        ...recordField("text", say`stopping the probes: ${errorSummary(error)}`),
      },
    }),
  );
  pressure?.[Symbol.dispose]();
  appendIfPossible(journal, { type: "probes.stopped", data: { atMs } });
}

/** Redundancy is one of the four recoveries, so it is always measured where it can be. */
function withRedundancy(probes: readonly ProbeSpec[], target: Target): readonly ProbeSpec[] {
  const missing = [
    ["etcd", "redundancy", "etcd-redundancy"] as const,
    ["kube", "kube-redundancy", "kube-redundancy"] as const,
  ].filter(
    ([capability, , type]) =>
      target.capabilities.has(capability) && !probes.some((probe) => probe.type === type),
  );
  const everyMs = target.environment === "disposable" ? REDUNDANCY_EVERY_MS : GENTLE_POLL_MS;
  return [
    ...probes,
    ...missing.map(([, id, type]) => ({ id, type, everyMs, deadlineMs: 1000, params: {} })),
  ];
}
