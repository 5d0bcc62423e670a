// Restores a Velero backup next to the original.

import { isolation } from "../../../../core/backup/isolation.ts";
import { type KubeClient, type KubeConnection, STEP_LABEL } from "../../../../core/kube/client.ts";
import { objectName, type Pod } from "../../../../core/kube/objects.ts";
import { podReferences } from "../../../../core/kube/pod-references.ts";
import type { OpOf } from "../../../../core/operations/index.ts";
import { counted, say } from "../../../../text/say.ts";
import { monoMs, wallNow } from "../../../../util/clock.ts";
import { formatDuration } from "../../../../util/duration.ts";
import { reportProgress } from "../../../../util/op-progress.ts";
import { type BackupInspection, finding } from "../../core/inspection.ts";
import { type RestoreSummary, summarizeRestore } from "../../core/restored.ts";
import {
  findVeleroBackup,
  jobFailure,
  scratchNamespace,
  type VeleroJob,
} from "../../core/velero.ts";
import { copyName, makeScratch } from "../scratch.ts";
import { isAllowedVolume, RESTORED_KINDS } from "./allowed.ts";
import { type Backup, readBackup } from "./backup.ts";
import { compareObjects, relevantErrors, thingName } from "./compare.ts";
import type { SavedObject } from "./contents.ts";
import { listTransfers } from "./discard.ts";
import { diskIds, raiseFence } from "./fence.ts";
import { type VeleroFiles, veleroFiles } from "./files.ts";
import {
  countObjects,
  findMissingFromBackup,
  missingReferences,
  readOriginal,
} from "./missing-objects.ts";
import {
  flagged,
  missing,
  type Outcome,
  outcomeFindings,
  outcomeToThing,
  unchecked,
} from "./outcome.ts";
import { modifierRules } from "./rules.ts";
import { readSeries } from "./series.ts";
import { type ExistingVolume, isNative, planStorage, type StorageClass } from "./storage.ts";
import {
  type Claim,
  compareOtherTransfers,
  compareVolume,
  countFiles,
  dataVolumes,
  unlistedVolumes,
} from "./volumes.ts";
import { listInNamespaces, watchRestore } from "./wait.ts";

type Op = OpOf<"kube.restoreVelero">;

const LIST_MS = 30_000;
/** A ConfigMap holds 1 MiB. */
const MAX_RULES_BYTES = 1_000_000;

const ISOLATION = {
  idle: say`the backup was restored into scratch namespaces restricted by an admission policy; the pods were kept idle, so the application was not started`,
  isolated: say`the backup was restored into scratch namespaces restricted by an admission policy; the pods ran behind a verified network policy`,
  open: say`the backup was restored into scratch namespaces restricted by an admission policy; the pods ran without network isolation`,
};

interface Found extends Partial<Pick<BackupInspection, "amounts" | "findings" | "isolation">> {
  readonly outcomes: readonly Outcome[];
  readonly tookMs?: number;
}

/**
 * Restores the backup, and compares the copy with it. Anything that is not restored becomes a
 * finding in the evidence, not an error.
 */
export async function restoreVelero(
  op: Op,
  kube: KubeClient,
  api: KubeConnection | null,
  signal: AbortSignal,
): Promise<RestoreSummary & { readonly inspection: BackupInspection }> {
  const startedAt = wallNow().toISOString();
  const job = await findVeleroBackup(kube, op.velero, op.from, signal);
  const series = await readSeries(op.from, job, kube, signal);
  const {
    outcomes,
    tookMs = 0,
    amounts = null,
    findings = [],
    isolation: fenced = null,
  } = await rehearse(op, job, kube, api, signal);
  const [source, dataAt] = [`velero://${job.metadata.name}`, job.status?.startTimestamp ?? null];
  return {
    ...summarizeRestore(
      { of: "backup", source, takenAt: dataAt, tookMs },
      outcomes.map(outcomeToThing),
      op.ignore,
    ),
    inspection: {
      ...series,
      kind: "velero",
      source,
      dataAt,
      datedBy: "content",
      startedAt,
      isolation: fenced,
      findings: [...series.findings, ...outcomeFindings(outcomes, op.ignore), ...findings],
      amounts,
    },
  };
}

