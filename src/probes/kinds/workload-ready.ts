// The probe `workload-ready`, and the workloads that its parameters select.
import { z } from "zod";
import { FOLLOW } from "../../core/kube/permission.ts";
import {
  countPodsPermission,
  WORKLOAD_KINDS,
  type WorkloadQuery,
} from "../../core/kube/workload-status.ts";
import { defineProbe, type ProbeKind } from "../../core/probe.ts";
import { missingWorkloads } from "../../core/target/obstacles.ts";
import { say } from "../../text/say.ts";

/** Whether workloads have all the pods they should have. */
export const workloadReady: ProbeKind = defineProbe({
  id: "workload-ready",
  title: "Workloads ready",
  summary:
    "Watches Deployments, StatefulSets and DaemonSets, except the run's own. A sample succeeds if each selected workload has its desired pods available, and its controller has observed the latest spec. A workload that was short of pods before the first fault needs only those that it had. Without a namespace, a workload that is created during the run counts once it has been ready. It fails if nothing is selected. While the API has been silent for longer than the deadline, the replicas are not measured: they count as neither ready nor missing.",
  needs: ["kube"],
  rows: "single",
  traits: {
    measures: "replicas",
    subject: say`some replicas`,
    label: say`Workloads`,
  },
  permissions: (params) => {
    const { kinds, namespace } = workloadQuery(params);
    const purpose = say`check whether workloads have all of their replicas`;
    if (namespace === undefined) return kinds.map((on) => ({ verbs: FOLLOW, on, purpose }));
    return [
      ...kinds.map((on) => ({ verbs: FOLLOW, on, namespace, purpose })),
      countPodsPermission(FOLLOW, namespace),
    ];
  },
  obstacle: (kube, params, signal) => missingWorkloads(kube, workloadQuery(params), signal),
  params: z.strictObject({
    namespace: z
      .string()
      .min(1)
      .optional()
      .describe("Only workloads in this namespace. Defaults to all namespaces."),
    name: z.string().min(1).optional().describe("Only workloads of this name."),
    kind: z
      .enum(["deployments", "statefulsets", "daemonsets", "all"])
      .default("all")
      .describe("Only workloads of this kind."),
  }),
});

export function workloadQuery({
  namespace,
  name,
  kind,
}: Readonly<Record<string, unknown>>): WorkloadQuery {
  return {
    kinds: WORKLOAD_KINDS.filter((each) => kind === undefined || kind === "all" || kind === each),
    ...(typeof namespace === "string" ? { namespace } : {}),
    ...(typeof name === "string" ? { name } : {}),
  };
}
