// Finds what a backup lacks: objects that its workloads need, and objects that the live original
// has.

import { COMPARED_RESOURCES } from "../../../../core/backup/restore-options.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { isBeingDeleted } from "../../../../core/kube/deletion.ts";
import { selectorMatches } from "../../../../core/kube/label-selector.ts";
import { KUBE_RESOURCES, type KubeObject, objectName } from "../../../../core/kube/objects.ts";
import { podReferences } from "../../../../core/kube/pod-references.ts";
import { unlessRefused } from "../../../../operations/kube/residue/webhooks.ts";
import { joinNames } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import type { Amount } from "../../core/inspection.ts";
import { EXCLUDED_LABEL, jobStartTime, type VeleroJob } from "../../core/velero.ts";
import { isClusterManaged, type Listed, thingName } from "./compare.ts";
import { hasFinished, isEphemeralClaim, type SavedObject } from "./contents.ts";
import { flagged, missing, type Outcome } from "./outcome.ts";

const LIST_MS = 30_000;
const WORKLOADS = ["Deployment", "StatefulSet", "DaemonSet", "CronJob", "ReplicaSet", "Pod"];
/** Controllers derive these from other objects, and their number changes with each rollout. */
const DERIVED =
  /^(ReplicaSet|ControllerRevision|PodMetrics|CiliumEndpoint) |^ServiceAccount .*\/default$/;
const SHORT_NAMES: Readonly<Record<string, string>> = {
  ConfigMap: "cm",
  CronJob: "cj",
  DaemonSet: "ds",
  Deployment: "deploy",
  PersistentVolumeClaim: "pvc",
  Service: "svc",
  ServiceAccount: "sa",
  StatefulSet: "sts",
};

/** A claim is reported under its volume's name, so that one entry in `ignore` covers both. */
function reportedName(kind: string, namespace: string, name: string): string {
  return thingName({ kind: kind === "PersistentVolumeClaim" ? "Volume" : kind, namespace, name });
}

export function missingReferences(
  objects: readonly SavedObject[],
  listed: readonly Listed[],
): readonly Outcome[] {
  const held = new Set(listed.map(thingName));
  const needs = WORKLOADS.flatMap((kind) => objects.filter((object) => object.kind === kind))
    // An old ReplicaSet may refer to what a later release has removed.
    .filter(
      (object) =>
        !hasFinished(object) && !(object.kind === "ReplicaSet" && object.spec?.replicas === 0),
    )
    .flatMap((object) => {
      const { namespace = "", ownerReferences = [] } = object.metadata;
      const isOwned = ownerReferences.some((owner) => held.has(thingName({ ...owner, namespace })));
      return podReferences(object).map((reference) => ({
        ...reference,
        namespace,
        by: `${object.kind} ${object.metadata.name}`,
        isOwned,
      }));
    })
    .filter((need) => !held.has(thingName(need)));
  return [
    ...Map.groupBy(needs, ({ kind, namespace, name }) => reportedName(kind, namespace, name)),
  ].map(([what, all]) => {
    const owners = all.filter(({ isOwned }) => !isOwned);
    const users = joinNames((owners.length > 0 ? owners : all).map(({ by }) => by));
    return missing(
      "enough",
      what,
      say`the object is not in the backup, but is needed by ${users}`,
      say`include the object in the backup, or accept its absence with --ignore "${what}"`,
    );
  });
}

interface Original {
  readonly namespace: string;
  /** The kinds that could be listed. */
  readonly kinds: readonly string[];
  /** Metadata only, for objects older than the backup. */
  readonly objects: readonly KubeObject[];
}

/**
 * Lists the objects of the live namespace. Null unless this cluster has the same namespace (by uid)
 * that was backed up.
 */
