// Pods, and the workloads that own them.

import { z } from "zod";
import { counted, oneOrMany, say } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import { readReleaseChanged } from "../application/release.ts";
import { objectName, type Workload } from "../kube/objects.ts";
import { WORKLOAD_KINDS } from "../kube/workload-status.ts";
import { operation, tag } from "./define.ts";
import { fieldManager } from "./end-checks.ts";
import { hasResidue } from "./undone.ts";

/** A rollout that had not finished when `kube.restart` returned. */
export type UnfinishedRollout = {
  readonly workload: string;
  readonly reason: "unready" | "crashing" | "unschedulable" | "slow" | "unstarted";
  /** The scheduler's words. */
  readonly message: string;
};
export type RestartEvidence = { readonly unfinished: readonly UnfinishedRollout[] };

export function listUnfinished(evidence: Json): readonly UnfinishedRollout[] {
  return (evidence as Partial<RestartEvidence> | null)?.unfinished ?? [];
}

/**
 * Whether a rollout's pods crash or stay unready. Only that is the application's fault, and a small
 * cluster is not.
 */
export function isStuck({ reason }: UnfinishedRollout): boolean {
  return reason === "unready" || reason === "crashing";
}

/** The workloads whose pod template had changed when `kube.awaitRollouts` returned. */
export type RolloutsEvidence = RestartEvidence & { readonly changed: readonly string[] };

export function listChanged(evidence: Json): readonly string[] {
  return (evidence as Partial<RolloutsEvidence> | null)?.changed ?? [];
}

/** What `kube.evictInTurn` did to one workload. It is absent if its turn never came. */
export type EvictionTurn = {
  readonly workload: string;
  readonly evicted: readonly string[];
  /**
   * `refused`: a budget or webhook said no. `unready`: it lacks a replica. `slow`: time ran out.
   * `shrunk`: it is down to one replica.
   */
  readonly status: "done" | "refused" | "unready" | "slow" | "shrunk";
  /** The cluster's words. */
  readonly message: string;
};
export type EvictionEvidence = { readonly turns: readonly EvictionTurn[] };

export function listTurns(evidence: Json): readonly EvictionTurn[] {
  return (evidence as Partial<EvictionEvidence> | null)?.turns ?? [];
}

export function restartedName(workload: {
  namespace: string;
  name: string;
  alias?: string | undefined;
}): string {
  return workload.alias ?? fullName(workload);
}

function fullName({ namespace, name }: { namespace: string; name: string }): string {
  return `${namespace}/${name}`;
}

const FOLLOW_PODS = (["services", "pods", ...WORKLOAD_KINDS] as const).map(
  (on) => ({ verbs: ["list"], on, purpose: say`see whether pods are ready` }) as const,
);

