// Tracks PodDisruptionBudgets over time, recomputing on every watch event. Pure: timestamps come with the events.

import { z } from "zod";
import { budgetNeed, expectedByStatus, type Need } from "../../core/kube/budgets.ts";
import type { KubeList } from "../../core/kube/client.ts";
import {
  isPodHealthy,
  type KubeObject,
  objectName,
  type Pod,
  type PodDisruptionBudget,
  selectorFits,
  type Workload,
} from "../../core/kube/objects.ts";
import { isProbingPod } from "../../core/records/customers.ts";

/** Observations of one budget, as plain data. */
export const budgetSeen = z.strictObject({
  /** namespace/name */
  budget: z.string(),
  /** Counts at the worst moment, when the budget had its smallest margin or largest shortfall. */
  healthy: z.int(),
  expected: z.int(),
  needed: z.int(),
  /** Number of times the budget was violated. */
  dips: z.int(),
  belowMs: z.number(),
  belowNow: z.boolean(),
  /** Whether the budget was already violated at the first read. */
  belowAtStart: z.boolean(),
  /** Pods that were deleted or terminating during the first violation. */
  gone: z.array(z.string()),
  goneCount: z.int(),
});
export type BudgetSeen = z.output<typeof budgetSeen>;

type Change = "ADDED" | "MODIFIED" | "DELETED";
/** Receives the watch updates for one kind of object. */
export interface Feed<T> {
  readonly sync: (list: KubeList<T>, atMs: number) => void;
  readonly event: (type: Change, object: T, atMs: number) => void;
}

export interface BudgetTracker {
  readonly pods: Feed<Pod>;
  readonly budgets: Feed<PodDisruptionBudget>;
  /** Creates one feed each for ReplicaSets and StatefulSets. Their replicas give the expected count when no pod is left. */
  readonly owners: () => Feed<Workload>;
  /** True once pods and budgets were listed. */
  readonly synced: () => boolean;
  readonly seen: (atMs: number) => readonly BudgetSeen[];
}

/** Maximum number of pod names kept as examples. */
const MAX_NAMES = 20;

interface Seat {
  readonly name: string;
  readonly healthy: boolean;
}

interface Tracked {
  budget: PodDisruptionBudget;
  /** False once the budget is deleted. Its history is kept, but it is no longer evaluated. */
  there: boolean;
  readonly seats: Map<string, Seat>;
  healthy: number;
  /** UIDs of the controllers that have owned its pods. */
  readonly owners: Set<string>;
  /** Pods deleted or terminating since all expected pods were last healthy, by UID. */
  readonly gone: Map<string, string>;
  belowSinceMs: number | null;
  worst: (Need & { readonly healthy: number }) | null;
  dips: number;
  belowMs: number;
  belowAtStart: boolean;
  first: { readonly gone: readonly string[]; readonly count: number } | null;
}

