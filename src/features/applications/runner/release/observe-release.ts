// Journals what each upgrade or rollback changed, by comparing the cluster's objects before and
// after it. It retires the probes whose Service or route is gone, and watches added workloads.

import { findRole, watchesWholeApplication } from "../../../../core/application/roles.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { serviceParams } from "../../../../probes/kinds/service.ts";
import type { WorkingProbe } from "../../../../probes/service/working-probe.ts";
import type { ObserveRun } from "../../../../runner/run/observer.ts";
import type { StepContext } from "../../../../runner/steps/context.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import { isReleaseChange, isReleaseStep } from "../../core/release-acts.ts";
import { compareClaims } from "./compare-claims.ts";
import { listRestartedData } from "./compare-data.ts";
import {
  findWithdrawn,
  listClosedPorts,
  listSwitchedServices,
  watchDestinations,
} from "./compare-destinations.ts";
import { listEdits } from "./compare-pods.ts";
import { comparePolicies } from "./compare-policies.ts";
import { compareRoutes } from "./compare-routes.ts";
import { compareSecrets } from "./compare-secrets.ts";
import { isAbsent, readSnapshot, type Snapshot } from "./read-snapshot.ts";

/** A node may act on a change before the runner hears of it. */
const WATCH_LAG_MS = 1000;

type Run = Pick<StepContext, "journal" | "live">;

interface Followed {
  readonly kube: KubeClient;
  /** Whether each workload gets a verdict. A team's own playbook may have no probe for that. */
  readonly judgesWorkloads: boolean;
  readonly findRole: (workload: string) => ReturnType<typeof findRole>;
  readonly probes: Set<WorkingProbe>;
  readonly watched: Set<string>;
}

interface Comparison {
  readonly step: string;
  readonly before: Snapshot;
  readonly after: Snapshot;
  readonly fromMs: number;
  readonly changedAtMs: ReadonlyMap<string, number>;
}

export const observeRelease: ObserveRun = ({ playbook, target: { kube } }) => {
  const probe = playbook.probes.find(watchesWholeApplication);
  if (kube === null || !playbook.method.some(isReleaseStep)) return undefined;
  const { workloads = "all", bystanders } = serviceParams.parse(probe?.params ?? {});
  const followed: Followed = {
    kube,
    judgesWorkloads: probe !== undefined,
    findRole: (name) => findRole({ workloads, bystanders }, name),
    probes: new Set(),
    watched: new Set(),
  };
  return {
    onEvent: ({ type, data }) => {
      if (type === "workload.watched") followed.watched.add(data.traits.name);
    },
    start: ({ journal }) => ({
      onPlaced: ({ watched }, { working }) => {
        if (watched !== undefined) for (const each of working) followed.probes.add(each);
      },
      watchOp: (op, step, live, signal) =>
        isReleaseChange(op) ? watchChange(followed, { journal, live }, step, signal) : undefined,
    }),
  };
};

async function watchChange(
  followed: Followed,
  context: Run,
  step: string,
  signal: AbortSignal,
): Promise<AsyncDisposable> {
  const { kube, probes } = followed;
  const { journal } = context;
  const watch = watchDestinations(kube, [...probes], journal.nowMs);
  const before = await orUnknown(readSnapshot(kube, signal));
  const fromMs = journal.nowMs();
  return {
    [Symbol.asyncDispose]: async () => {
      watch[Symbol.dispose]();
      if (signal.aborted) return;
      const after = before && (await orUnknown(readSnapshot(kube, signal, before)));
      if (before === null || after === null) {
        journal.append({
          type: "release.compared",
          data: { step, claims: [], secrets: [], isUnread: true },
        });
        return;
      }
      const comparison = { step, before, after, fromMs, changedAtMs: watch.changedAtMs };
      retireProbes(followed, comparison, context);
      recordChanges(followed, comparison, context);
    },
  };
}

function retireProbes(
  { probes }: Followed,
  { before, after, fromMs, changedAtMs }: Comparison,
  { journal, live }: Run,
): void {
  for (const each of probes) {
    const withdrawn = findWithdrawn(each, before, after);
    if (withdrawn === undefined) continue;
    const { probe } = each.placed;
    const atMs = Math.max(fromMs, (changedAtMs.get(withdrawn) ?? 0) - WATCH_LAG_MS);
    journal.append({ type: "probe.retired", data: { probe, atMs } });
    live.drop(probe);
    probes.delete(each);
  }
}

function recordChanges(
  followed: Followed,
  { step, before, after, changedAtMs }: Comparison,
  { journal }: Run,
): void {
  const running = [...after.workloads.values()].map(({ traits }) => traits);
  for (const traits of running.filter(
    ({ name }) => followed.judgesWorkloads && !followed.watched.has(name),
  ))
    journal.append({
      type: "workload.watched",
      data: {
        traits,
        probes: [],
        role: followed.findRole(traits.name),
        isWorker: true,
        isAdded: true,
      },
    });
  const claims = compareClaims(before, after);
  journal.append({
    type: "release.compared",
    data: {
      step,
      claims,
      restarted: listRestartedData(before, after, claims),
      secrets: compareSecrets(before, after),
      edited: listEdits(before, after),
      running: running.filter(({ pods }) => pods.length > 0),
      absent: [...followed.watched].filter((name) => isAbsent(after, name)),
      routes: compareRoutes(before.rules, after.rules),
      policies: comparePolicies(before, after),
      closed: listClosedPorts(before, after, changedAtMs),
      switched: listSwitchedServices(before, after).flatMap((service) => {
        const atMs = changedAtMs.get(`Service ${service}`);
        return atMs === undefined ? [] : [{ service, atMs }];
      }),
    },
  });
}
