// A prediction's set-up with a stand-in for the scheduler: the first node with CPU to spare wins.
import type { AnyObject } from "../../src/core/kube/api-signs.ts";
import type { NodeFault } from "../../src/core/planning/node-fault.ts";
import type { Objects, SourceNode, SourcePod } from "../../src/features/predictions/cluster.ts";
import type { Copy, Placement, Stage } from "../../src/features/predictions/copy/copy.ts";
import { listDepartures } from "../../src/features/predictions/departures.ts";
import { readTimers } from "../../src/features/predictions/eviction.ts";
import { type Cluster, indexCluster } from "../../src/features/predictions/index-cluster.ts";
import { KINDS, RESOURCES } from "../../src/features/predictions/read/kinds.ts";
import { readStatusGroups } from "../../src/features/predictions/read/node-groups.ts";
import {
  allocatable,
  sumRequests,
  takesOrdinaryPods,
} from "../../src/features/predictions/room.ts";
import type { Setup } from "../../src/features/predictions/trial.ts";

export type Items = readonly (AnyObject | readonly AnyObject[])[];

interface FakeCopy extends Copy {
  /** Each trial's stage, and the names of the pods that it placed, in order. */
  readonly played: { readonly stage: Stage; readonly order: string[] }[];
}

export function indexItems(items: Items): Cluster {
  const ofKind = (wanted: string) => items.flat().filter(({ kind }) => kind === wanted);
  const objects = Object.fromEntries(
    RESOURCES.map((resource) => [
      resource,
      ofKind(KINDS[resource].kind).map((each) => KINDS[resource].keep(each)),
    ]),
  ) as unknown as Objects;
  const autoscalerGroups = ofKind("ConfigMap").map(readStatusGroups)[0] ?? null;
  return indexCluster(
    { objects, version: "", unread: [], absent: [], autoscalerGroups },
    "v1.34.0",
  );
}

/** `preempted` names apps whose pods every trial preempts. */
export function fakeSetup(
  items: Items,
  lost: readonly string[],
  how: NodeFault = "lose",
  preempted: readonly string[] = [],
): Setup & { readonly copy: FakeCopy } {
  const cluster = indexItems(items);
  const nodes = cluster.objects.nodes.filter(({ name }) => lost.includes(name));
  const scenario = { how, by: "zone", name: "a", nodes };
  const victims = cluster.objects.pods.filter(({ labels }) =>
    preempted.includes(labels["app"] ?? ""),
  );
  const departures = listDepartures(cluster, scenario, readTimers({}, "v1.34.0"));
  return { cluster, scenario, departures, copy: fakeCopy(cluster, victims) };
}

function fakeCopy({ objects, podsByNode }: Cluster, victims: readonly SourcePod[]): FakeCopy {
  const played: FakeCopy["played"] = [];
  const placements = new Map<SourcePod, Placement>();
  let free = new Map<SourceNode, number>();
  let agesAsked = 0;
  const place = (pod: SourcePod): void => {
    const selector = Object.entries(pod.rules.nodeSelector ?? {});
    const [node, cpu = 0] =
      [...free].find(
        ([{ labels }, left]) =>
          left >= pod.requests.cpu && selector.every(([key, value]) => labels[key] === value),
      ) ?? [];
    if (node !== undefined) free.set(node, cpu - pod.requests.cpu);
    placements.set(
      pod,
      node === undefined
        ? { refusal: "Insufficient cpu" }
        : { node: node.name, hasPreempted: false },
    );
  };
  return {
    played,
    arrange: async (stage) => {
      played.push({ stage, order: [] });
      placements.clear();
      free = new Map(
        [...objects.nodes, ...stage.spareNodes]
          .filter((node) => takesOrdinaryPods(node) && !stage.nodes.includes(node))
          .map((node) => [
            node,
            allocatable(node, "cpu") - sumRequests(podsByNode.get(node.name) ?? [], "cpu"),
          ]),
      );
      for (const pod of victims) place(pod);
    },
    place: async (pods) => {
      played.at(-1)?.order.push(...pods.map(({ labels }) => labels["app"] ?? ""));
      for (const pod of pods) place(pod);
    },
    addAges: async () => ++agesAsked === 1,
    placements: () => new Map(placements),
    victims: () => new Set(victims),
    [Symbol.dispose]: () => undefined,
  };
}
