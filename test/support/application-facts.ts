// Events about a deployed application, for `runWith` and `measureCrash`.
import type { ReleaseChanged } from "../../src/core/application/release.ts";
import type { DataLedgerCheck } from "../../src/core/data/data-ledger.ts";
import type { WorkloadWatched } from "../../src/features/applications/core/records.ts";
import type { ReleaseCompared } from "../../src/features/applications/core/release-records.ts";
import {
  recordObstacle,
  type StoreChecked,
} from "../../src/features/applications/core/store-records.ts";
import { act, at } from "./judged-run.ts";
import { type Some, some } from "./run-facts.ts";
import type { Timed } from "./synthetic-run.ts";

/** A selected Deployment with one pod on node n1, whose one probe has the workload's name. */
export function watched(name: string, { traits, ...more }: Some<WorkloadWatched> = {}): Timed {
  const pods = [{ name: "pod-1", node: "n1" }];
  const all = { name, kind: "Deployment", port: 80, pods, labels: {}, budgets: [], ...traits };
  return at(2, "workload.watched", some({ role: "target", probes: [name], traits: all, ...more }));
}

/** The first step changes the release, by default to the new one, and takes 1 s. */
export function released(atMs: number, { workloads, ...more }: Some<ReleaseChanged> = {}): Timed {
  const lists = { added: [], removed: [], replaced: [], stuck: [], ...workloads };
  const changed = { to: "new", status: "done", tookMs: 1000, jobs: [], workloads: lists, ...more };
  const [op, evidence] = JSON.parse(
    JSON.stringify([{ op: "release.change", to: changed.to }, changed]),
  );
  return act(atMs, op, { phase: "break", tookMs: 1000, evidence });
}

export function compared(atMs: number, more: Some<ReleaseCompared>): Timed {
  return at(atMs, "release.compared", some({ step: "s1", claims: [], secrets: [], ...more }));
}

const STORE = { workload: "shop/db", rpoMs: null, changesRelease: false };

/** The store shop/db, which has no RPO. Any loss is that of its last rows, over 200 ms. */
export function countedStore(
  lost: number,
  more: Some<StoreChecked> = {},
  check: Some<DataLedgerCheck> = {},
): StoreChecked {
  const numbers = { acked: "1-9", lost: "8-9" };
  const counts = { acked: 9, lost, lostMs: 200, numbers, ...check };
  return { ...STORE, kind: "counted", check: counts, ...more } as StoreChecked;
}

export function uncountedStore(more: Some<StoreChecked> = {}): StoreChecked {
  const obstacle = recordObstacle("no login", "add one");
  return { ...STORE, kind: "unchecked", ...obstacle, ...more } as StoreChecked;
}
