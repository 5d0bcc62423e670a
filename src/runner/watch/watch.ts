// Polls the cluster every two seconds, and five times a second around a fault. Journals the leaders
// and, from the first fault on, when redundancy was lost and restored and when the data was first
// verified.

import { errorText } from "../../core/errors.ts";
import { PROBES_NAMESPACE } from "../../core/kube/permission.ts";
import { hasProbingPod } from "../../core/kube/run-namespace.ts";
import { checkWatchCaches } from "../../core/kube/watch-fresh.ts";
import type { SentinelCheck, SentinelWrite } from "../../core/records/event.ts";
import { joinClauses, recordField } from "../../core/records/recorded.ts";
import type { Target } from "../../core/target/target.ts";
import { type ClusterView, findReplacedNode } from "../../core/target/view.ts";
import type { Journal } from "../../journal/journal.ts";
import { describeRevisionRegression } from "../../measure/fold/words.ts";
import { joinChecks } from "../../probes/compare-sentinel.ts";
import { checkSentinel } from "../../probes/sentinel-check.ts";
import { counted, type Message, say, type Text } from "../../text/say.ts";
import { bestEffort } from "../../util/attempt.ts";
import { deadline, sleep } from "../../util/clock.ts";
import { holdsWithin } from "../../util/holds-within.ts";
import { appendIfPossible } from "../acts.ts";
import { leaderSightings } from "./leaders.ts";
import { machineOutages } from "./machines.ts";
import { watchRedundancy } from "./redundancy.ts";

/**
 * Poll interval around a fault, while something is missing, and for a few seconds after any change.
 */
const POLL_EVERY_MS = 200;
const FAST_POLL_FOR_MS = 5000;
/** Poll interval while idle; the probes report elections and unresponsive endpoints at once. */
const IDLE_POLL_MS = 2000;
/** Pause between data checks until one succeeds. */
const CHECK_EVERY_MS = 1000;
const CHECK_BUDGET_MS = 15_000;
/** Maximum wait at the end for a suspected loss to be confirmed or cleared. */
const LAST_DOUBT_MS = 5_000;
/** Resources compared between watch caches and quorum reads. */
const CACHED = ["pods", "nodes", "configmaps"] as const;
/**
 * Consecutive checks, each of several reads, after which a stale cache is assumed never to recover.
 */
const MAX_STALE_CHECKS = 5;

export interface Watch extends AsyncDisposable {
  /** Call just before a fault, to start observing recovery afresh. */
  readonly fault: () => void;
  /** Call once the fault is injected; from then on, observations show its effect or recovery. */
  readonly injected: () => void;
  /** Injection time of the last fault, ms since the run's start; null before the first. */
  readonly injectedMs: () => number | null;
  /** The newest view and the start time of its poll. */
  readonly lastView: () => { readonly view: ClusterView; readonly atMs: number } | null;
  readonly redundant: () => boolean;
  readonly dataVerified: () => boolean;
  /** The reason the data can never be verified, once that is certain. */
  readonly hopeless: () => Text | null;
  /** Describes what is missing, for the message when waiting times out. */
  readonly missing: () => Text;
}

export interface WatchOptions {
  readonly target: Target;
  readonly journal: Journal;
  readonly runId: string;
  readonly expectedVoters: number;
  /** Processes of the Kubernetes layer that were up before. */
  readonly expectedComponents: readonly string[];
  readonly sentinel: { readonly prefix: string; readonly everyMs: number } | null;
  /** Writes settled so far, or since older data was restored on purpose. */
  readonly writes: () => readonly SentinelWrite[];
  /** Result for the writes before that restore. */
  readonly earlier?: () => SentinelCheck | null;
  /**
   * Emits "changed" when the cluster is acted on or seen to change. Without it, polling is always
   * fast.
   */
  readonly attention?: EventTarget;
  readonly onReplaced?: (node: string) => void;
}

