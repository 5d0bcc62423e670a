// Drains nodes with the rules and refusals of kubectl drain, but driven by watches instead of
// sleeps.

import type { KubeClient } from "../../../core/kube/client.ts";
import type { DrainConsent, StayingPod } from "../../../core/kube/eviction/drain-filter.ts";
import { bestEffort } from "../../../util/attempt.ts";
import { monoMs, sleep } from "../../../util/clock.ts";
import { combineDisposables } from "../../../util/combine-disposables.ts";
import { followBudgets } from "./budgets.ts";
import { explainShortBudgets } from "./explain-shortage.ts";
import { LANE_TUNING, type Lanes, type LaneTuning, openLanes } from "./lanes.ts";
import { planDrain } from "./plan.ts";
import { followNode, type PodEviction, podEviction } from "./pods.ts";
import { type EvictionOutcome, requestEviction } from "./request-eviction.ts";
import { buildDrainResult, type DrainResult, type NodeDrained } from "./result.ts";
import { watchReplacements } from "./watch-replacements.ts";

export type { DrainResult } from "./result.ts";

export interface DrainOptions extends DrainConsent {
  readonly staying?: readonly StayingPod[] | undefined;
  readonly endsAtCrashLoop?: true;
  /** Use plain deletes, which bypass budgets. */
  readonly disableEviction: boolean;
  /** Null uses each pod's own. */
  readonly gracePeriodSeconds: number | null;
  readonly timeoutMs: number;
}

/** Drains one node. Does not cordon it. See `drainNodes`. */
export async function drainNode(
  kube: KubeClient,
  options: DrainOptions & { readonly node: string },
  signal: AbortSignal,
): Promise<DrainResult> {
  const [result] = await drainNodes(kube, [options.node], options, signal);
  if (result === undefined) throw new Error("a drain without a result");
  return result;
}

/**
 * Evicts the pods on these nodes concurrently, within their budgets, and waits until they are gone.
 * At `timeoutMs` it returns, listing the remaining pods. Throws DRAIN_REFUSED before evicting
 * anything, KUBE_FORBIDDEN or KUBE_UNAUTHORIZED if the API refuses us, an error if the API never
 * responded, or the signal's reason.
 */
export async function drainNodes(
  kube: KubeClient,
  names: readonly string[],
  options: DrainOptions,
  signal: AbortSignal,
  tuning: LaneTuning = LANE_TUNING,
): Promise<readonly DrainResult[]> {
  const startedMs = monoMs();
  const plan = await planDrain(kube, names, options, signal);
  const namespaces = [
    ...new Set(
      plan.nodes.flatMap(({ evict }) => evict.map(({ metadata }) => metadata.namespace ?? "")),
    ),
  ];
  const bell = openBell();
  let onBudgetChange: (budget: string | null) => void = () => undefined;
  // Plain deletes bypass budgets.
  using budgets = followBudgets(
    kube,
    namespaces,
    options.disableEviction ? null : plan.budgets,
    (budget) => {
      onBudgetChange(budget);
      bell.ring();
    },
  );
  const drains = plan.nodes.map((node): NodeDrained => {
    const leavers = node.evict.map((pod) =>
      podEviction(node.node, pod, options.gracePeriodSeconds),
    );
    const skipped = new Set(node.skipped.map(({ uid }) => uid));
    return { ...node, leavers, pods: followNode(kube, node, leavers, skipped, bell.ring) };
  });
  using _pods = combineDisposables(drains.map(({ pods }) => pods));
  const nodeGone = new Map(drains.map(({ node, pods }) => [node, pods.nodeGone]));
  const isOver = (one: PodEviction): boolean =>
    one.goneMs !== null || one.hopeless || nodeGone.get(one.node)?.() === true;
  const all = drains.flatMap(({ leavers }) => leavers);
  const lanes = openLanes(
    all,
    budgets,
    (one) => isOver(one) || (one.acceptedMs !== null && !one.shorten),
    tuning,
  );
  onBudgetChange = lanes.changed;
  using _replacements = options.endsAtCrashLoop && watchReplacements(kube, all, bell.ring);
  await evictAll(
    { kube, all, lanes, isOver, bell, endsMs: startedMs + options.timeoutMs, options },
    signal,
  );
  const endedMs = monoMs();
  // An API that doesn't answer would only delay the result.
  const heldUp =
    lanes.silence() === null ? all.filter(({ acceptedMs }) => acceptedMs === null) : [];
  const shortages = await explainShortBudgets(
    kube,
    heldUp.filter((one) => !isOver(one)),
    budgets,
    signal,
  );
  return drains.map((drain) =>
    buildDrainResult(drain, { budgets, lanes, shortages, startedMs, endedMs }),
  );
}

