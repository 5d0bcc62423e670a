import { watchesWholeApplication } from "../../../../core/application/roles.ts";
import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import { opFacts } from "../../../../core/operations/index.ts";
import type { StepIntent } from "../../../../core/records/event.ts";
import type { ObserveRun } from "../../../../runner/run/observer.ts";
import { holdsWithin } from "../../../../util/poll.ts";
import { awaitEarlierDrill } from "./await-earlier-drill.ts";
import { type FollowedReplicas, followReplicas } from "./follow-replicas.ts";
import { noteSettled, watchRecovery } from "./watch-recovery.ts";

const FIRST_LIST_WITHIN_MS = 30_000;

/** Journals `pods.changed` and `workload.settled` for the workloads of a probe with `others`. */
export const observeReplicas: ObserveRun = ({ playbook, target: { kube } }) => {
  const isWanted = playbook.probes.some(watchesWholeApplication);
  if (kube === null || !isWanted) return undefined;
  const workloads = new Map<string, WorkloadTraits>();
  const victims = new Set<string>();
  let replicas: FollowedReplicas | undefined;
  let hasSettled = false;
  return {
    onEvent: ({ type, data }) => {
      if (type === "workload.watched" && data.role !== undefined)
        workloads.set(data.traits.name, data.traits);
      if (type === "workload.settled") hasSettled = true;
      if (type === "step.intent") for (const victim of listVictims(data)) victims.add(victim);
    },
    start: (run) => ({
      beforeGuards: () => awaitEarlierDrill(kube, run),
      beforeBaseline: async (instruments) => {
        replicas = followReplicas(kube, run.journal, [...workloads.values()], victims);
        instruments.use(replicas);
        await holdsWithin(FIRST_LIST_WITHIN_MS, replicas.isCurrent, run.stop.signal);
        replicas.flush();
      },
      watchRecovery: (context, isProbing) =>
        replicas && watchRecovery(replicas, context, isProbing),
      beforeVerdict: async () => {
        if (hasSettled) return;
        for (const reading of replicas?.read() ?? [])
          noteSettled(run.journal, { ...reading, state: "unread" });
      },
    }),
  };
};

function listVictims({ victims, breaks }: StepIntent): readonly string[] {
  const killed = breaks.flatMap((op) => opFacts(op).disrupts?.(op, null)?.pods ?? []);
  return [...victims, ...killed];
}