export function watchCluster(options: WatchOptions): Watch {
  const ending = new AbortController();
  const outages = machineOutages(options.journal);
  const leaders = leaderSightings(options.journal);
  let lastView: ReturnType<Watch["lastView"]> = null;
  let armed = false;
  /**
   * Incremented at each fault and its first effect, to discard reads and checks that began before
   * it.
   */
  let generation = 0;
  const redundancy = watchRedundancy(options);
  const hasData =
    options.target.capabilities.has("etcd") &&
    (options.sentinel !== null || options.target.kube !== null);
  let verified = true;
  let hopeless: Text | null = null;
  let missing: Text = say`nothing`;
  let stale = 0;
  let nextCheckMs = 0;
  let checking: Promise<void> | null = null;
  let everyMs = POLL_EVERY_MS;
  let fastPollUntilMs = options.attention === undefined ? Number.POSITIVE_INFINITY : 0;
  let resting = new AbortController();
  const attend = (): void => {
    fastPollUntilMs = Math.max(fastPollUntilMs, options.journal.nowMs() + FAST_POLL_FOR_MS);
    if (everyMs === IDLE_POLL_MS) resting.abort();
  };
  options.attention?.addEventListener("changed", attend);
  const rest = async (): Promise<void> => {
    const settled = !armed || (redundancy.isHealthy() && (verified || hopeless !== null));
    everyMs = settled && options.journal.nowMs() >= fastPollUntilMs ? IDLE_POLL_MS : POLL_EVERY_MS;
    resting = new AbortController();
    await bestEffort(sleep(everyMs, AbortSignal.any([ending.signal, resting.signal])));
  };
  const pollCluster = async (): Promise<void> => {
    const atMs = options.journal.nowMs();
    const begun = generation;
    const view = await options.target.readState(ending.signal);
    lastView = { view, atMs };
    for (const node of options.expectedComponents.flatMap(
      (name) => findReplacedNode(view, name) ?? [],
    ))
      options.onReplaced?.(node);
    outages.see(view, atMs);
    leaders.see(view, atMs, everyMs);
    if (!armed || begun !== generation) return;
    const wasLost = redundancy.wasLost();
    missing = redundancy.see(view, atMs, everyMs) ?? missing;
    if (hasData && !wasLost && redundancy.wasLost()) discardCheck();
    // In the background, since a large check takes seconds and leader changes must still be seen.
    if (
      !verified &&
      hopeless === null &&
      view.leader !== null &&
      atMs >= nextCheckMs &&
      checking === null
    ) {
      checking = check(view)
        .catch((error: unknown) => {
          missing = errorText(error);
        })
        .finally(() => {
          checking = null;
        });
    }
  };

  // Some faults act late: etcd outlives a full disk by seconds. A check from that time says nothing
  // about them.
  const discardCheck = (): void => {
    generation += 1;
    if (!verified) return;
    verified = false;
    const detail = recordField(
      "detail",
      say`the data was checked too early, before the cluster lost redundancy`,
    );
    const data = {
      what: "dataVerified",
      ok: false,
      ...detail,
      atMs: options.journal.nowMs(),
      resolutionMs: 0,
    } as const;
    appendIfPossible(options.journal, { type: "observed", data });
  };

  const check = async (view: ClusterView): Promise<void> => {
    const startedMs = options.journal.nowMs();
    const begun = generation;
    nextCheckMs = startedMs + CHECK_EVERY_MS;
    const result = await checkData(options, view, ending.signal);
    if (begun !== generation) return;
    const problem = dataProblem(result);
    if (problem !== null) {
      missing = problem;
      if (result.wentBackwards || result.mismatched > 0) hopeless = problem;
      return;
    }
    const caches = await checkCaches(options, ending.signal);
    if (begun !== generation) return;
    if (caches !== null && !caches.ok) {
      missing = caches.message ?? caches.observed;
      const isServing =
        caches.unanswered !== true &&
        view.kube?.components.every((each) => each.ready !== false) === true;
      stale = isServing ? stale + 1 : 0;
      if (stale >= MAX_STALE_CHECKS) hopeless = missing;
      return;
    }
    verified = true;
    appendIfPossible(options.journal, { type: "data.checked", data: result });
    // Use the check's end time: the result is known only then, and it may have waited for a leader.
    const endedMs = options.journal.nowMs();
    const seen: Message = say`${counted(result.acked, "acknowledged write")} checked, ${result.lost} lost; all members hold the same data`;
    const detail = recordField(
      "detail",
      caches === null ? seen : joinClauses(seen, caches.message ?? caches.observed),
    );
    const data = {
      what: "dataVerified",
      ok: true,
      ...detail,
      atMs: endedMs,
      resolutionMs: endedMs - startedMs,
    } as const;
    appendIfPossible(options.journal, { type: "observed", data });
  };

  let injectedMs: number | null = null;
  const loop = (async () => {
    while (!ending.signal.aborted) {
      try {
        await pollCluster();
      } catch (error) {
        if (ending.signal.aborted) return;
        missing = errorText(error);
      }
      await rest();
    }
  })();

  return {
    fault: () => {
      armed = false;
      generation += 1;
    },
    injected: () => {
      injectedMs = options.journal.nowMs();
      generation += 1;
      if (options.expectedVoters > 0 || options.target.kube !== null) redundancy.expectLoss();
      verified = !hasData;
      stale = 0;
      nextCheckMs = 0;
      armed = true;
    },
    injectedMs: () => injectedMs,
    lastView: () => lastView,
    redundant: redundancy.redundant,
    dataVerified: () => verified,
    hopeless: () => hopeless,
    missing: () => missing,
    [Symbol.asyncDispose]: async () => {
      // This is the last chance to recheck a loss that the last poll suspected.
      const settled = (): boolean => !armed || !redundancy.doubted();
      await holdsWithin(LAST_DOUBT_MS, settled, ending.signal);
      ending.abort(new Error("the run is over"));
      options.attention?.removeEventListener("changed", attend);
      await loop;
      await checking;
      outages.end();
      leaders.end();
    },
  };
}

