// Counts lost writes in one run. It starts writing numbered test rows to the application's stores,
// such as its databases, before the drill, and journals each store's result after it.

import type { Deployed } from "../../../../core/application/deploy.ts";
import type { ObserveRun } from "../../../../runner/run/observer.ts";
import { say } from "../../../../text/say.ts";
import { bestEffort } from "../../../../util/attempt.ts";
import type { openStoreWriter } from "../../../databases/probes/writer/open-writer.ts";
import { readCountSettings } from "../../core/count-settings.ts";
import { recordObstacle } from "../../core/store-records.ts";
import type { StoreSession, StoresOfRun } from "./store-session.ts";

declare module "../../../../runner/adapters.ts" {
  interface Adapters {
    readonly storeSession?: StoreSession;
    readonly openStoreWriter?: typeof openStoreWriter;
  }
}

export const observeStores: ObserveRun = ({ playbook, adapters }) => {
  const session = adapters?.storeSession;
  const settings = readCountSettings(playbook);
  if (session === undefined && settings === null) return undefined;
  let deployed: Deployed | undefined;
  let needsCheck = false;
  return {
    onEvent: ({ type, data }) => {
      if (type === "target.facts") deployed ??= data.deployed;
      if (type !== "step.intent" || needsCheck) return;
      needsCheck = true;
      session?.noteDrill();
    },
    start: ({ journal, stop }) => {
      if (settings === null) return {};
      const { rules } = settings;
      let stores: StoresOfRun | undefined;
      const check = async (): Promise<void> => {
        if (!needsCheck || stop.byUser.aborted) return;
        needsCheck = false;
        const results = (await stores?.check(stop.byUser)) ?? [];
        for (const result of results)
          journal.append({ type: "store.checked", data: { ...result, ...rules } });
        if (results.length > 0 || rules.rpoMs === null) return;
        const data = recordObstacle(
          say`"rpo" is set, but no selected store was deployed by Firedrill to its own kind cluster`,
          say`deploy the store with --target kind --deploy PATH, or leave "rpo" out`,
        );
        journal.append({ type: "stores.skipped", data });
      };
      return {
        beforeBaseline: async () => {
          // Only a cluster that this home created has such a record.
          if (deployed === undefined) return;
          stores = await session?.begin(settings, deployed, stop.signal);
          const workloads = stores?.workloads ?? [];
          if (workloads.length > 0) journal.append({ type: "stores.started", data: { workloads } });
        },
        afterRecovery: check,
        // For a run that ended early, which can't pass anyway.
        afterCleanUp: () => bestEffort(check()),
      };
    },
  };
};
