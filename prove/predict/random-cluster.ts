// A seeded cluster with uneven nodes, and workloads with the rules that trip up predictions.
import {
  apartBy,
  budget,
  HOSTNAME,
  mounting,
  node,
  requesting,
  spreadOver,
  unreachableFor,
  volume,
  workload,
  ZONE,
} from "../../test/support/saved-cluster.ts";

export interface RandomCluster {
  readonly nodes: readonly ReturnType<typeof node>[];
  /** In the order of creation. */
  readonly objects: readonly { readonly kind: string }[];
  readonly how: "lose" | "drain";
  readonly by: "node" | "zone";
}

export const PRIORITIES = { low: -10, high: 1000 };

export function randomCluster(random: () => number, index: number): RandomCluster {
  const upTo = (max: number): number => 1 + Math.floor(random() * max);
  const pick = <T>(items: readonly T[]): T => items[upTo(items.length) - 1] as T;
  const zones = ["a", "b", "c"];
  const nodes = zones.flatMap((zone) =>
    Array.from({ length: upTo(3) }, (_, at) => {
      const pool = at === 0 ? "general" : pick(["general", "general", "batch"]);
      const taints = pool === "batch" ? [{ key: "batch", effect: "NoSchedule" }] : [];
      return node(`n${index}-${zone}${at}`, zone, {
        cpu: pick(["2", "4", "4"]),
        labels: { pool },
        spec: { taints },
      });
    }),
  );
  const objects = Array.from({ length: 8 + upTo(8) }, (_, at) => {
    const app = `w${index}-${at}`;
    const disk = pick([...Array.from({ length: 8 }, () => null), ZONE, HOSTNAME]);
    const rules = pick([
      {},
      {},
      {},
      spreadOver(ZONE, app),
      spreadOver(ZONE, app, { nodeTaintsPolicy: "Honor" }),
      spreadOver(ZONE, app, { nodeTaintsPolicy: "Honor", minDomains: 3 }),
      spreadOver(HOSTNAME, app, { maxSkew: 2 }),
      { affinity: apartBy(HOSTNAME, app) },
      { affinity: apartBy(ZONE, app) },
      { nodeSelector: { [ZONE]: pick(zones) } },
    ]);
    const tolerations = [
      ...(random() < 0.05
        ? [{ key: "node.kubernetes.io/unreachable", operator: "Exists", effect: "NoExecute" }]
        : unreachableFor(1)),
      ...(random() < 0.25 ? [{ key: "batch", operator: "Exists" }] : []),
    ];
    const spec = {
      ...requesting({ cpu: pick(["100m", "100m", "250m", "500m", "750m", "1500m"]) }),
      ...(disk === null ? rules : mounting(app)),
      tolerations,
      priorityClassName: pick(["", "", "", "", "low", "high"]),
    };
    const home = disk === ZONE ? pick(zones) : pick(nodes).metadata.name;
    const limit = pick([null, null, null, null, 1, 1, 0]);
    return [
      ...(disk === null ? [] : volume(app, disk, home)),
      workload(
        random() < 0.15 ? "StatefulSet" : "Deployment",
        app,
        disk === null ? upTo(4) : 1,
        spec,
      ),
      ...(limit === null ? [] : [budget(app, { maxUnavailable: limit })]),
    ];
  }).flat();
  const [how, by] = (
    [
      ["lose", "node"],
      ["lose", "zone"],
      ["drain", "node"],
      ["lose", "zone"],
      ["drain", "zone"],
    ] as const
  )[index % 5] ?? ["lose", "node"];
  return { nodes, objects, how, by };
}
