// Keeps Firedrill from writing test rows to a store, such as a database, that it did not deploy.

import type { Deployed } from "../../../../core/application/deploy.ts";
import { withoutKind } from "../../../../core/application/selection.ts";
import type { AppWorkload } from "../../../../core/application/workloads.ts";
import { say } from "../../../../text/say.ts";
import type { FoundStore } from "../../core/found-store.ts";

/** Returns the store as it is, or without its access if Firedrill did not deploy it. */
export type Vet = (store: FoundStore) => FoundStore;

/**
 * Adds the deployed workloads to `own`, and returns the check against it. `own` lasts for all runs
 * of a command, and gains the workloads that appear while a release changes.
 */
export function vetOwnership(
  own: Set<string>,
  { sources }: Deployed,
  present: readonly AppWorkload[],
  changesRelease: boolean,
): Vet {
  for (const name of sources.flatMap(({ podOwners = [] }) => podOwners)) own.add(name);
  for (const { name, controller } of present) {
    const { namespace, ownerReferences = [] } = controller?.object.metadata ?? {};
    if (ownerReferences.some((owner) => own.has(`${namespace}/${owner.name}`)))
      own.add(withoutKind(name));
  }
  const before = new Set(present.map(({ name }) => withoutKind(name)));
  return (store) => {
    const names = store.workloads.map(withoutKind);
    for (const name of names) if (changesRelease && !before.has(name)) own.add(name);
    const other = names.find((name) => !own.has(name));
    if (other === undefined) return store;
    if (!("access" in store)) return { ...store, isExempt: true };
    return {
      workloads: store.workloads,
      unchecked: say`Firedrill has no record that it deployed ${other}`,
      advice: say`deploy it with --deploy PATH`,
      isExempt: true,
    };
  };
}