export const workloadOperations = [
  operation("kube.deletePods", {
    role: "fault",
    data: {
      namespace: z.string().min(1),
      pods: z.array(z.strictObject({ name: z.string().min(1), uid: z.string().min(1) })).min(1),
      gracePeriodSeconds: z.number().int().min(0).nullable(),
    },
    permissions: ({ namespace }) => [
      { verbs: ["delete"], on: "pods", namespace, purpose: say`delete pods` },
    ],
    part: "pods",
    disrupts: ({ pods, namespace }) => ({
      type: "crash",
      pods: pods.map(({ name }) => fullName({ namespace, name })),
    }),
    fault: ({ pods, namespace }) =>
      say`${counted(pods.length, "pod")} in ${namespace} ${oneOrMany(pods.length, "was", "were")} deleted`,
  }),
  /** Starts a rollout of each workload, and waits until its old pods are gone. */
  operation("kube.restart", {
    role: "fault",
    data: {
      workloads: z
        .array(
          z.strictObject({
            /** "pods": an operator owns them, so they are deleted one at a time. */
            resource: z.enum([...WORKLOAD_KINDS, "pods"]),
            namespace: z.string().min(1),
            name: z.string().min(1),
            /** Its name in results, if a workload of another kind has the same. */
            alias: z.string().optional(),
            /** A store restarts after the others. A worker's old pods are not waited for. */
            part: z.enum(["store", "worker"]).optional(),
          }),
        )
        .min(1),
      endsAtCrashLoop: z.literal(true).optional(),
      timeoutMs: z.number().positive(),
    },
    permissions: () => [
      ...WORKLOAD_KINDS.map(
        (on) => ({ verbs: ["get", "patch"], on, purpose: say`restart a workload` }) as const,
      ),
      { verbs: ["list"], on: "pods", purpose: say`wait until a workload's old pods are gone` },
      { verbs: ["delete"], on: "pods", purpose: say`restart an operator's pods`, optional: true },
    ],
    part: "pods",
    fault: ({ workloads }) => ({ harm: "restarted", names: workloads.map(fullName) }),
    disrupts: ({ workloads }, evidence) => {
      const unfinished = listUnfinished(evidence);
      const untested = new Set(
        unfinished.filter((each) => !isStuck(each)).map(({ workload }) => workload),
      );
      return {
        type: "restart",
        workloads: workloads
          .filter((each) => each.part !== "worker" || !untested.has(restartedName(each)))
          .map(restartedName),
        stuck: unfinished.filter(isStuck).map(({ workload }) => workload),
        unplaced: unfinished
          .filter(({ reason }) => reason === "unschedulable")
          .map(({ workload }) => workload),
      };
    },
  }),
  /** Evicts one pod at a time, and only while its workload has all of its replicas. */
  operation("kube.evictInTurn", {
    role: "fault",
    data: {
      workloads: z
        .array(
          z.strictObject({
            namespace: z.string().min(1),
            /** Its name in results, such as "shop/web". */
            workload: z.string().min(1),
            pods: z
              .array(z.strictObject({ name: z.string().min(1), uid: z.string().min(1) }))
              .min(1),
          }),
        )
        .min(1),
      podTimeoutMs: z.number().positive(),
      timeoutMs: z.number().positive(),
    },
    permissions: () => [
      ...FOLLOW_PODS,
      { verbs: ["create"], on: "pods/eviction", purpose: say`evict pods` },
    ],
    part: "pods",
    fault: () => say`the evictions began`,
    disrupts: (_op, evidence) => {
      const turns = listTurns(evidence);
      const stuck = turns.filter(({ status }) => status === "refused").map((each) => each.workload);
      const hit = turns.filter(({ evicted }) => evicted.length > 0).map((each) => each.workload);
      return { type: "eviction", workloads: [...new Set([...hit, ...stuck])], stuck };
    },
  }),
  /** Waits until a team's change has altered a pod template, and the new pods are steady. */
  operation("kube.awaitRollouts", {
    role: "wait",
    stays: true,
    data: {
      /** A selection, such as "all,-db". */
      workloads: z.string().min(1),
      /** Absent for all. */
      namespaces: z.array(z.string().min(1)).optional(),
      /** The digest of each pod template before the change, and the UIDs of its pods. */
      before: z.array(
        z.strictObject({ id: z.string(), digest: z.string(), uids: z.array(z.string()) }),
      ),
      changeWithinMs: z.number().positive(),
      timeoutMs: z.number().positive(),
    },
    liveFields: ["before"],
    permissions: () => FOLLOW_PODS,
    disrupts: (_op, evidence) => ({
      type: "restart",
      isTeamChange: true,
      workloads: listChanged(evidence),
      stuck: listUnfinished(evidence)
        .filter(isStuck)
        .map(({ workload }) => workload),
    }),
  }),
  /**
   * Installs the other release, and waits for its rollouts. Only the process that deployed the old
   * release has the sources and values, so no other can repeat it.
   */
  operation("release.change", {
    role: "fault",
    data: {
      to: z.enum(["new", "old"]),
      timeoutMs: z.number().positive(),
      /** Time for which all pods must then stay ready. */
      stayMs: z.number().min(0).optional(),
    },
    // It runs only where Firedrill is the administrator.
    permissions: null,
    stays: true,
    changesRelease: true,
    part: "pods",
    fault: ({ to }) => (to === "new" ? say`the upgrade began` : say`the rollback began`),
    disrupts: ({ to }, evidence) => {
      const type = to === "new" ? "upgrade" : "rollback";
      const changed = readReleaseChanged(evidence);
      if (changed === null) return { type };
      const { added, removed, replaced, stuck } = changed.workloads;
      const workloads = [...new Set([...replaced, ...added, ...removed, ...stuck])];
      return { type, workloads, ...(changed.lacksRoom ? { unplaced: stuck } : { stuck }) };
    },
  }),
  /**
   * Sets the replicas. A `tag` stores the previous count on the object for `recover`; null removes
   * those marks.
   */
  operation("kube.scale", {
    role: "fault",
    anyTime: true,
    data: {
      resource: z.enum(["deployments", "statefulsets"]),
      namespace: z.string().min(1),
      name: z.string().min(1),
      replicas: z.number().int().min(0),
      tag: tag.nullable(),
    },
    permissions: ({ resource = "deployments", namespace, name }) => [
      {
        verbs: ["get", "patch"],
        on: resource,
        namespace,
        name,
        purpose: say`scale a workload down and back up`,
      },
    ],
    part: "pods",
    fault: ({ name, replicas }) => (replicas === 0 ? { harm: "scaledDown", names: [name] } : null),
    undone: {
      place: "api",
      problems: (op, observed) =>
        op.tag === null &&
        hasResidue(observed, "scaled", { op: op.op, namespace: op.namespace, name: op.name })
          ? [say`workload ${`${op.namespace}/${op.name}`} has not been scaled back up`]
          : [],
    },
    ended: {
      inApi: async ({ resource, namespace, name, replicas }, kube, signal) => {
        const found = await kube.get<Workload>(resource, name, { namespace }, signal);
        const now = found?.spec?.replicas ?? replicas;
        return found === null || now === replicas
          ? null
          : say`${fieldManager(found, "spec", "replicas")} scaled ${objectName(found)} to ${now}`;
      },
    },
  }),
] as const;
