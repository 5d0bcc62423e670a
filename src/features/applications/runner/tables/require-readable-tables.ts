// Refuses an upgrade or rollback before it starts if Firedrill could not compare the application's
// tables afterwards, for a reason that won't pass by itself.

import { createError } from "../../../../core/errors.ts";
import type { ObserveRun } from "../../../../runner/run/observer.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import { isReleaseStep } from "../../core/release-acts.ts";
import { acceptTables, describeObstacle } from "../../core/table-obstacles.ts";
import type { UncheckedTables } from "../../core/table-records.ts";
import { compareTables } from "./compare-tables.ts";
import { listRunningJobs } from "./running-jobs.ts";
import { createCensusTaker } from "./take-census.ts";

const LASTING = new Set<UncheckedTables["kind"]>(["permission", "row-security", "too-many"]);

/** Must follow `observeStores`, which finds the stores. */
export const requireReadableTables: ObserveRun = ({ playbook, adapters, target: { kube } }) => {
  const session = adapters?.storeSession;
  if (kube === null || session === undefined || !playbook.method.some(isReleaseStep))
    return undefined;
  let hasStores = false;
  return {
    onEvent: ({ type }) => {
      if (type === "stores.started") hasStores = true;
    },
    start: ({ stop }) => ({
      beforeBaseline: async () => {
        const stores = hasStores ? session.listSqlStores() : [];
        if (stores.length === 0) return;
        const namespaces = stores.flatMap((store) => store.namespaces);
        const takeCensus = createCensusTaker(stores, (signal) =>
          listRunningJobs(kube, namespaces, signal),
        );
        for (const [{ workloads, accept }, tables] of await takeCensus(false, stop.signal)) {
          if (tables === null) continue;
          const { unchecked } = compareTables({ before: tables, after: tables, accept });
          const blocked = unchecked.find(({ kind, isExempt }) => LASTING.has(kind) && !isExempt);
          if (blocked !== undefined) refuse(workloads[0], blocked);
        }
      },
    }),
  };
};

function refuse(workload: string, { kind, names }: UncheckedTables): never {
  const { why, advice } = describeObstacle(kind);
  throw createError(
    "GUARD_REFUSED",
    say`Firedrill can't count the rows of ${abbreviateList(names)} in ${workload}: ${why}`,
    say`${advice}; to drill without that count, add ${acceptTables(workload, names)}`,
  );
}
