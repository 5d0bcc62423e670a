import { type CanarySpec, PAUSE_IMAGE } from "../../core/kube/canaries.ts";
import type { Target, TargetFacts } from "../../core/target/target.ts";

/** The target as one run sees it: whatever creates a canary there, in this process or in the probes' worker, knows how the playbook wants it. */
export function withCanaries(target: Target, spec: CanarySpec, { pauseImage }: Pick<TargetFacts, "pauseImage">): Target {
  if (target.kube === null) return target;
  const canaries = { ...spec, image: spec.image ?? pauseImage ?? PAUSE_IMAGE };
  return {
    ...target,
    kube: { ...target.kube, canaries },
    connection: () => {
      const connection = target.connection();
      return connection.kube === null ? connection : { ...connection, kube: { ...connection.kube, canaries } };
    },
  };
}
