// Finds the volume claims that kind can't bind. Its only class is "standard", whose provisioner
// makes a folder on one node.
import { abbreviateList, distinctTexts } from "../../../../text/lists.ts";
import { type Message, say, type Text } from "../../../../text/say.ts";
import {
  describeEntry,
  type Entry,
  listAt,
  listVolumes,
  type Missing,
  type PodEntry,
  textAt,
  valueAt,
} from "./manifests.ts";
import { findWriters } from "./writers.ts";

export const KIND_CLASS = "standard";
const KIND_PROVISIONERS = new Set(["rancher.io/local-path", "kubernetes.io/host-path"]);
const SHARED_MODES = new Set<unknown>(["ReadWriteMany", "ReadOnlyMany"]);

export interface Claim {
  /** The claim's object, unless a template makes it. */
  readonly name: string | undefined;
  /** "" asks for a volume without a class. */
  readonly className: string;
  readonly sharedMode: string | undefined;
  readonly pod: PodEntry;
}

export function findMissingStorage(
  entries: readonly Entry[],
  pods: readonly PodEntry[],
): readonly Missing[] {
  const ofKind = (wanted: string): readonly Entry[] =>
    entries.filter(({ kind }) => kind === wanted);
  const provisioners = new Map(
    ofKind("StorageClass").map(({ name, object }) => [name, textAt(object, "provisioner") ?? ""]),
  );
  const mayProvision = findWriters(entries)("persistentvolumes");
  const mayBind = mayProvision || entries.some(changesBinding);
  const claims = listOpenClaims(entries, pods);
  const groups = Map.groupBy(claims, ({ className, sharedMode }) => `${className} ${sharedMode}`);
  return [...groups.values()].flatMap((same) => {
    const [first] = same;
    if (first === undefined) return [];
    const { className, sharedMode } = first;
    const provisioner = provisioners.get(className);
    const isLocal =
      provisioner === undefined ? className === KIND_CLASS : KIND_PROVISIONERS.has(provisioner);
    // The sources bring both the class and something that makes its volumes.
    if (!isLocal && provisioner !== undefined && mayProvision) return [];
    const users = abbreviateList(distinctTexts(same.map(({ pod }) => describeEntry(pod))), 3);
    const isCertain = !mayBind && same.some(({ pod }) => pod.isAwaited);
    return [
      ...(isLocal ? [] : [describeClass(className, users)]),
      ...(sharedMode === undefined ? [] : [describeMode(sharedMode, className, users)]),
    ].map((problem) => ({ ...problem, isCertain }));
  });
}

/** Lists the claims for which the sources bring no volume. */
export function listOpenClaims(
  entries: readonly Entry[],
  pods: readonly PodEntry[],
): readonly Claim[] {
  const written = new Map(
    entries
      .filter(({ kind }) => kind === "PersistentVolumeClaim")
      .map((each) => [`${each.namespace}/${each.name}`, each.object]),
  );
  const volumes = entries.flatMap(({ kind, object }) =>
    kind === "PersistentVolume" ? [object] : [],
  );
  const reserved = new Set(
    volumes.flatMap((each) => textAt(each, "spec", "claimRef", "name") ?? []),
  );
  const withVolumes = new Set(
    volumes.flatMap((each) => (valueAt(each, "spec", "claimRef") ? [] : (readClass(each) ?? ""))),
  );
  return pods
    .filter(({ isInstalled }) => isInstalled)
    .flatMap((pod) => listClaims(pod, written))
    .filter(({ className, name = "" }) => !withVolumes.has(className) && !reserved.has(name));
}

/** A volume may be reserved for a template's claim, and the provisioner can be set to share. */
function changesBinding({ kind, name, object, source }: Entry): boolean {
  const isReserved =
    kind === "PersistentVolume" && textAt(object, "spec", "claimRef", "name") !== undefined;
  return (
    (isReserved && source.isStandIn !== true) ||
    (kind === "ConfigMap" && name === "local-path-config")
  );
}

function listClaims(pod: PodEntry, written: ReadonlyMap<string, unknown>): readonly Claim[] {
  const inVolumes = listVolumes(pod).map(
    (volume) =>
      valueAt(volume, "ephemeral", "volumeClaimTemplate") ??
      written.get(`${pod.namespace}/${textAt(volume, "persistentVolumeClaim", "claimName")}`),
  );
  // A StatefulSet uses the claims that exist already.
  const templates = listAt(pod.object, "spec", "volumeClaimTemplates").map(
    (each) =>
      written.get(`${pod.namespace}/${textAt(each, "metadata", "name")}-${pod.name}-0`) ?? each,
  );
  return [...inVolumes, ...templates]
    .filter((claim) => claim !== undefined && textAt(claim, "spec", "volumeName") === undefined)
    .map((claim) => ({
      name: [...written.values()].includes(claim) ? textAt(claim, "metadata", "name") : undefined,
      className: readClass(claim) ?? KIND_CLASS,
      sharedMode: listAt(claim, "spec", "accessModes")
        .filter((mode) => SHARED_MODES.has(mode))
        .map(String)[0],
      pod,
    }));
}

function readClass(object: unknown): string | undefined {
  const name =
    valueAt(object, "metadata", "annotations", "volume.beta.kubernetes.io/storage-class") ??
    valueAt(object, "spec", "storageClassName");
  return typeof name === "string" ? name : undefined;
}

function describeClass(name: string, users: Text): { what: Message; advice: Text } {
  if (name === "")
    return {
      what: say`${users} claims an existing volume without a class, and the cluster has none`,
      advice: say`remove the empty storageClassName, or deploy a PersistentVolume for it`,
    };
  return {
    what: say`${users} claims a volume of class "${name}", which kind can't provide`,
    advice: say`use the class "standard", or let your manifests define "${name}" only with provisioner rancher.io/local-path and volumeBindingMode WaitForFirstConsumer`,
  };
}

function describeMode(
  mode: string,
  className: string,
  users: Text,
): { what: Message; advice: Text } {
  return {
    what: say`${users} claims a volume as ${mode}, but kind's volumes stay on one node`,
    advice: say`use ReadWriteOnce for this cluster, or deploy a PersistentVolume of class "${className}" on a folder that all nodes mount`,
  };
}
