// Reads whether the pods of a lost node could move, so that a report advises only what would help.
import type { StepPlan } from "../../core/drill.ts";
import type { Node, Pod } from "../../core/kube/objects.ts";
import { ownerKind, podOwnerName } from "../../core/kube/pod-owner.ts";
import type { ProbeSpec } from "../../core/probe.ts";
import type { Eviction } from "../../core/records/eviction.ts";
import { isWatchedBy, isWorkloadPod, watchingProbes } from "../../core/records/reach.ts";
import { indexBarriers, toPlacedPod } from "../../core/target/placement.ts";
import type { Target } from "../../core/target/target.ts";
import { toleratedSeconds } from "../../core/target/tolerations.ts";
import { orUnknown } from "../../util/attempt.ts";

const MAX_JOURNALED = 200;
const QUERY = { cached: true, deadlineMs: 15_000 };

/**
 * Reads when each pod would be evicted, and what holds it. Undefined if the fault takes no node
 * down, or the cluster can't be read.
 */
export async function readEvictions(
  { kube }: Pick<Target, "kube">,
  probes: readonly ProbeSpec[],
  { nodesDown = [], nodesState }: Pick<StepPlan, "nodesDown" | "nodesState">,
  signal: AbortSignal,
): Promise<readonly Eviction[] | undefined> {
  if (kube === null || nodesState === undefined || nodesDown.length === 0) return undefined;
  const lists = await orUnknown(
    Promise.all([kube.list<Node>("nodes", QUERY, signal), kube.list<Pod>("pods", QUERY, signal)]),
  );
  if (lists === null) return undefined;
  const [{ items: nodes }, { items: pods }] = lists;
  const isLost = ({ spec }: Pod): boolean => nodesDown.includes(spec?.nodeName ?? "");
  const findBarrier = indexBarriers(
    nodes.map((node) =>
      nodesDown.includes(node.metadata.name)
        ? { ...node, spec: { ...node.spec, unschedulable: true } }
        : node,
    ),
    pods.filter((pod) => !isLost(pod)).map(toPlacedPod),
  );
  const findHold = (pod: Pod): Eviction["heldBy"] => {
    const kind = ownerKind(pod);
    if (kind !== "ReplicaSet" && kind !== "StatefulSet") return "owner";
    const barrier = findBarrier(toPlacedPod(pod));
    if (barrier !== null) return barrier;
    if (kind === "StatefulSet") return kind;
    return pod.spec?.volumes?.some((each) => each.persistentVolumeClaim !== undefined)
      ? "volume"
      : undefined;
  };
  return [...Map.groupBy(pods.filter(isLost).filter(isWorkloadPod), podOwnerName)]
    .map(([name, own]): Eviction => {
      const heldBy = own.map(findHold).find((each) => each !== undefined);
      const seconds = Math.max(...own.map(({ spec }) => toleratedSeconds(spec?.tolerations ?? [])));
      const watching = watchingProbes(probes).filter((probe) =>
        own.some((pod) => isWatchedBy(probe, pod)),
      );
      return {
        name,
        probes: watching.map(({ id }) => id),
        toleratesMs: Number.isFinite(seconds) ? 1000 * seconds : null,
        ...(heldBy && { heldBy }),
      };
    })
    .toSorted((a, b) => Number("heldBy" in b) - Number("heldBy" in a))
    .slice(0, MAX_JOURNALED);
}
