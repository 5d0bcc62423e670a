// Journals what happened to the pods behind each Service whose requests failed, and which other
// workloads lost replicas to a restart.

import type { KubeClient } from "../../core/kube/client.ts";
import { findPreemption } from "../../core/kube/eviction/preemptions.ts";
import { findCondition, objectName, type Pod, type Service } from "../../core/kube/objects.ts";
import { podOwnerName } from "../../core/kube/pod-owner.ts";
import { isPodHealthy } from "../../core/kube/pod-status.ts";
import { selects } from "../../core/kube/service-selector.ts";
import { isSystemNamespace } from "../../core/kube/workload-status.ts";
import type { Playbook } from "../../core/playbook.ts";
import { isReplicasProbe } from "../../core/probe-traits.ts";
import { declaredProbe } from "../../core/records/customers.ts";
import type { PodFate } from "../../core/records/pod-fates.ts";
import { readJournal } from "../../journal/journal.ts";
import { countFailures } from "../../measure/failure-reasons.ts";
import { collect } from "../../measure/fold/collect.ts";
import { say } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { deadline, wallNow } from "../../util/clock.ts";
import { memoize } from "../../util/memoize.ts";
import { appendIfPossible } from "../acts.ts";
import type { StepContext } from "../steps/context.ts";
import type { Baseline } from "./read.ts";

const READ_WITHIN_MS = 15_000;
const MAX_WORKLOADS = 20;

/** Journals `pods.explained`. That only explains a verdict, so what can't be read is left out. */
export async function reportPodFates(
  written: Playbook,
  { target: { kube }, journal }: Pick<StepContext, "target" | "journal">,
  baseline: Baseline | null,
  giveUp: AbortSignal,
): Promise<void> {
  if (kube === null || baseline === null) return;
  const failed = listFailures(written, journal.file);
  const workloads = failed.workloads.slice(0, MAX_WORKLOADS);
  using limit = deadline(say`recovery`, READ_WITHIN_MS, giveUp);
  const fates = [
    ...(await readFates(kube, workloads, baseline.sinceMs, limit.signal)),
    ...(failed.lacksReplicas ? await readRestarts(kube, baseline, limit.signal) : [])
      .filter(({ workload }) => !workloads.includes(workload))
      .slice(0, MAX_WORKLOADS),
  ];
  const startedAtMs = wallNow().getTime() - journal.nowMs();
  const found = fates.map((fate) => ({ ...fate, atMs: Math.round(fate.atMs - startedAtMs) }));
  if (found.length > 0) appendIfPossible(journal, { type: "pods.explained", data: { found } });
}

/** A probe that selects workloads is left out, because each of those gets its own diagnosis. */
function listFailures(
  { probes }: Playbook,
  file: string,
): { readonly workloads: readonly string[]; readonly lacksReplicas: boolean } {
  const isPlain = (probe: string): boolean =>
    probes.some(
      ({ id, params }) => id === declaredProbe(probe) && params["workloads"] === undefined,
    );
  const { placed, series } = collect(readJournal(file).events);
  const hasFailed = (probe: string): boolean =>
    series.some(
      (each) => each.probe === probe && Object.keys(countFailures(each, 0, Infinity)).length > 0,
    );
  const workloads = placed
    .filter(({ probe }) => isPlain(probe) && hasFailed(probe))
    .flatMap((each) => each.workloads ?? []);
  const lacksReplicas = series.some(
    ({ probe, type }) => isReplicasProbe(type) && isPlain(probe) && hasFailed(probe),
  );
  return { workloads: [...new Set(workloads)], lacksReplicas };
}

/** Restarts in the team's workloads that worked before the run. */
async function readRestarts(
  kube: KubeClient,
  { working, sinceMs }: Baseline,
  signal: AbortSignal,
): Promise<readonly PodFate[]> {
  const pods = (await orUnknown(kube.list<Pod>("pods", { cached: true }, signal)))?.items ?? [];
  const worked = new Set(working.map(({ name }) => name));
  const own = pods.filter(({ metadata }) => !isSystemNamespace(metadata.namespace));
  return [...Map.groupBy(own, podOwnerName)].flatMap(([workload, same]) =>
    worked.has(workload) ? findRestart(workload, same, sinceMs) : [],
  );
}

/** Their times are by the wall clock. */
async function readFates(
  kube: KubeClient,
  workloads: readonly string[],
  sinceMs: number,
  signal: AbortSignal,
): Promise<readonly PodFate[]> {
  const listPods = memoize((namespace: string) =>
    orUnknown(kube.list<Pod>("pods", { namespace }, signal)),
  );
  const listServices = memoize((namespace: string) =>
    orUnknown(kube.list<Service>("services", { namespace }, signal)),
  );
  const fates: PodFate[] = [];
  for (const workload of workloads) {
    const [namespace = "", name = ""] = workload.split("/");
    const atMs = await orUnknown(findPreemption(kube, { namespace, name }, sinceMs, signal));
    if (atMs !== null) fates.push({ kind: "preempted", workload, atMs });
    const all = (await listPods(namespace))?.items ?? [];
    const pods = all.filter((pod) => podOwnerName(pod) === workload);
    fates.push(
      ...findRestart(workload, pods, sinceMs),
      ...findReplacement(workload, pods, (await listServices(namespace))?.items ?? [], sinceMs),
    );
  }
  return fates;
}

function findRestart(workload: string, pods: readonly Pod[], sinceMs: number): readonly PodFate[] {
  const ends = pods
    .flatMap(({ spec, status }) =>
      (status?.containerStatuses ?? []).map(({ lastState }) => ({
        node: spec?.nodeName ?? "",
        atMs: Date.parse(lastState?.terminated?.finishedAt ?? ""),
        exitCode: lastState?.terminated?.exitCode ?? 0,
      })),
    )
    .filter(({ atMs }) => atMs >= sinceMs)
    .toSorted((a, b) => a.atMs - b.atMs);
  const [first] = ends;
  if (first === undefined) return [];
  const nodes = [...new Set(ends.map(({ node }) => node))];
  return [{ kind: "restarted", workload, atMs: first.atMs, nodes, exitCode: first.exitCode }];
}

function findReplacement(
  workload: string,
  pods: readonly Pod[],
  services: readonly Service[],
  sinceMs: number,
): readonly PodFate[] {
  const created = pods.filter(
    ({ metadata }) => Date.parse(metadata.creationTimestamp ?? "") >= sinceMs,
  );
  const atMs = Math.max(
    ...created.map((pod) => Date.parse(findCondition(pod, "Ready")?.lastTransitionTime ?? "")),
  );
  if (!Number.isFinite(atMs) || !created.every(isPodHealthy)) return [];
  const hasReadinessProbe = created.some(({ spec }) =>
    spec?.containers?.some(({ readinessProbe }) => readinessProbe !== undefined),
  );
  // A headless Service publishes unready pods on purpose, so that they can find each other.
  const unready = services.find(
    (service) =>
      service.spec?.publishNotReadyAddresses === true &&
      service.spec.clusterIP !== "None" &&
      created.some((pod) => selects(service, pod)),
  );
  const unreadyService = unready && { unreadyService: objectName(unready) };
  const nodes = [...new Set(created.flatMap(({ spec }) => spec?.nodeName ?? []))];
  const hook = created.some(({ spec }) =>
    spec?.containers?.some(({ lifecycle }) => lifecycle?.preStop !== undefined),
  ) && { hasPreStop: true as const };
  return [
    { kind: "replaced", workload, atMs, hasReadinessProbe, ...hook, nodes, ...unreadyService },
  ];
}
