import { z } from "zod";
import { FOLLOW } from "../../core/permission.ts";
import { defineProbe, type ProbeKind } from "../../core/probe.ts";
import { WORKLOAD_KINDS } from "../../core/workload-standing.ts";
import { say } from "../../text/say.ts";

/** Whether workloads have all the pods they should have. */
export const workloadReady: ProbeKind = defineProbe({
  id: "workload-ready",
  title: "Workloads ready",
  summary:
    "Looks at Deployments, StatefulSets and DaemonSets, followed by watches. A success means that each selected one has its desired number of pods available, and that its controller has seen its latest spec. Fails when nothing is selected, and when the API has not been heard of for longer than the deadline. Workloads of the run itself do not count.",
  needs: ["kube"],
  rows: "single",
  permissions: ({ namespace, kind }) =>
    WORKLOAD_KINDS.filter((each) => kind === undefined || kind === "all" || kind === each).map((on) => ({
      verbs: FOLLOW,
      on,
      ...(typeof namespace === "string" ? { namespace } : {}),
      purpose: say`see whether workloads have their pods`,
    })),
  params: z.strictObject({
    namespace: z.string().min(1).optional().describe("Only workloads of this namespace; without it, of all."),
    name: z.string().min(1).optional().describe("Only workloads of this name."),
    kind: z.enum(["deployments", "statefulsets", "daemonsets", "all"]).default("all").describe("Only workloads of this kind."),
  }),
});
