// Journals what each upgrade or rollback did to the application's own tables. It counts their rows
// before and after the change, and polls only the catalogue in between.

import type { ReleaseChanged } from "../../../../core/application/release.ts";
import { countMaxWrites } from "../../../../core/application/team-requests.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import type { Playbook } from "../../../../core/playbook.ts";
import type { Journal } from "../../../../journal/journal.ts";
import type { ObserveRun } from "../../../../runner/run/observer.ts";
import { bestEffort, orUnknown } from "../../../../util/attempt.ts";
import type { StoreTables } from "../../../databases/core/store-tables.ts";
import { isReleaseChange, isReleaseStep, readReleaseAct } from "../../core/release-acts.ts";
import type { TablesComparison } from "../../core/table-records.ts";
import type { SqlStore } from "../stores/sql-stores.ts";
import { compareTables, describeUnreached } from "./compare-tables.ts";
import { listServingPods, pickClients } from "./old-pods.ts";
import { type CataloguePoll, pollCatalogue } from "./poll-catalogue.ts";
import { listRunningJobs } from "./running-jobs.ts";
import { createCensusTaker, type TakeCensus } from "./take-census.ts";

interface Watch {
  readonly kube: KubeClient;
  readonly journal: Journal;
  readonly takeCensus: TakeCensus;
  readonly workloads: Playbook["workloads"];
  /** The change's result. Undefined if it was cut short. */
  readonly readResult: () => ReleaseChanged | undefined;
}

export const observeTables: ObserveRun = ({ playbook, adapters, target: { kube } }) => {
  const session = adapters?.storeSession;
  if (kube === null || session === undefined || !playbook.method.some(isReleaseStep))
    return undefined;
  let result: ReleaseChanged | undefined;
  let hasStores = false;
  let takeCensus: TakeCensus | undefined;
  return {
    onEvent: ({ type, data }) => {
      if (type === "stores.started") hasStores = true;
      if (type === "act" && isReleaseChange(data.op)) result = readReleaseAct(data);
    },
    start: ({ journal }) => ({
      watchOp: (op, _step, _live, signal) => {
        const stores = hasStores && isReleaseChange(op) ? session.listSqlStores() : [];
        if (stores.length === 0) return undefined;
        const namespaces = stores.flatMap((store) => store.namespaces);
        takeCensus ??= createCensusTaker(stores, (within) =>
          listRunningJobs(kube, namespaces, within),
        );
        result = undefined;
        const { workloads } = playbook;
        return watchTables(
          { kube, journal, takeCensus, workloads, readResult: () => result },
          signal,
        );
      },
    }),
  };
};

async function watchTables(
  { kube, journal, takeCensus, workloads: settings, readResult }: Watch,
  signal: AbortSignal,
): Promise<AsyncDisposable> {
  const startedMs = journal.nowMs();
  const census = await takeCensus(true, signal);
  const earlier = await orUnknown(listServingPods(kube, signal));
  const listOldPods = async (within: AbortSignal): Promise<readonly string[]> => {
    const serving = [...(await listServingPods(kube, within))];
    return [...new Set(serving.flatMap(([uid, name]) => (earlier?.has(uid) === true ? name : [])))];
  };
  const followed = [...census].map(([store, before]) => ({
    store,
    before,
    poll: before && pollCatalogue(store, before, listOldPods),
  }));
  return {
    [Symbol.asyncDispose]: async () => {
      for (const { poll } of followed) poll?.[Symbol.dispose]();
      const result = readResult();
      if (signal.aborted || result === undefined) return;
      const { status, workloads } = result;
      const isRemoved = followed.some(({ store }) =>
        workloads.removed.includes(store.workloads[0]),
      );
      const later = await takeCensus(status === "done" && !isRemoved, signal);
      const ownWrites = countMaxWrites(settings, journal.nowMs() - startedMs);
      for (const { store, before, poll } of followed) {
        const after = later.get(store) ?? null;
        const original = store.rememberFirst(before);
        if (poll !== null && after !== null) await bestEffort(poll.note(after, signal));
        // The old release doesn't have a store that the upgrade added.
        const onlyInNew = result.to === "old" ? workloads.removed : workloads.added;
        const accept = onlyInNew.includes(store.workloads[0]) ? ["table *"] : store.accept;
        const comparison =
          before === null || after === null || poll === null
            ? describeUnreached(before, accept)
            : compareStore(store, { before, after, original, poll, ownWrites }, result);
        journal.append({
          type: "tables.compared",
          data: { to: result.to, workload: store.workloads[0], ...comparison },
        });
      }
    },
  };
}

interface Seen {
  readonly before: StoreTables;
  readonly after: StoreTables;
  readonly original: StoreTables | null;
  readonly poll: CataloguePoll;
  readonly ownWrites: number;
}

function compareStore(
  store: SqlStore,
  { before, after, original, poll, ownWrites }: Seen,
  { to, workloads: { replaced, removed } }: ReleaseChanged,
): TablesComparison {
  const sightings = new Map(
    [...poll.sightings].map(([key, seen]) => {
      const oldPods = pickClients(seen.oldPods, store, seen.table.database, [
        ...replaced,
        ...removed,
      ]);
      return [key, { ...seen, oldPods }];
    }),
  );
  const readings = {
    before,
    after,
    ownWrites,
    accept: store.accept,
    ...(to === "old" && original !== null && { original }),
  };
  return compareTables(readings, sightings);
}