interface Work {
  readonly kube: KubeClient;
  readonly all: readonly PodEviction[];
  readonly lanes: Lanes;
  readonly isOver: (one: PodEviction) => boolean;
  readonly bell: Bell;
  readonly endsMs: number;
  readonly options: DrainOptions;
}

/** Runs until every pod is finished or the timeout is reached. */
async function evictAll(
  { kube, all, lanes, isOver, bell, endsMs, options }: Work,
  signal: AbortSignal,
): Promise<void> {
  const calls = new AbortController();
  const inFlight = new Set<Promise<void>>();
  let broken = null as Error | null;
  const abort = (): void => {
    calls.abort(signal.reason);
    bell.ring();
  };
  signal.addEventListener("abort", abort);
  const ask = async (one: PodEviction): Promise<void> => {
    const [namespace = "", name = ""] = one.name.split("/");
    one.askedMs = monoMs();
    try {
      const answer = await requestEviction(
        kube,
        { namespace, name, uid: one.uid },
        options,
        calls.signal,
      );
      one.askedMs = null;
      recordOutcome(one, answer);
      lanes.answered(one, answer);
    } catch (error) {
      // Ignore errors from calls aborted by the end of the drain.
      if (!calls.signal.aborted)
        broken ??= error instanceof Error ? error : new Error(String(error));
    }
    bell.ring();
  };
  try {
    for (;;) {
      const leftMs = endsMs - monoMs();
      if (broken !== null || signal.aborted || leftMs <= 0 || all.every(isOver)) break;
      const { go, againMs } = lanes.next();
      for (const one of go) {
        const call = ask(one).finally(() => inFlight.delete(call));
        inFlight.add(call);
      }
      await bell.wait(Math.min(leftMs, againMs, 60_000));
    }
  } finally {
    signal.removeEventListener("abort", abort);
    calls.abort(new Error("the drain is over"));
    await Promise.all(inFlight);
  }
  signal.throwIfAborted();
  if (broken !== null) throw broken;
}

function recordOutcome(one: PodEviction, answer: EvictionOutcome): void {
  switch (answer.kind) {
    case "accepted":
      one.acceptedMs ??= monoMs();
      one.shorten = false;
      break;
    case "gone":
      one.goneMs ??= monoMs();
      break;
    case "never":
      one.hopeless = true;
      one.says = answer.says;
      break;
    case "budget":
      one.refused += 1;
      one.says = answer.says;
      break;
    case "denied":
      one.denied += 1;
      one.says = answer.says;
      break;
    case "again":
    case "busy":
    case "silence":
      one.says = answer.says;
      break;
  }
  if (answer.kind !== "accepted" && answer.kind !== "gone") one.last = answer.kind;
}

interface Bell {
  readonly ring: () => void;
  /** Waits for a ring or the timeout. Returns immediately if it has rung since the last wait. */
  readonly wait: (ms: number) => Promise<void>;
}

function openBell(): Bell {
  let rung = new AbortController();
  return {
    ring: () => rung.abort(),
    wait: async (ms) => {
      // Ringing aborts the sleep.
      await bestEffort(sleep(ms, rung.signal));
      rung = new AbortController();
    },
  };
}
