// Gives each workload that has settings in the suite an objective of its own, in place of the
// playbook's one limit for all requests.

import type { RequestBound } from "../../../../core/application/workload-settings.ts";
import { countsRequests, isServiceRto, type ObjectiveSpec } from "../../../../core/objective.ts";
import type { Collected } from "../../../../measure/fold/collect.ts";
import { type Evidence, pickTimelines } from "../../../../measure/recovery.ts";
import { listWorkloadFacts, type WorkloadFacts } from "../workload-facts.ts";
import { findExcuse } from "./downtime.ts";

type Threshold = ObjectiveSpec["promise"];

export function refineObjectives(
  collected: Collected,
  evidence: Evidence,
): readonly ObjectiveSpec[] {
  const all = listWorkloadFacts(collected);
  const limited = all.filter(hasOwnRules);
  if (limited.length === 0) return collected.objectives;
  const listProbes = (some: readonly WorkloadFacts[]): ReadonlySet<string> =>
    new Set(some.flatMap(({ watched }) => watched.probes));
  // A Service in front of several workloads keeps the playbook's limit if one of them does.
  const taken = listProbes(limited).difference(
    listProbes(all.filter((each) => !limited.includes(each))),
  );
  const shared = collected.objectives.filter(limitsRequests);
  const listBound = (spec: ObjectiveSpec): readonly string[] =>
    pickTimelines(evidence, spec.probes).timelines.map(({ series }) => series.probe);
  const remaining = collected.objectives.flatMap((spec) => {
    const bound = shared.includes(spec) ? listBound(spec) : [];
    if (!bound.some((probe) => taken.has(probe))) return spec;
    const { absent } = pickTimelines(evidence, spec.probes);
    const probes = [...bound.filter((probe) => !taken.has(probe)), ...absent];
    return probes.length === 0 ? [] : { ...spec, probes };
  });
  const own = limited.flatMap((facts) => {
    const { traits, probes, limits = {} } = facts.watched;
    const promise = toThreshold(limits);
    const replaced =
      promise === undefined
        ? shared.filter((spec) => listBound(spec).some((probe) => probes.includes(probe)))
        : [{ id: "limit", promise, step: null, source: "spec.workloads in the suite" }];
    const { spans } = findExcuse(facts, all, collected, evidence);
    const accept = (limits.accept ?? []).map((known) => ({
      bound: toThreshold(known) ?? ("until-undo" as const),
      reason: known.reason,
    }));
    return replaced.map((spec) => ({
      ...spec,
      id: `${spec.id}@${traits.name}`,
      workload: traits.name,
      probes,
      ...(spans.length > 0 && { except: spans }),
      ...(accept.length > 0 && { accept }),
    }));
  });
  return [...remaining, ...own];
}

/** A latency limit is about something else than failing, so it stays as it is. */
function limitsRequests(spec: ObjectiveSpec): boolean {
  return isServiceRto(spec) || (countsRequests(spec.promise) && spec.promise.kind !== "latency");
}

function hasOwnRules({ watched: { probes, limits = {} }, release }: WorkloadFacts): boolean {
  const { accept = [], dependsOn = [] } = limits;
  const hasRules = toThreshold(limits) !== undefined || accept.length + dependsOn.length > 0;
  return hasRules && probes.some((probe) => release?.retired.includes(probe) !== true);
}

function toThreshold({ downForMs, failedRequests }: RequestBound): Threshold | undefined {
  if (downForMs !== undefined) return { kind: "rto", of: "serviceRestored", limitMs: downForMs };
  return failedRequests === undefined
    ? undefined
    : { kind: "failed-requests", limit: failedRequests };
}
