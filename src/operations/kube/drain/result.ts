// What a drain did and what stood in its way, as evidence.
import { unhealthyCure } from "../../../core/kube/budget-rules.ts";
import { objectName } from "../../../core/kube/objects.ts";
import { monoMs } from "../../../util/clock.ts";
import { formatDuration } from "../../../util/duration.ts";
import { type Budgets, whyNot } from "./budgets.ts";
import type { Lanes } from "./lanes.ts";
import type { NodePlan } from "./plan.ts";
import type { Leaver, NodePods } from "./pods.ts";

/** A node in a drain. */
export interface NodeDrained extends NodePlan {
  readonly leavers: readonly Leaver[];
  readonly pods: NodePods;
}

/** Plain JSON: it is journaled. Times in ms since the drain began. */
export type DrainResult = {
  /** Every pod that was to go is gone, or the node itself is. */
  readonly complete: boolean;
  readonly node: string;
  readonly nodeGone: boolean;
  /** Pods that are gone. */
  readonly evicted: number;
  readonly skipped: readonly { readonly pod: string; readonly why: string }[];
  /** Times a budget answered "not now". */
  readonly refusedOnce: number;
  readonly tookMs: number;
  /** At most 200 of them; `podCount` says how many there were. */
  readonly pods: readonly {
    readonly pod: string;
    readonly uid: string;
    readonly acceptedMs: number | null;
    readonly goneMs: number | null;
  }[];
  readonly podCount: number;
  readonly budgets: readonly { readonly pdb: string; readonly minHealthySeen: number | null; readonly desiredHealthy: number | null }[];
  readonly blocked: readonly { readonly pod: string; readonly why: string }[];
  /** Pods that came to the node while it was drained; they are not evicted, as kubectl does not. */
  readonly arrived: readonly string[];
};

/** What takes so long hangs. */
const UNANSWERED_MS = 3000;
/** Most pods that are told one by one. */
const TOLD = 200;

export function resultOf(
  { node, exists, leavers, pods, skipped }: NodeDrained,
  seen: { readonly budgets: Budgets; readonly lanes: Lanes; readonly startedMs: number; readonly endedMs: number },
): DrainResult {
  const { budgets, lanes, startedMs, endedMs } = seen;
  const since = (atMs: number | null): number | null => (atMs === null ? null : Math.max(0, Math.round(atMs - startedMs)));
  const left = leavers.filter(({ goneMs }) => goneMs === null);
  const nodeGone = !exists || pods.nodeGone();
  const names = new Set(leavers.flatMap(({ pod }) => budgets.guarding(pod).map(objectName)));
  return {
    complete: nodeGone || left.length === 0,
    node,
    nodeGone,
    evicted: leavers.length - left.length,
    skipped: skipped.slice(0, TOLD).map(({ pod, why }) => ({ pod, why })),
    refusedOnce: leavers.reduce((sum, { refused }) => sum + refused, 0),
    tookMs: Math.round(endedMs - startedMs),
    pods: leavers
      .slice(0, TOLD)
      .map(({ name, uid, acceptedMs, goneMs }) => ({ pod: name, uid, acceptedMs: since(acceptedMs), goneMs: since(goneMs) })),
    podCount: leavers.length,
    budgets: [...names].map((pdb) => ({
      pdb,
      minHealthySeen: budgets.minHealthy(pdb),
      desiredHealthy: budgets.get(pdb)?.status?.desiredHealthy ?? null,
    })),
    blocked: nodeGone ? [] : left.slice(0, TOLD).map((one) => ({ pod: one.name, why: whyLeft(one, pods, budgets, lanes) })),
    arrived: pods.arrived().slice(0, TOLD).map(objectName),
  };
}

/** What keeps a pod: what holds it once it is being deleted, else what did not let it go. */
function whyLeft(one: Leaver, pods: NodePods, budgets: Budgets, lanes: Lanes): string {
  if (one.acceptedMs !== null) return whyNotGone(one, pods);
  const guarding = budgets.guarding(one.pod);
  if (one.hopeless && guarding.length > 1) {
    return `${guarding.length} PodDisruptionBudgets guard it (${guarding.map(objectName).join(", ")}), and the API evicts no pod that has more than one`;
  }
  if (one.hopeless) return one.says ?? "the API refuses";
  const silence = lanes.silence();
  if (silence !== null) return `the API does not answer: ${silence}`;
  if (one.last === "denied") return `${one.says ?? "a webhook"} (asked ${one.denied === 1 ? "once" : `${one.denied} times`})`;
  if (one.askedMs !== null && monoMs() - one.askedMs >= UNANSWERED_MS) {
    return `its eviction was not answered for ${formatDuration(monoMs() - one.askedMs)}: see whether an admission webhook for pods/eviction answers`;
  }
  // A call that failed otherwise says more than a budget that would let it go.
  const [budget] = guarding;
  if (budget === undefined || guarding.length > 1 || one.last === "again" || one.last === "busy")
    return one.says ?? "its turn had not come";
  const cure = unhealthyCure(one.pod, budget);
  return cure === "" ? whyNot(budget) : `${whyNot(budget)}; ${cure}`;
}

function whyNotGone({ pod }: Leaver, pods: NodePods): string {
  const { finalizers = [], deletionGracePeriodSeconds } = pod.metadata;
  const lost = pods.lost();
  const unseen = lost === null ? "" : `; the watch of the node's pods is lost: ${lost}`;
  if (finalizers.length > 0) return `is being deleted, and held by the finalizers ${finalizers.join(", ")}${unseen}`;
  const grace = deletionGracePeriodSeconds === undefined ? "" : ` (its grace period is ${deletionGracePeriodSeconds} s)`;
  return `is being deleted, and its kubelet has not ended it yet${grace}${unseen}`;
}
