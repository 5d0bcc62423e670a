import { z } from "zod";
import { SCHEDULE_PODS } from "../../core/kube/canary-permissions.ts";
import { defineProbe, type ProbeKind } from "../../core/probe.ts";
import { noNodeForCanaries } from "../../core/target/obstacles.ts";

/** Whether new pods find a node. */
export const podSchedulable: ProbeKind = defineProbe({
  id: "pod-schedulable",
  title: "Pod scheduling",
  summary:
    "Creates a small pod in the run's own namespace, waits until it has a node, and deletes it. Takes an API server that writes, a scheduler and a node that accepts pods. Once a second (every: 1s, deadline: 5s) is often enough: each shot is a pod.",
  needs: ["kube"],
  writes: 4,
  rows: "single",
  permissions: () => SCHEDULE_PODS,
  obstacle: noNodeForCanaries,
  params: z.strictObject({}),
});
