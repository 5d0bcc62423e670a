// What is wrong with real clusters on any day, and has nothing to do with a drill.
import type { Node, Pod } from "../../src/core/kube/objects.ts";
import { workload } from "./model/objects.ts";
import type { World } from "./model/world.ts";

const namespace = "elsewhere";

const first = (world: World) => world.cluster(world.clusters[0]?.name);

export const IMPERFECTIONS: Readonly<Record<string, (world: World) => void>> = {
  "a cordoned node": (world) => {
    const { kube } = first(world);
    for (const node of kube.all<Node>("nodes").filter(({ metadata }) => metadata.name === "cp-3"))
      kube.put("nodes", { ...node, spec: { ...node.spec, unschedulable: true } } as Node);
  },
  "a node whose machine is gone": (world) => {
    const conditions = [
      { type: "Ready", status: "Unknown", lastTransitionTime: "2020-01-01T00:00:00Z" },
    ];
    first(world).kube.put("nodes", { metadata: { name: "x-old" }, status: { conditions } } as Node);
  },
  "a crash loop with a budget and a Service": (world) => {
    const { kube } = first(world);
    const [selector, metadata] = [{ app: "loop" }, { namespace, name: "loop" }];
    Object.assign(world.traits, { habits: { loop: { crashesAfterMs: 500 } } });
    kube.put("namespaces", { metadata: { name: namespace } });
    kube.put("deployments", workload(namespace, "loop", selector, 1));
    kube.put("services", { metadata, spec: { selector, ports: [{ port: 80 }] } } as Pod);
    kube.put("poddisruptionbudgets", {
      metadata,
      spec: {
        selector: { matchLabels: selector },
        maxUnavailable: 0,
        unhealthyPodEvictionPolicy: "AlwaysAllow",
      },
    } as Pod);
  },
  "a Job that failed": (world) => {
    const ownerReferences = [
      { apiVersion: "batch/v1", kind: "Job", name: "once", uid: "once", controller: true },
    ];
    first(world).kube.put("pods", {
      metadata: { namespace: "demo", name: "once-x", ownerReferences },
      spec: { nodeName: "gone" },
      status: { phase: "Failed" },
    } as Pod);
  },
};
