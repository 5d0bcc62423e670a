// Holds each store to the `rpo` that the suite gives it, in place of the playbook's one for all.

import { isSpared } from "../../../../core/application/roles.ts";
import type { Collected } from "../../../../measure/fold/collect.ts";
import { say } from "../../../../text/say.ts";
import { recordObstacle, type StoreChecked } from "../../core/store-records.ts";
import { listWorkloadFacts } from "../workload-facts.ts";

/** A workload with an `rpo` whose writes nothing counted is added as unchecked, so that it can't pass. */
export function applyOwnRpos(
  stores: readonly StoreChecked[],
  collected: Collected,
): readonly StoreChecked[] {
  const limited = listWorkloadFacts(collected).flatMap(({ watched, release }) => {
    const { traits, role, limits: { rpoMs } = {} } = watched;
    const changesRelease = release !== undefined;
    return rpoMs === undefined ? [] : [{ workload: traits.name, rpoMs, changesRelease, role }];
  });
  const isSame = (name: string, { workload, formerly }: StoreChecked): boolean =>
    name === workload || name === formerly;
  const uncounted = limited
    .filter(
      ({ workload, role }) => !isSpared(role) && !stores.some((each) => isSame(workload, each)),
    )
    .map(
      ({ role: _role, ...rules }): StoreChecked => ({
        ...rules,
        kind: "unchecked",
        ...recordObstacle(
          say`Firedrill wrote no test rows to it`,
          say`remove its "rpo" from the suite, unless it is a PostgreSQL, MySQL or Redis that Firedrill deploys to kind`,
        ),
      }),
    );
  return [
    ...stores.map((store) => ({
      ...store,
      rpoMs: limited.find(({ workload }) => isSame(workload, store))?.rpoMs ?? store.rpoMs,
    })),
    ...uncounted,
  ];
}
