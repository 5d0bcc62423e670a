// Lists what a prediction of a node's loss or drain has assumed, and what it could not check.
import { minorVersion } from "../../core/versions.ts";
import { abbreviateList } from "../../text/lists.ts";
import { counted, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { PACKING_SCHEDULER, type Resource, type Snapshot } from "./cluster.ts";
import { listHosts } from "./control-plane-loss.ts";
import type { Timers } from "./eviction.ts";
import type { Cluster } from "./index-cluster.ts";
import { KINDS } from "./read/kinds.ts";
import type { Scenario } from "./scenarios.ts";

/**
 * Lists what the prediction had to assume. `usualTimers` is null if the cluster's own were read.
 */
export function listAssumptions(
  cluster: Cluster,
  scenarios: readonly Scenario[],
  usualTimers: Timers | null,
  schedulerVersion: string,
): readonly Text[] {
  const { version, absent } = cluster.snapshot;
  const losesNodes = scenarios.some(({ how }) => how === "lose");
  const lines = [
    version !== "" &&
      minorVersion(version) !== minorVersion(schedulerVersion) &&
      say`Kubernetes ${minorVersion(version)} could not be found or fetched, so the scheduler of ${schedulerVersion} placed the pods.`,
    say`The scheduler has its default settings. Replacements are assumed to start once they have a node.`,
    losesNodes &&
      say`A lost node stays in the cluster, silent. Where a cloud deletes it, its StatefulSet pods move too.`,
    losesNodes &&
      usualTimers !== null &&
      say`The cluster's timers could not be read, so times assume the default grace period of ${formatDuration(usualTimers.graceMs)}.`,
    losesNodes &&
      listHosts(cluster, "etcd").length === 0 &&
      say`etcd was not found on these nodes, and is assumed to survive.`,
    cluster.objects.pods.some(({ rules }) => rules.schedulerName === PACKING_SCHEDULER) &&
      say`${PACKING_SCHEDULER} is assumed to be the default scheduler with a preference for fuller nodes.`,
    ...cluster.autoscalers.map(
      ({ name, pods }) =>
        pods.length === 0 && say`${name} was not found on these nodes, and is assumed to survive.`,
    ),
    cluster.autoscalers.length > 0 &&
      say`An autoscaler may add nodes. Its limits and the cloud's capacity were not checked.`,
    absent.length > 0 &&
      say`The file has no ${absent.join(", ")}, so the cluster is assumed to have none.`,
  ];
  return lines.filter((line) => line !== false);
}

const PINNED = say`a template that names its node goes unnoticed`;

const BLIND_TO: Readonly<Partial<Record<Resource, Text>>> = {
  poddisruptionbudgets: say`a budget may block a drain unnoticed`,
  validatingwebhookconfigurations: say`a webhook may reject replacements unnoticed`,
  mutatingwebhookconfigurations: say`a webhook may reject replacements unnoticed`,
  replicasets: PINNED,
  statefulsets: PINNED,
  csinodes: say`limits on volumes for each node are ignored`,
};

/** Parts of the cluster that the answers leave out. */
export function listGaps({
  objects: { pods, nodes },
  unread,
  absent,
  skipped = [],
}: Snapshot): readonly Text[] {
  const names = new Set(nodes.map(({ name }) => name));
  const pending = pods.filter(({ node }) => node === "");
  const adrift = pods.filter(({ node }) => node !== "" && !names.has(node));
  const owners = (some: typeof pods): Text =>
    abbreviateList([...new Set(some.map(({ workload }) => workload))]);
  const lacksOwners = (["replicasets", "statefulsets"] as const).filter(
    (resource) =>
      absent.includes(resource) && pods.some(({ owner }) => owner?.kind === KINDS[resource].kind),
  );
  const lines = [
    ...lacksOwners.map(
      (resource) => say`${say`the file has pods of ${resource}, but none of those`}, so ${PINNED}`,
    ),
    ...unread.map(describeUnread),
    skipped.length > 0 &&
      say`left out ${counted(skipped.length, "file")} that could not be read: ${abbreviateList(skipped)}`,
    pending.length > 0 &&
      say`left out ${counted(pending.length, "pod")} that had no node to begin with: ${owners(pending)}`,
    adrift.length > 0 &&
      say`left out ${counted(adrift.length, "pod")} on nodes that were gone when the nodes were read: ${owners(adrift)}`,
  ];
  return lines.filter((line) => line !== false);
}

/** Says what a prediction misses without a kind that it could not list. */
export function describeUnread(resource: Snapshot["unread"][number]): Text {
  const what = say`could not list ${resource} ("firedrill rbac --predict" prints the role)`;
  const effect = BLIND_TO[resource];
  return effect === undefined ? what : say`${what}, so ${effect}`;
}
