// Finds the NetworkPolicies that an upgrade or rollback added or changed, and whom they restrict.

import { selectorMatches } from "../../../../core/kube/label-selector.ts";
import { objectName } from "../../../../core/kube/objects.ts";
import { stableStringify } from "../../../../util/json.ts";
import type { PolicyChange } from "../../core/release-records.ts";
import type { Snapshot } from "./read-snapshot.ts";

export function comparePolicies(before: Snapshot, after: Snapshot): readonly PolicyChange[] {
  const old = new Map(before.policies.map((each) => [objectName(each), each.spec]));
  return after.policies
    .filter(
      (each) => stableStringify(old.get(objectName(each)) ?? null) !== stableStringify(each.spec),
    )
    .map(({ metadata: { namespace, name }, spec }) => {
      const selected = [...after.workloads].filter(([, { pods }]) =>
        pods.some(
          ({ metadata }) =>
            metadata.namespace === namespace &&
            selectorMatches(spec?.podSelector ?? {}, metadata.labels),
        ),
      );
      return { policy: `${namespace}/${name}`, workloads: selected.map(([workload]) => workload) };
    });
}