async function rehearse(
  op: Op,
  job: VeleroJob,
  kube: KubeClient,
  api: KubeConnection | null,
  signal: AbortSignal,
): Promise<Found> {
  const failure = jobFailure(job);
  if (failure !== null)
    return { outcomes: [missing("whole", `Backup ${job.metadata.name}`, failure)] };
  const files = await veleroFiles(job, kube, api, signal);
  const { backup, problems } = await readBackup(op, job, files);
  if (backup === null) return { outcomes: problems };

  const { namespaces, listed, objects } = backup;
  const originals = [];
  for (const namespace of namespaces)
    originals.push(await readOriginal(namespace, objects, job, kube, signal));
  const needed = missingReferences(objects, listed);
  const lacked = originals.flatMap((original) =>
    original === null ? [] : findMissingFromBackup(original, listed, job),
  );
  const gaps = [
    ...needed,
    ...lacked.filter(({ what }) => !needed.some((one) => one.what === what)),
  ];
  const isNamed = (namespace: string): boolean =>
    [...op.namespaces, ...(job.spec?.includedNamespaces ?? [])].includes(namespace);
  const counts = originals.flatMap((original, at) => {
    const namespace = namespaces[at] ?? "";
    const amounts = countObjects(namespace, listed, objects, original, job);
    // Most clusters have an unused namespace, which should not count against a cluster-wide backup.
    return amounts.length === 1 && !isNamed(namespace) ? [] : amounts;
  });

  const copy = await restoreCopy(op, job, backup, files, kube, signal);
  const resolved = say`the backup contains every Secret, ConfigMap, ServiceAccount and PVC that its workloads need`;
  return {
    ...copy,
    outcomes: [...problems, ...gaps, ...copy.outcomes],
    findings: [
      ...(copy.findings ?? []),
      ...(needed.length === 0 ? [finding("enough", "yes", resolved)] : []),
    ],
    amounts: copy.amounts ? [...counts, ...copy.amounts] : null,
  };
}

