// Lets all runs of one command use the same probing pod, which sends the test requests from inside
// the cluster. Starting one takes seconds.

import type { Playbook } from "../../../core/playbook.ts";
import { SERVICE_PROBE } from "../../../core/records/customers.ts";
import type { Target } from "../../../core/target/target.ts";
import { serviceParams } from "../../../probes/kinds/service.ts";
import { withCanaries } from "../../../runner/measuring/with-canaries.ts";
import { bestEffort } from "../../../util/attempt.ts";
import type { Instruments } from "./instruments.ts";
import { isUpgrade } from "./release-playbooks.ts";

/**
 * Keeps one probing pod for all runs of the playbooks. Null on a real cluster, where each run must
 * leave nothing behind.
 */
export async function shareProbingPod(
  target: Target,
  playbooks: readonly Playbook[],
  signal: AbortSignal,
): Promise<Instruments | null> {
  if (target.environment !== "disposable" || target.kube === null || !playbooks.every(canShare))
    return null;
  const [{ openSharedPods }, { placeProbe }, { keepFacts }] = await Promise.all([
    import("../runner/shared-pods.ts"),
    import("../../../probes/service/place.ts"),
    import("../runner/keep-facts.ts"),
  ]);
  const pods = openSharedPods(target);
  // An upgrade takes no node down, so its pod's place is known before its plan.
  const upgrade = playbooks.find(isUpgrade);
  const probe = upgrade?.probes.find(({ type }) => type === SERVICE_PROBE);
  const kube = upgrade && withCanaries(target, upgrade.canaries, {}).kube;
  if (kube && probe) pods.startEarly(kube, serviceParams.parse(probe.params), signal);
  return {
    target: keepFacts(pods.target, playbooks),
    options: {
      podOwner: pods.owner,
      adapters: {
        earlierRoutes: new Set(),
        placeProbe: async (placing, signal) => {
          const [placement] = await Promise.all([
            placeProbe({ ...placing, providePod: pods.provide }, signal),
            target.forgetUnanswered && bestEffort(target.forgetUnanswered(signal)),
          ]);
          return placement;
        },
      },
    },
    [Symbol.asyncDispose]: pods[Symbol.asyncDispose],
  };
}

/** Whether the playbook can use the shared pod. A second probe would take it from the first. */
function canShare({ probes, canaries }: Playbook): boolean {
  const [first, second] = probes.filter(({ type }) => type === SERVICE_PROBE);
  return (
    first?.params["workloads"] !== undefined &&
    first.site === undefined &&
    second === undefined &&
    canaries.namespace === null
  );
}
