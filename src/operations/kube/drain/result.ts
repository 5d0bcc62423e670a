// The evidence of a drain: what it did and what blocked it.
import { unhealthyAdvice } from "../../../core/kube/eviction/budget-rules.ts";
import { objectName } from "../../../core/kube/objects.ts";
import { monoMs } from "../../../util/clock.ts";
import { formatDuration } from "../../../util/duration.ts";
import { type Budgets, explainBudgetBlock } from "./budgets.ts";
import type { Lanes } from "./lanes.ts";
import type { NodePlan } from "./plan.ts";
import type { NodePods, PodEviction } from "./pods.ts";

/** A node in a drain. */
export interface NodeDrained extends NodePlan {
  readonly leavers: readonly PodEviction[];
  readonly pods: NodePods;
}

/** Plain JSON, for the journal. Times are ms since the drain began. */
export type DrainResult = {
  /** All pods to evict are gone, or the node itself is. */
  readonly complete: boolean;
  readonly node: string;
  readonly nodeGone: boolean;
  /** Pods that are gone. */
  readonly evicted: number;
  readonly skipped: readonly { readonly pod: string; readonly why: string }[];
  /** Number of refusals by a budget. */
  readonly refusedOnce: number;
  readonly tookMs: number;
  /** At most 200. `podCount` has the total. */
  readonly pods: readonly {
    readonly pod: string;
    readonly uid: string;
    readonly acceptedMs: number | null;
    readonly goneMs: number | null;
  }[];
  readonly podCount: number;
  readonly budgets: readonly {
    readonly pdb: string;
    readonly minHealthySeen: number | null;
    readonly desiredHealthy: number | null;
  }[];
  readonly blocked: readonly BlockedPod[];
  /** Pods that arrived during the drain. As with kubectl, they are not evicted. */
  readonly arrived: readonly string[];
};

type BlockedPod = {
  readonly pod: string;
  readonly why: string;
  /** Absent if the API refused or did not answer. */
  readonly by?: "budget" | "deletion";
};

/** A call that takes this long counts as hung. */
const UNANSWERED_MS = 3000;
/** Maximum number of pods listed individually. */
const MAX_LISTED = 200;

interface Seen {
  readonly budgets: Budgets;
  readonly lanes: Lanes;
  /** Why a pod's budget lacks healthy pods, by that pod's uid. */
  readonly shortages: ReadonlyMap<string, string>;
  readonly startedMs: number;
  readonly endedMs: number;
}

export function buildDrainResult(
  { node, exists, leavers, pods, skipped }: NodeDrained,
  seen: Seen,
): DrainResult {
  const { budgets, startedMs, endedMs } = seen;
  const since = (atMs: number | null): number | null =>
    atMs === null ? null : Math.max(0, Math.round(atMs - startedMs));
  const left = leavers.filter(({ goneMs }) => goneMs === null);
  const nodeGone = !exists || pods.nodeGone();
  const names = new Set(leavers.flatMap(({ pod }) => budgets.guarding(pod).map(objectName)));
  return {
    complete: nodeGone || left.length === 0,
    node,
    nodeGone,
    evicted: leavers.length - left.length,
    skipped: skipped.slice(0, MAX_LISTED).map(({ pod, why }) => ({ pod, why })),
    refusedOnce: leavers.reduce((sum, { refused }) => sum + refused, 0),
    tookMs: Math.round(endedMs - startedMs),
    pods: leavers.slice(0, MAX_LISTED).map(({ name, uid, acceptedMs, goneMs }) => ({
      pod: name,
      uid,
      acceptedMs: since(acceptedMs),
      goneMs: since(goneMs),
    })),
    podCount: leavers.length,
    budgets: [...names].map((pdb) => ({
      pdb,
      minHealthySeen: budgets.minHealthy(pdb),
      desiredHealthy: budgets.get(pdb)?.status?.desiredHealthy ?? null,
    })),
    blocked: nodeGone
      ? []
      : left
          .slice(0, MAX_LISTED)
          .map((one) => ({ pod: one.name, ...explainBlocked(one, pods, seen) })),
    arrived: pods.arrived().slice(0, MAX_LISTED).map(objectName),
  };
}

/** Explains why a pod remains: what delays its deletion, or else what blocked its eviction. */
function explainBlocked(
  one: PodEviction,
  pods: NodePods,
  { budgets, lanes, shortages }: Seen,
): Omit<BlockedPod, "pod"> {
  if (one.acceptedMs !== null) return { by: "deletion", why: explainTerminating(one, pods) };
  const guarding = budgets.guarding(one.pod);
  if (one.hopeless && guarding.length > 1) {
    const names = guarding.map(objectName).join(", ");
    return {
      by: "budget",
      why: `${guarding.length} PodDisruptionBudgets guard it (${names}), and the API can't evict a pod that has more than one`,
    };
  }
  if (one.hopeless) return { why: one.says ?? "the API refuses" };
  const silence = lanes.silence();
  if (silence !== null) return { why: `the API does not answer: ${silence}` };
  if (one.last === "denied")
    return {
      why: `${one.says ?? "a webhook"} (asked ${one.denied === 1 ? "once" : `${one.denied} times`})`,
    };
  if (one.askedMs !== null && monoMs() - one.askedMs >= UNANSWERED_MS) {
    const waited = formatDuration(monoMs() - one.askedMs);
    return {
      why: `its eviction was not answered for ${waited}: check whether an admission webhook for pods/eviction is hanging`,
    };
  }
  // Another kind of failure explains more than a budget that would allow the eviction.
  const [budget] = guarding;
  if (budget === undefined || guarding.length > 1 || one.last === "again" || one.last === "busy")
    return { why: one.says ?? "its turn had not come" };
  const clauses = [
    explainBudgetBlock(budget),
    shortages.get(one.uid),
    unhealthyAdvice(one.pod, budget),
  ];
  return { by: "budget", why: clauses.filter(Boolean).join("; ") };
}

function explainTerminating({ pod }: PodEviction, pods: NodePods): string {
  const { finalizers = [], deletionGracePeriodSeconds } = pod.metadata;
  const lost = pods.lost();
  const unseen = lost === null ? "" : `; the watch of the node's pods is lost: ${lost}`;
  if (finalizers.length > 0)
    return `it is being deleted, and held by the finalizers ${finalizers.join(", ")}${unseen}`;
  const grace =
    deletionGracePeriodSeconds === undefined
      ? ""
      : ` (its grace period is ${deletionGracePeriodSeconds} s)`;
  return `it is being deleted, and its kubelet has not stopped it yet${grace}${unseen}`;
}
