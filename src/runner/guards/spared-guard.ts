// Refuses to kill a pod that the team didn't name, if Firedrill spares its workload.

import { describeFragility, judgeFragility } from "../../core/application/fragile.ts";
import { withoutKind } from "../../core/application/selection.ts";
import { groupWorkloads } from "../../core/application/workloads.ts";
import type { Pod, Service } from "../../core/kube/objects.ts";
import { podWorkloadName } from "../../core/kube/pod-owner.ts";
import { listWorkloads, WORKLOAD_KINDS } from "../../core/kube/workload-status.ts";
import { patientKube } from "../../core/patient-kube.ts";
import type { Playbook } from "../../core/playbook.ts";
import { recordReason } from "../../core/records/recorded.ts";
import type { Target } from "../../core/target/target.ts";
import { say } from "../../text/say.ts";
import { onCode } from "../../util/attempt.ts";
import type { GuardFinding } from "./finding.ts";

/** Reads only the pods' namespace, as the playbook's own role may. Returns only problems. */
export async function checkSpared(
  { guessedPods }: Pick<Playbook, "guessedPods">,
  target: Pick<Target, "kube">,
  signal: AbortSignal,
): Promise<readonly GuardFinding[]> {
  if (guessedPods === undefined || target.kube === null) return [];
  const { namespace, selector } = guessedPods;
  const kube = patientKube(target.kube);
  const [{ items: pods }, { items: services }, controllers] = await Promise.all([
    kube.list<Pod>("pods", { namespace, labelSelector: selector }, signal),
    kube
      .list<Service>("services", { namespace }, signal)
      .catch(onCode(["KUBE_FORBIDDEN"], { items: [] })),
    listWorkloads(kube, { kinds: WORKLOAD_KINDS, namespace }, signal),
  ]);
  return groupWorkloads({ pods, services, controllers }).flatMap((workload) => {
    // A pod that isn't ready can be picked too, and may hold data all the same.
    const own = pods.filter((pod) => podWorkloadName(pod) === withoutKind(workload.name));
    const fragility = judgeFragility({ ...workload, pods: own });
    if (fragility === undefined) return [];
    const why = {
      what: say`Firedrill doesn't pick a pod of ${workload.name} by itself, because ${describeFragility(fragility)}`,
      advice: say`name the pods that may be killed, for example with --set selector=${selector}`,
    };
    return [{ guard: "spared workloads", ok: false, ...recordReason("detail", why) }];
  });
}