/**
 * Compares the API servers' watch caches with quorum reads; null without Kubernetes. Part of
 * verifying data, since controllers rely on the caches.
 */
async function checkCaches(
  { target, runId }: WatchOptions,
  signal: AbortSignal,
): Promise<Awaited<ReturnType<typeof checkWatchCaches>> | null> {
  if (target.kube === null) return null;
  using budget = deadline(say`checking the watch caches`, CHECK_BUDGET_MS, signal);
  // Since 1.31 lists are served from the watch cache too, so read the stored state from etcd where
  // possible.
  const etcd = target.capabilities.has("etcd") ? target.etcd : null;
  // Deleting a namespace takes six seconds. Elsewhere, the role may not write beside the probing pod.
  const isShared =
    target.environment === "disposable" && (await hasProbingPod(target.kube, runId, budget.signal));
  const namespace = isShared ? PROBES_NAMESPACE : undefined;
  // Await here, because the deadline is disposed when this function returns.
  return await checkWatchCaches(
    target.kube,
    { resources: CACHED, canary: true, runId, namespace, etcd },
    budget.signal,
  );
}

/**
 * Checks every sentinel write so far against the cluster, and the members' key spaces against each
 * other.
 */
export async function checkData(
  options: Pick<WatchOptions, "target" | "sentinel" | "writes" | "earlier">,
  view: ClusterView,
  signal: AbortSignal,
): Promise<SentinelCheck> {
  using budget = deadline(say`checking the data`, CHECK_BUDGET_MS, signal);
  const since = await checkSentinel(
    {
      etcd: options.target.etcd,
      members: view.members
        .filter((member) => member.answers && !member.learner)
        .map((member) => member.name),
      prefix: options.sentinel?.prefix ?? "",
      writes: options.sentinel === null ? [] : options.writes(),
      everyMs: options.sentinel?.everyMs ?? 0,
    },
    budget.signal,
  );
  const earlier = options.earlier?.() ?? null;
  return earlier === null ? since : joinChecks(earlier, since);
}

/**
 * The reason the data can't be considered verified, or null. Lost writes are counted but are not a
 * reason.
 */
export function dataProblem(check: SentinelCheck): Text | null {
  if (!check.complete) return check.problem ?? say`the data check did not finish`;
  if (check.wentBackwards) return describeRevisionRegression(check);
  if (check.mismatched > 0)
    return say`${check.mismatched} writes have an unexpected value or revision`;
  return check.hashesAgree ? null : say`the members' key spaces differ`;
}
