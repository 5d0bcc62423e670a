// Runs a round, one pass of drills over a fleet, in waves: groups of clusters that take turns. Each
// wave is one Indexed Job, with one index per cluster.
import { getObjects, getPath, getString } from "../../core/kube/api-signs.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { findJobEnd } from "../../core/kube/job-status.ts";
import type { KubeObject, OwnerReference, Pod } from "../../core/kube/objects.ts";
import { kubeErrorStatus } from "../../core/kube/status.ts";
import { say, type Text } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { parseJson } from "../../util/json.ts";
import { pollAtLeastOnce } from "../../util/poll.ts";
import type { FleetCluster } from "./clusters.ts";
import { CALL, retryDuringOutage } from "./management.ts";

export const CLUSTERS_ANNOTATION = "firedrill.dev/clusters";
export const ROUND_ANNOTATION = "firedrill.dev/round";
const INDEX_ANNOTATION = "batch.kubernetes.io/job-completion-index";
/** A Job's annotations are limited to 256 KiB. */
const MAX_IN_JOB = 1000;
const POLL_EVERY_MS = 3_000;

/**
 * Assigns each cluster to the first wave that names it; the rest come last. A named wave may be
 * empty.
 */
export function assignWaves(
  clusters: readonly FleetCluster[],
  waves: readonly (readonly string[])[],
): readonly (readonly FleetCluster[])[] {
  const patterns = waves.map(
    (names) => new RegExp(`^(${names.map((name) => name.replace(/\*+/g, ".*")).join("|")})$`),
  );
  const groups = Map.groupBy(clusters, ({ name }) =>
    patterns.findIndex((pattern) => pattern.test(name)),
  );
  const rest = Map.groupBy(groups.get(-1) ?? [], (_cluster, index) =>
    Math.floor(index / MAX_IN_JOB),
  );
  return [...waves.map((_names, index) => groups.get(index) ?? []), ...rest.values()];
}

export interface Wave {
  readonly number: number;
  readonly clusters: readonly FleetCluster[];
  /** The Job that started the round. Deleting it ends the round. */
  readonly owner: OwnerReference;
  readonly namespace: string;
  readonly leftSeconds: number;
}

export function roundName({ name, uid }: OwnerReference): string {
  return `${name.slice(0, 45).replace(/-$/, "")}-${uid.slice(0, 5)}`;
}

/**
 * Builds a wave's Job. The name is derived from the round's, so a pod that takes over a round finds
 * the existing Job.
 */
export function waveJob(
  template: KubeObject,
  { number, clusters, owner, namespace, leftSeconds }: Wave,
): KubeObject {
  const annotations = {
    [ROUND_ANNOTATION]: roundName(owner),
    [CLUSTERS_ANNOTATION]: JSON.stringify(clusters),
  };
  const metadata = {
    ...template.metadata,
    name: `${roundName(owner)}-w${number}`,
    namespace,
    annotations,
    ownerReferences: [owner],
  };
  const spec = {
    ...(getPath(template, "spec") as object),
    completions: clusters.length,
    activeDeadlineSeconds: Math.max(1, leftSeconds),
  };
  return { ...template, metadata, spec } as KubeObject;
}

export function jobClusters(job: KubeObject): readonly FleetCluster[] {
  return (parseJson(job.metadata.annotations?.[CLUSTERS_ANNOTATION] ?? "") ??
    []) as readonly FleetCluster[];
}

export interface WaveEnd {
  /** `stopped` means that a cluster was left broken, the deadline passed or the Job was deleted. */
  readonly state: "passed" | "not passed" | "stopped";
  readonly why: Text;
  /** As listed in the Job, which may predate this process. */
  readonly clusters: readonly FleetCluster[];
  /** Reason why a pod did not start, keyed by cluster. */
  readonly stuck: ReadonlyMap<string, string>;
}

/** Creates the Job unless it exists, and waits for it to finish. */
export async function runWave(
  kube: KubeClient,
  wanted: KubeObject,
  signal: AbortSignal,
): Promise<WaveEnd> {
  const { name, namespace = "" } = wanted.metadata;
  const where = { ...CALL, namespace };
  await retryDuringOutage(() => kube.create("jobs", wanted, where, signal), signal).catch(
    (error: unknown) => {
      if (kubeErrorStatus(error)?.code !== 409) throw error;
    },
  );
  const stuck = new Map<string, string>();
  let clusters = jobClusters(wanted);
  return pollAtLeastOnce(
    async () => {
      const job = await retryDuringOutage(
        () => kube.get<KubeObject>("jobs", name, where, signal),
        signal,
      );
      if (job === null)
        return { state: "stopped", why: say`the Job ${name} was deleted`, clusters, stuck };
      clusters = jobClusters(job);
      const ended = jobOutcome(job);
      if (ended !== null) return { ...ended, clusters, stuck };
      const pending = {
        ...where,
        labelSelector: `batch.kubernetes.io/job-name=${name}`,
        fieldSelector: "status.phase=Pending",
      };
      // This only explains a stuck pod, and the next poll tries again.
      const pods = await orUnknown(kube.list<Pod>("pods", pending, signal));
      for (const pod of pods?.items ?? []) {
        const [cluster, why] = [
          clusters[Number(pod.metadata.annotations?.[INDEX_ANNOTATION])],
          pendingReason(pod),
        ];
        if (cluster !== undefined && why !== null) stuck.set(cluster.name, why);
      }
      return undefined;
    },
    { everyMs: POLL_EVERY_MS, signal },
  );
}

function jobOutcome(job: KubeObject): Pick<WaveEnd, "state" | "why"> | null {
  const { name } = job.metadata;
  const ended = findJobEnd(getObjects(job, "status", "conditions"));
  if (ended === undefined) return null;
  if (ended["type"] === "Complete") return { state: "passed", why: say`the Job ${name} passed` };
  if (ended["reason"] === "PodFailurePolicy")
    return { state: "stopped", why: say`a cluster drilled by the Job ${name} was left broken` };
  if (ended["reason"] === "DeadlineExceeded")
    return {
      state: "stopped",
      why: say`this round of drills reached its deadline while the Job ${name} was running`,
    };
  return { state: "not passed", why: say`the Job ${name} did not pass` };
}

function pendingReason(pod: Pod): string | null {
  const waiting = getObjects(pod, "status", "initContainerStatuses").map((each) =>
    getString(each, "state", "waiting", "message"),
  );
  const unscheduled = getObjects(pod, "status", "conditions").filter(
    ({ reason }) => reason === "Unschedulable",
  );
  return (
    [...waiting, ...unscheduled.map((each) => getString(each, "message"))].find(
      (message) => message !== "",
    ) ?? null
  );
}