export async function readOriginal(
  namespace: string,
  objects: readonly SavedObject[],
  backup: VeleroJob,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<Original | null> {
  const saved = objects.find(
    ({ kind, metadata }) => kind === "Namespace" && metadata.name === namespace,
  );
  const live = await kube.get("namespaces", namespace, {}, signal);
  if (live === null || live.metadata.uid !== saved?.metadata.uid) return null;
  const [kinds, found]: [string[], KubeObject[]] = [[], []];
  for (const resource of COMPARED_RESOURCES) {
    const { kind } = KUBE_RESOURCES[resource];
    const list = await unlessRefused(null, signal, async () =>
      kube.list(resource, { namespace, deadlineMs: LIST_MS }, signal),
    );
    if (list === null) continue;
    kinds.push(kind);
    for (const { metadata } of list.items) {
      const { annotations: _annotations, managedFields: _fields, ...rest } = metadata;
      const isOlder =
        Date.parse(metadata.creationTimestamp ?? "") < Date.parse(jobStartTime(backup));
      if (isOlder && !isBeingDeleted({ metadata })) found.push({ kind, metadata: rest });
    }
  }
  return {
    namespace,
    kinds,
    objects: found.filter(
      (one) => isUsersOwn(`${one.kind} ${objectName(one)}`) && !isEphemeralClaim(one),
    ),
  };
}

function isUsersOwn(what: string): boolean {
  return !isClusterManaged(what) && !DERIVED.test(what);
}

/**
 * A claim that the backup lacks is lost data, unless the backup's own selector or the claim's label
 * leaves it out.
 */
export function findMissingFromBackup(
  { namespace, objects }: Original,
  listed: readonly Listed[],
  job: VeleroJob,
): readonly Outcome[] {
  const held = new Set(listed.map(thingName));
  return objects.flatMap(({ kind = "", metadata: { name, labels, ownerReferences = [] } }) => {
    const isClaim = kind === "PersistentVolumeClaim";
    if (
      held.has(thingName({ kind, namespace, name })) ||
      (!isClaim && (ownerReferences.length > 0 || labels?.[EXCLUDED_LABEL] === "true"))
    )
      return [];
    const [what, note] = [
      reportedName(kind, namespace, name),
      say`the object is not in the backup, although it existed when the backup was taken`,
    ];
    const advice = say`include the object in the backup, or accept its absence with --ignore "${what}"`;
    return [
      isClaim && selectsLabels(job, labels)
        ? missing("enough", what, note, advice)
        : flagged("enough", what, note),
    ];
  });
}

function selectsLabels({ spec }: VeleroJob, labels: KubeObject["metadata"]["labels"]): boolean {
  const selectors = spec?.orLabelSelectors ?? [spec?.labelSelector ?? {}];
  return (
    labels?.[EXCLUDED_LABEL] !== "true" &&
    selectors.some((selector) => selectorMatches(selector, labels))
  );
}

/** `kind` is one of the compared ones, whose plurals all end in a plain "s". */
function selectsKind({ spec = {} }: VeleroJob, kind: string): boolean {
  const names = new Set(["*", kind.toLowerCase(), `${kind.toLowerCase()}s`, SHORT_NAMES[kind]]);
  const isNamed = (resource: string): boolean => names.has(resource.toLowerCase().split(".")[0]);
  const included = [
    spec.includedResources ?? [],
    spec.includedNamespaceScopedResources ?? [],
  ].flat();
  const excluded = [
    spec.excludedResources ?? [],
    spec.excludedNamespaceScopedResources ?? [],
  ].flat();
  return (included.length === 0 || included.some(isNamed)) && !excluded.some(isNamed);
}

/**
 * Object counts by kind, plus a total that is present even for an empty namespace. A kind's live
 * count has only what the backup was set to include.
 */
export function countObjects(
  namespace: string,
  listed: readonly Listed[],
  objects: readonly SavedObject[],
  original: Original | null,
  job: VeleroJob,
): readonly Amount[] {
  const owned = new Set(
    objects
      .filter(({ kind, metadata }) => kind === "Pod" && metadata.ownerReferences !== undefined)
      .map(objectName),
  );
  const own = listed.filter(
    (one) =>
      one.namespace === namespace &&
      isUsersOwn(thingName(one)) &&
      !(one.kind === "Pod" && owned.has(`${namespace}/${one.name}`)),
  );
  const meant = (original?.objects ?? []).filter(
    ({ kind = "", metadata }) => selectsKind(job, kind) && selectsLabels(job, metadata.labels),
  );
  const [saved, live] = [
    Map.groupBy(own, ({ kind }) => kind),
    Map.groupBy(meant, ({ kind = "" }) => kind),
  ];
  const amount = (name: string, count: number, liveCount: number | null): Amount => ({
    part: `Namespace ${namespace}`,
    name,
    unit: "objects",
    count,
    live: liveCount,
  });
  const kinds = [...new Set([...saved.keys(), ...live.keys()])].toSorted();
  const isRead = (kind: string): boolean => original?.kinds.includes(kind) === true;
  // Kinds that aren't read count as saved, so that the two totals are comparable.
  const liveTotal =
    original && original.objects.length + own.filter(({ kind }) => !isRead(kind)).length;
  return [
    amount("", own.length, liveTotal),
    ...kinds.map((kind) =>
      amount(
        kind,
        saved.get(kind)?.length ?? 0,
        isRead(kind) ? (live.get(kind)?.length ?? 0) : null,
      ),
    ),
  ];
}
