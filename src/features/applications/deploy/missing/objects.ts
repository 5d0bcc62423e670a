// Finds the Secrets, ConfigMaps, accounts and claims that pods refer to, and no source brings in time.
import { isSystemNamespace } from "../../../../core/kube/workload-status.ts";
import { abbreviateList, distinctTexts } from "../../../../text/lists.ts";
import { say, type Text } from "../../../../text/say.ts";
import {
  describeEntry,
  type Entry,
  entriesAt,
  listAt,
  type Missing,
  type PodEntry,
  textAt,
} from "./manifests.ts";
import { listReferences, type Reference, type ReferredKind } from "./references.ts";
import { findWriters } from "./writers.ts";

const MAX_KEYS = 30;

const KINDS: Readonly<Record<ReferredKind, { resource: string; advice: Text }>> = {
  Secret: {
    resource: "secrets",
    advice: say`write Secrets with test values, and deploy their file first; "firedrill init --deploy" drafts them`,
  },
  ConfigMap: {
    resource: "configmaps",
    advice: say`write ConfigMaps with test settings, and give their file to an earlier --deploy`,
  },
  ServiceAccount: {
    resource: "serviceaccounts",
    advice: say`write empty ServiceAccounts of these names, and give their file to an earlier --deploy`,
  },
  PersistentVolumeClaim: {
    resource: "persistentvolumeclaims",
    advice: say`write claims of these names without a storage class, and give their file to an earlier --deploy`,
  },
  PriorityClass: {
    resource: "priorityclasses",
    advice: say`write PriorityClasses of these names, and give their file to an earlier --deploy`,
  },
  CSIDriver: {
    resource: "csidrivers",
    advice: say`turn these volumes off for this cluster, or deploy their driver first`,
  },
};

export interface Gap extends Reference {
  /** "shop/db", or the bare name of an object without a namespace. */
  readonly id: string;
  /** The object exists, but lacks `keys`. */
  readonly lacksKeys: boolean;
  /** It exists, but only after the pod must be ready. */
  readonly late: Entry | undefined;
}

export function findMissingObjects(
  entries: readonly Entry[],
  pods: readonly PodEntry[],
): readonly Missing[] {
  const mayWrite = findWriters(entries);
  const gaps = listGaps(entries, pods);
  const isCertain = ({ kind, isOptional, pod }: Gap): boolean =>
    pod.isAwaited && !isOptional && !mayWrite(KINDS[kind].resource);
  const byObject = [...Map.groupBy(gaps, ({ kind, id }) => `${kind} ${id}`).values()];
  const groups = Map.groupBy(byObject, (same) => `${same[0]?.kind} ${same.some(isCertain)}`);
  return [...groups.values()].flatMap((objects): readonly Missing[] => {
    const [first = []] = objects;
    const kind = first[0]?.kind;
    if (kind === undefined) return [];
    const isRefused = first.some(isCertain);
    return [
      {
        isCertain: isRefused,
        what: isRefused
          ? say`pods can't start without these ${kind} objects:`
          : say`pods name these ${kind} objects, but may start without them, or a hook or an operator may create them:`,
        details: objects.flatMap(describeGaps),
        advice: objects.flat().some(({ lacksKeys, late }) => !lacksKeys && late === undefined)
          ? KINDS[kind].advice
          : say`make the change that each line names`,
      },
    ];
  });
}

/** Lists each reference that no source satisfies in time. */
export function listGaps(entries: readonly Entry[], pods: readonly PodEntry[]): readonly Gap[] {
  const known = Map.groupBy(
    entries.filter(({ isInstalled }) => isInstalled),
    ({ kind, namespace, name }) => `${kind} ${identify(kind, namespace, name)}`,
  );
  const claimPrefixes = new Set(entries.flatMap(listClaimPrefixes));
  return pods
    .filter(({ isInstalled }) => isInstalled)
    .flatMap(listReferences)
    .filter((each) => !isBuiltIn(each))
    .flatMap((each) => findGap(each, known))
    .filter(
      ({ kind, id }) =>
        kind !== "PersistentVolumeClaim" || !claimPrefixes.has(id.replace(/-\d+$/, "")),
    );
}

function identify(kind: string, namespace: string, name: string): string {
  return kind === "PriorityClass" || kind === "CSIDriver" ? name : `${namespace}/${name}`;
}

function isBuiltIn({ kind, name, pod }: Reference): boolean {
  if (kind === "PriorityClass") return name.startsWith("system-");
  return (
    isSystemNamespace(pod.namespace) ||
    (kind === "ServiceAccount" && name === "default") ||
    (kind === "ConfigMap" && name === "kube-root-ca.crt")
  );
}

/** A StatefulSet's claims are named after its templates, and end in their pod's number. */
function listClaimPrefixes({ object, namespace, name }: Entry): readonly string[] {
  return listAt(object, "spec", "volumeClaimTemplates").map(
    (template) => `${namespace}/${textAt(template, "metadata", "name")}-${name}`,
  );
}

function findGap(
  reference: Reference,
  known: ReadonlyMap<string, readonly Entry[]>,
): readonly Gap[] {
  const { kind, name, pod } = reference;
  const id = identify(kind, pod.namespace, name);
  const all = known.get(`${kind} ${id}`) ?? [];
  const inTime = all.filter(({ turn }) => turn <= pod.dueTurn);
  if (inTime.length === 0) return [{ ...reference, id, lacksKeys: false, late: all[0] }];
  const keys = reference.keys.filter((key) => !inTime.some((entry) => hasKey(entry, key)));
  // An optional key is a usual way to offer a setting.
  if (keys.length === 0 || reference.isOptional) return [];
  return [{ ...reference, id, keys, lacksKeys: true, late: undefined }];
}

function hasKey({ object }: Entry, key: string): boolean {
  // Kubernetes fills in an account's token.
  if (textAt(object, "type") === "kubernetes.io/service-account-token") return true;
  return ["data", "stringData", "binaryData"].some((field) =>
    entriesAt(object, field).some(([name]) => name === key),
  );
}

function describeGaps(same: readonly Gap[]): readonly Text[] {
  const [first] = same;
  if (first === undefined) return [];
  const { id, late, pod } = first;
  const users = abbreviateList(distinctTexts(same.map((each) => describeEntry(each.pod))), 2);
  if (late !== undefined)
    return late.source === pod.source
      ? [say`${id}, for ${users}: helm creates it only after that hook, so make it a hook too`]
      : [say`${id}, for ${users}: "${late.source.label}" brings it, so deploy that first`];
  const keys = [...new Set(same.flatMap((each) => each.keys))];
  if (keys.length === 0) return [say`${id}, for ${users}`];
  const names = abbreviateList(keys, MAX_KEYS);
  return first.lacksKeys
    ? [say`${id}, for ${users}: it exists, so add ${names} to it`]
    : [say`${id}, for ${users}: with ${names}`];
}
