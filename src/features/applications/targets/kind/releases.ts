// Upgrades the application on a kind cluster or rolls it back, and keeps the record of what is
// deployed up to date. A release is a list of sources: charts, Kustomize folders or manifests.

import type { DeployedSource } from "../../../../core/application/deploy.ts";
import { isBeingDeleted } from "../../../../core/kube/deletion.ts";
import type { Pod } from "../../../../core/kube/objects.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import type { DeployedReleases } from "../../../../core/target/releases.ts";
import { readDeployed, writeDeployed } from "../../../../targets/kind/deployed.ts";
import { shellWords } from "../../../../util/shell-words.ts";
import { whileAdmitting } from "../../deploy/admit-probes.ts";
import { listRunningImages, listSecrets, recordSource } from "../../deploy/deploy.ts";
import { listAllObjects } from "../../deploy/documents.ts";
import { changeRelease } from "../../deploy/release/change.ts";
import { compareCronJobs, isSuspended } from "../../deploy/release/changed-cron-jobs.ts";
import { diffObjects } from "../../deploy/release/changed-objects.ts";
import { readRevision } from "../../deploy/release/helm-stages.ts";
import { indexObjects } from "../../deploy/release/kubectl-stages.ts";
import {
  planStages,
  replacingStuckPods,
  type SourcePair,
} from "../../deploy/release/plan-stages.ts";
import type { Rendered } from "../../deploy/render.ts";
import { createMask } from "../../deploy/secrets.ts";
import { mergeRecords, sourceKey } from "./merge-records.ts";

interface Cluster {
  readonly home: string;
  readonly name: string;
  readonly kubeconfig: string;
}

/**
 * Returns the old and the new release, with the means to change from one to the other. `sources`
 * must be installed and recorded already. An upgrade replaces the last of them with `next`.
 */
export async function openReleases(
  sources: readonly Rendered[],
  next: readonly Rendered[],
  { home, name, kubeconfig }: Cluster,
  signal: AbortSignal,
): Promise<DeployedReleases> {
  const shared = sources.slice(0, -next.length);
  const pairs = await Promise.all(
    sources.slice(shared.length).map(async (old, index): Promise<SourcePair> => {
      const revision = old.type === "chart" ? await readRevision(old, kubeconfig, signal) : null;
      return { old, new: next[index] ?? old, revision };
    }),
  );
  const mask = createMask(listSecrets([...sources, ...next]));
  const first = readDeployed(home, name) ?? { sources: [], images: [] };
  const oldKeys = new Set(pairs.map(({ old }) => sourceKey(recordRendered(old))));
  const isOld = (source: DeployedSource): boolean => oldKeys.has(sourceKey(source));
  const before = { ...first, upgradeTo: next.map(recordRendered) };
  writeDeployed(home, name, before);

  const hasChangedHook = diffObjects(
    indexObjects(sources),
    indexObjects([...shared, ...next]),
  ).some(
    ({ object: { kind, metadata } }) =>
      ["Job", "Pod"].includes(kind) && /upgrade/.test(metadata.annotations?.["helm.sh/hook"] ?? ""),
  );
  let installed: "old" | "new" | null = "old";
  let touched: readonly string[] = [];
  const change: DeployedReleases["change"] = async (op, access, within) => {
    const { kube } = access;
    const context = { ...access, mask, hasChangedHook, timeoutMs: op.timeoutMs };
    const stages = planStages({ shared, pairs }, op.to, context).map((stage) =>
      installed === null ? replacingStuckPods(stage, touched, kube) : stage,
    );
    installed = null;
    writeDeployed(home, name, { ...before, isPartial: true });
    const changed = await whileAdmitting(
      kube,
      () => changeRelease(op, stages, context, within),
      within,
    );
    touched = [...changed.workloads.replaced, ...changed.workloads.stuck];
    if (changed.status !== "done") return changed;
    if (op.to === "old") writeDeployed(home, name, before);
    else {
      const { items } = await retryRead(() => kube.list<Pod>("pods", {}, within), within);
      const pods = items.filter((pod) => !isBeingDeleted(pod));
      const objects = [...shared, ...next].flatMap(({ documents }) => listAllObjects(documents));
      const after = mergeRecords(
        first.sources.filter((source) => !isOld(source)),
        { sources: next.map(recordRendered), images: listRunningImages(pods, objects) },
        first.images.filter(({ isLoaded }) => isLoaded),
      );
      writeDeployed(home, name, { ...first, ...after, upgradedFrom: first.sources.filter(isOld) });
    }
    installed = op.to;
    return changed;
  };
  const nameRelease = (side: "old" | "new"): string =>
    pairs.map((pair) => pair[side].label).join(", ");
  return {
    names: { old: nameRelease("old"), new: nameRelease("new") },
    installed: () => installed,
    canChange: (to) => installed !== null && installed !== to,
    isSealed: first.seal !== undefined,
    changingCronJobs: listChangingCronJobs(sources, [...shared, ...next]),
    change,
    describe: ({ to }) => pairs.map((pair) => shellWords(describeCall(pair, to))).join("; "),
  };
}

function listChangingCronJobs(
  from: readonly Rendered[],
  to: readonly Rendered[],
): readonly string[] {
  return compareCronJobs([...indexObjects(from).values()], [...indexObjects(to).values()]).flatMap(
    ({ name, old, now }) => (old && now && !isSuspended(now) ? [name] : []),
  );
}

/** Describes a source for the cluster's record. Like `helm get manifest`, it leaves out hooks. */
function recordRendered(source: Rendered): DeployedSource {
  const objects = listAllObjects(source.documents).filter(
    ({ metadata }) => source.type !== "chart" || !metadata.annotations?.["helm.sh/hook"],
  );
  return recordSource(source, objects);
}

/** The helm or kubectl call that a plan shows. It leaves out the values, which may be secret. */
function describeCall(pair: SourcePair, to: "old" | "new"): readonly string[] {
  const { type, label, release, namespace } = pair[to];
  const where = `--namespace=${namespace}`;
  if (release === null)
    return ["kubectl", "apply", where, type === "manifests" ? "-f" : "-k", label];
  return to === "new"
    ? ["helm", "upgrade", "--reset-values", where, release, label]
    : ["helm", "rollback", where, release, `${pair.revision}`];
}