/** Tracks the budgets that `wanted` selects. */
export function trackBudgets(wanted: (budget: PodDisruptionBudget) => boolean): BudgetTracker {
  const tracked = new Map<string, Tracked>();
  const podsByNamespace = new Map<string, Map<string, Pod>>();
  const ownerFeeds: Map<string, number>[] = [];
  let podsSynced = false;
  let budgetsSynced = false;

  const podsIn = (namespace: string): Map<string, Pod> => {
    const pods = podsByNamespace.get(namespace) ?? new Map<string, Pod>();
    podsByNamespace.set(namespace, pods);
    return pods;
  };
  const take = (one: Tracked, uid: string): Seat | undefined => {
    const seat = one.seats.get(uid);
    if (seat?.healthy === true) one.healthy -= 1;
    one.seats.delete(uid);
    return seat;
  };
  const place = (one: Tracked, pod: Pod): void => {
    const uid = uidOf(pod);
    take(one, uid);
    if (isProbingPod(pod) || !selectorFits(one.budget.spec?.selector, pod.metadata.labels)) return;
    const owner = pod.metadata.ownerReferences?.find(({ controller }) => controller === true)?.uid;
    const healthy = isPodHealthy(pod);
    one.seats.set(uid, { name: objectName(pod), healthy });
    if (healthy) one.healthy += 1;
    if (owner !== undefined) one.owners.add(owner);
    if (pod.metadata.deletionTimestamp !== undefined) one.gone.set(uid, objectName(pod));
  };
  const expectedOf = (one: Tracked): number => {
    const told = expectedByStatus(one.budget);
    if (told !== null) return told;
    const replicas = [...one.owners].flatMap((uid) => ownerFeeds.flatMap((feed) => feed.get(uid) ?? []));
    return replicas.length === 0 ? one.seats.size : replicas.reduce((sum, each) => sum + each, 0);
  };
  const judge = (one: Tracked, atMs: number): void => {
    if (!podsSynced || !budgetsSynced || !one.there) return;
    const need = budgetNeed(one.budget, expectedOf(one));
    const { healthy } = one;
    const below = healthy < need.needed;
    const margin = healthy - need.needed;
    const least = one.worst === null ? Number.POSITIVE_INFINITY : one.worst.healthy - one.worst.needed;
    if (one.worst === null && below) one.belowAtStart = true;
    if (margin < least) one.worst = { ...need, healthy };
    if (below && one.belowSinceMs === null) {
      one.belowSinceMs = atMs;
      one.dips += 1;
    }
    if (below && one.dips === 1) one.first = { gone: [...one.gone.values()].slice(0, MAX_NAMES), count: one.gone.size };
    if (!below && one.belowSinceMs !== null) {
      one.belowMs += atMs - one.belowSinceMs;
      one.belowSinceMs = null;
    }
    if (healthy >= need.expected) one.gone.clear();
  };
  const judgeAll = (atMs: number): void => {
    for (const one of tracked.values()) judge(one, atMs);
  };
  const inNamespace = (object: KubeObject): readonly Tracked[] =>
    [...tracked.values()].filter((one) => one.there && one.budget.metadata.namespace === object.metadata.namespace);
  const refill = (one: Tracked): void => {
    one.seats.clear();
    one.healthy = 0;
    for (const pod of podsIn(one.budget.metadata.namespace ?? "").values()) place(one, pod);
  };
  const setBudget = (budget: PodDisruptionBudget): Tracked | null => {
    if (!wanted(budget)) return null;
    const name = objectName(budget);
    const one = tracked.get(name);
    if (one === undefined) {
      const made = newlyTracked(budget);
      tracked.set(name, made);
      refill(made);
      return made;
    }
    const sameSelector = JSON.stringify(one.budget.spec?.selector) === JSON.stringify(budget.spec?.selector);
    const returned = !one.there;
    one.budget = budget;
    one.there = true;
    if (!sameSelector || returned) refill(one);
    return one;
  };

  return {
    pods: {
      sync: ({ items }, atMs) => {
        podsByNamespace.clear();
        for (const pod of items) podsIn(pod.metadata.namespace ?? "").set(uidOf(pod), slim(pod));
        for (const one of tracked.values()) {
          const before = new Map(one.seats);
          refill(one);
          // These pods disappeared while the watch was down.
          for (const [uid, { name }] of before) if (!one.seats.has(uid)) one.gone.set(uid, name);
        }
        podsSynced = true;
        judgeAll(atMs);
      },
      event: (type, pod, atMs) => {
        const uid = uidOf(pod);
        if (type === "DELETED") podsIn(pod.metadata.namespace ?? "").delete(uid);
        else podsIn(pod.metadata.namespace ?? "").set(uid, slim(pod));
        for (const one of inNamespace(pod)) {
          if (type !== "DELETED") place(one, pod);
          else if (take(one, uid) !== undefined) one.gone.set(uid, objectName(pod));
          judge(one, atMs);
        }
      },
    },
    budgets: {
      sync: ({ items }, atMs) => {
        const names = new Set(items.map((budget) => objectName(budget)));
        for (const [name, one] of tracked) if (!names.has(name)) leave(one, atMs);
        for (const budget of items) setBudget(budget);
        budgetsSynced = true;
        judgeAll(atMs);
      },
      event: (type, budget, atMs) => {
        const one = type === "DELETED" ? tracked.get(objectName(budget)) : setBudget(budget);
        if (one === undefined || one === null) return;
        if (type === "DELETED") leave(one, atMs);
        else judge(one, atMs);
      },
    },
    owners: () => {
      const replicas = new Map<string, number>();
      ownerFeeds.push(replicas);
      return {
        sync: ({ items }, atMs) => {
          replicas.clear();
          for (const owner of items) replicas.set(uidOf(owner), owner.spec?.replicas ?? 1);
          judgeAll(atMs);
        },
        event: (type, owner, atMs) => {
          if (type === "DELETED") replicas.delete(uidOf(owner));
          else replicas.set(uidOf(owner), owner.spec?.replicas ?? 1);
          for (const one of tracked.values()) if (one.owners.has(uidOf(owner))) judge(one, atMs);
        },
      };
    },
    synced: () => podsSynced && budgetsSynced,
    seen: (atMs) => [...tracked.entries()].flatMap(([name, one]) => seenOf(name, one, atMs) ?? []),
  };
}

function newlyTracked(budget: PodDisruptionBudget): Tracked {
  return {
    budget,
    there: true,
    seats: new Map(),
    healthy: 0,
    owners: new Set(),
    gone: new Map(),
    belowSinceMs: null,
    worst: null,
    dips: 0,
    belowMs: 0,
    belowAtStart: false,
    first: null,
  };
}

function leave(one: Tracked, atMs: number): void {
  one.there = false;
  if (one.belowSinceMs !== null) one.belowMs += atMs - one.belowSinceMs;
  one.belowSinceMs = null;
}

function seenOf(budget: string, one: Tracked, atMs: number): BudgetSeen | null {
  if (one.worst === null) return null;
  const { healthy, expected, needed } = one.worst;
  return {
    budget,
    healthy,
    expected,
    needed,
    dips: one.dips,
    belowMs: one.belowMs + (one.belowSinceMs === null ? 0 : atMs - one.belowSinceMs),
    belowNow: one.belowSinceMs !== null,
    belowAtStart: one.belowAtStart,
    gone: [...(one.first?.gone ?? [])],
    goneCount: one.first?.count ?? 0,
  };
}

/** Keeps only the fields we need, since there may be tens of thousands of pods. */
function slim({ metadata, status }: Pod): Pod {
  const { name, namespace, uid, labels, ownerReferences, deletionTimestamp } = metadata;
  const ready = status?.conditions?.filter(({ type }) => type === "Ready") ?? [];
  return {
    metadata: {
      name,
      ...(namespace === undefined ? {} : { namespace }),
      ...(uid === undefined ? {} : { uid }),
      ...(labels === undefined ? {} : { labels }),
      ...(ownerReferences === undefined ? {} : { ownerReferences }),
      ...(deletionTimestamp === undefined ? {} : { deletionTimestamp }),
    },
    status: { conditions: ready },
  };
}

function uidOf(object: KubeObject): string {
  return object.metadata.uid ?? objectName(object);
}