async function restoreCopy(
  op: Op,
  job: VeleroJob,
  backup: Backup,
  files: VeleroFiles,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<Found> {
  const { namespaces, listed, objects, volumes } = backup;
  const [scratch, isIdle] = [namespaces.map(scratchNamespace), op.workloads === "idle"];
  const [classes, existing] = await Promise.all([
    kube.list<StorageClass>("storageclasses", {}, signal),
    kube.list<ExistingVolume>("persistentvolumes", { deadlineMs: LIST_MS }, signal),
  ]);
  const claims = objects.filter(({ kind }) => kind === "PersistentVolumeClaim");
  const storage = planStorage({
    claims,
    volumes,
    classes: classes.items,
    existing: existing.items,
    requestedClass: op.storageClass,
  });
  if (storage.problems.length > 0) return { outcomes: storage.problems };
  const rules = JSON.stringify(
    modifierRules({ objects, volumes, storage, idleImage: isIdle ? op.image : null }),
  );
  if (Buffer.byteLength(rules) > MAX_RULES_BYTES)
    return {
      outcomes: [
        unchecked(
          "Velero",
          say`the backup has too many objects for one rehearsal`,
          say`select fewer namespaces with --namespaces`,
        ),
      ],
    };

  await makeScratch(op, scratch, kube, signal);
  const snapshots = volumes.filter(isNative);
  const native = {
    claims: snapshots.map(
      ({ pvcNamespace = "", pvcName }) => `${scratchNamespace(pvcNamespace)}/${pvcName}`,
    ),
    volumes: snapshots.flatMap(({ pvName }) => pvName ?? []),
  };
  const handles = objects
    .filter(({ metadata }) => native.volumes.includes(metadata.name))
    .flatMap(diskIds);
  await raiseFence({ ...op, scratch, classes: storage.classes, native, handles }, kube, signal);
  reportProgress(
    say`Velero is restoring "${job.metadata.name}"; Firedrill verified that the restored copy can mount only its own volumes`,
  );

  const startedMs = monoMs();
  await createRestore(op, job.metadata.name, namespaces, rules, kube, signal);
  const held = new Set(
    listed.map((one) => thingName({ ...one, namespace: scratchNamespace(one.namespace) })),
  );
  // An idle pod keeps its volumes, but mounts no Secret or ConfigMap.
  const lacks = (pod: Pod): string | undefined =>
    (isIdle ? [] : podReferences(pod))
      .filter(
        (one) =>
          one.kind !== "PersistentVolumeClaim" &&
          !held.has(thingName({ ...one, namespace: pod.metadata.namespace ?? "" })),
      )
      .map(({ kind, name }) => `${kind} ${name}`)[0];
  const { restore, pods, obstacles, lateIn, isHindered } = await watchRestore(
    op,
    scratch,
    lacks,
    kube,
    signal,
  );
  const ran = {
    tookMs: monoMs() - startedMs,
    isolation: isolation("cluster", ISOLATION[op.workloads]),
  };
  const late = lateIn === null ? [] : [lateRestore(op, lateIn, isHindered)];
  const stopped = jobFailure(restore);
  if (stopped !== null)
    return {
      ...ran,
      outcomes:
        late.length > 0
          ? late
          : [unchecked("Velero", stopped, say`find the cause in Velero's log, and fix it`)],
    };

  const transfers = (await listTransfers(op, kube, signal)).map(({ transfer }) => transfer);
  const data = dataVolumes(objects, [...volumes, ...unlistedVolumes(objects, volumes, transfers)]);
  const [created, results, copied, counts] = await Promise.all([
    files.fetch("RestoreResourceList", copyName(op.tag)),
    files.fetch("RestoreResults", copyName(op.tag)),
    listInNamespaces<Claim>(scratch, "persistentvolumeclaims", kube, signal),
    countFiles(data, isIdle ? pods : [], kube, signal),
  ]);
  const filled = data.map((volume) => compareVolume(volume, { transfers, claims: copied, counts }));
  const errors = relevantErrors(results, [...namespaces, ...scratch]);
  const compared = compareObjects({
    listed,
    created,
    errors,
    pods,
    obstacles,
    altered: alteredPods(backup),
    isIdle,
  });
  const countBack = (all: readonly Outcome[]): number =>
    all.filter(({ state }) => state === "back").length;
  const ofVolumes = filled.map(({ outcome }) => outcome);
  const summary = say`Velero restored ${counted(countBack(compared), "object")} and ${counted(countBack(ofVolumes), "volume")}`;
  return {
    ...ran,
    outcomes: [
      ...late,
      ...ofVolumes,
      ...compareOtherTransfers(objects, data, transfers),
      ...compared,
      ...(isIdle ? [] : skippedHooks(backup)),
    ],
    findings: [finding("whole", "yes", summary)],
    amounts: filled.flatMap(({ amounts }) => amounts),
  };
}

/**
 * Exceeding `within` misses the user's objective, unless the restore was waiting on this cluster.
 */
function lateRestore({ timeoutMs }: Op, phase: string, isHindered: boolean): Outcome {
  const note = say`the restore was still in phase ${phase} after ${formatDuration(timeoutMs)}`;
  const advice = say`allow more time with --within`;
  return phase === "New" || isHindered
    ? unchecked("Velero", note, advice)
    : missing("whole", "Velero", note, advice);
}

function hasHook({ kind, metadata }: SavedObject): boolean {
  return (
    kind === "Pod" &&
    Object.keys(metadata.annotations ?? {}).some((key) =>
      key.startsWith("post.hook.restore.velero.io/"),
    )
  );
}

function skippedHooks({ objects }: Backup): readonly Outcome[] {
  return objects
    .filter(hasHook)
    .map((pod) =>
      flagged("whole", `Hook ${objectName(pod)}`, say`restore hooks are skipped in a rehearsal`),
    );
}

function alteredPods({ objects }: Backup): ReadonlySet<string> {
  const altered = objects.filter(
    (one) =>
      hasHook(one) || (one.kind === "Pod" && !(one.spec?.volumes ?? []).every(isAllowedVolume)),
  );
  return new Set(
    altered.map(({ metadata }) => `${scratchNamespace(metadata.namespace ?? "")}/${metadata.name}`),
  );
}

async function createRestore(
  op: Op,
  backupName: string,
  namespaces: readonly string[],
  rules: string,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<void> {
  const metadata = {
    name: copyName(op.tag),
    namespace: op.velero,
    labels: { [STEP_LABEL]: op.tag },
  };
  await kube.create("configmaps", { metadata, data: { rules } }, {}, signal);
  // Velero runs one restore at a time and would wait four hours for a volume. This timeout applies
  // even if we die.
  const timeout = `${Math.ceil(op.timeoutMs / 1000)}s`;
  const spec = {
    backupName,
    includedNamespaces: namespaces,
    namespaceMapping: Object.fromEntries(namespaces.map((each) => [each, scratchNamespace(each)])),
    includedResources: Object.values(RESTORED_KINDS),
    existingResourcePolicy: "none",
    itemOperationTimeout: timeout,
    resourceModifier: { kind: "configmap", name: metadata.name },
  };
  const annotations = { "velero.io/pod-volume-timeout": timeout };
  await kube.create(
    "restores.velero.io",
    { metadata: { ...metadata, annotations }, spec },
    {},
    signal,
  );
}
