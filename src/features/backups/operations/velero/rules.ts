// Turns the lists in allowed.ts into Velero's resource modifiers, which clean each object of a test
// restore. Pure. The format is that of internal/resourcemodifiers in Velero 1.18: conditions see
// the object as it was before the first rule.
import { isObject, stableStringify } from "../../../../util/json.ts";
import {
  type Cleaning,
  cleanObject,
  isAllowedVolume,
  RESTORED_KINDS,
  selectorKeys,
} from "./allowed.ts";
import type { Fields, SavedObject } from "./contents.ts";
import type { SavedVolume } from "./files.ts";
import { isNative, type StoragePlan } from "./storage.ts";

/** A namespace in which no claim can exist, so a volume reserved for it is never mounted. */
export const NOWHERE = "firedrill-nowhere";

/** Velero renames these before it applies the rules. */
const RENAMED = new Set(["PersistentVolume", "VolumeSnapshot", "VolumeSnapshotContent"]);
const RESTORED = new Set(Object.values(RESTORED_KINDS));
/** Where Velero inserts "restore-wait", the init container that waits for a pod's volume data. */
const RESTORE_WAIT_PATH = "/spec/initContainers/0";
/**
 * A temporary top-level field that holds "restore-wait" while the rules remove an idle pod's init
 * containers. `aroundRestoreWait` copies the container there first and moves it back last.
 */
const STASH_FIELD = "kept";
const STASH_PATH = `/${STASH_FIELD}`;
const HAS_DATA = {
  groupResource: "pods",
  matches: [{ path: `${RESTORE_WAIT_PATH}/name`, value: "restore-wait" }],
};

interface RuleInput {
  readonly objects: readonly SavedObject[];
  readonly volumes: readonly SavedVolume[];
  readonly storage: StoragePlan;
  readonly idleImage: string | null;
}

/** Unlike a JSON patch, a merge patch doesn't fail on a field that is absent. */
const merge = (change: object): object => ({
  mergePatches: [{ patchData: JSON.stringify(change) }],
});

export function modifierRules({ objects, volumes, storage, idleImage }: RuleInput): object {
  const restored = objects.filter(({ resource }) => RESTORED.has(resource));
  const changes = [...Map.groupBy(restored, ({ metadata }) => metadata.namespace)].flatMap(
    ([namespace, own]) => {
      const cleaning: Cleaning = {
        idleImage,
        selected: new Set(own.flatMap(selectorKeys)),
        claims: new Map(
          own
            .filter(({ kind }) => kind === "PersistentVolumeClaim")
            .map((claim) => [claim.metadata.name, claim]),
        ),
        planClaim: (claim) => storage.planClaim(namespace ?? "", claim),
      };
      return own.flatMap((object) => planChanges(object, cleaning, volumes));
    },
  );
  const rules = groupRules(changes);
  return {
    version: "v1",
    resourceModifierRules: idleImage === null ? rules : aroundRestoreWait(rules),
  };
}

interface Change {
  readonly object: SavedObject;
  /** If false, the patch applies to every object of the kind. */
  readonly isNamed: boolean;
  readonly patch: object;
}

function planChanges(
  saved: SavedObject,
  cleaning: Cleaning,
  volumes: readonly SavedVolume[],
): readonly Change[] {
  const object = withoutTokenVolumes(saved);
  const { kind, metadata, spec } = object;
  const { labels = {}, annotations = {} } = metadata;
  const cleaned = mergeDiff(
    { metadata: { labels, annotations }, ...(spec !== undefined && { spec }) },
    cleanObject(object, cleaning) as Fields,
  );
  const isIdlePod = kind === "Pod" && cleaning.idleImage !== null;
  const clean = {
    metadata: { ...(cleaned["metadata"] as Fields), finalizers: null },
    // Velero adds init containers of its own for the pod's hooks.
    spec: isIdlePod ? { ...(cleaned["spec"] as Fields), initContainers: null } : cleaned["spec"],
  };
  const named = (patches: readonly object[]): readonly Change[] =>
    patches.map((patch) => ({ object, isNamed: true, patch }));
  return [
    ...named(
      ephemeralStoragePatches(
        object,
        volumes,
        cleaning.idleImage === null ? RESTORE_WAIT_PATH : STASH_PATH,
      ),
    ),
    { object, isNamed: !RENAMED.has(kind), patch: merge(clean) },
    ...named(isIdlePod ? [] : withoutHostPorts(object)),
    ...named(
      kind === "PersistentVolume" &&
        !volumes.some((one) => one.pvName === metadata.name && isNative(one))
        ? [parkVolumePatch()]
        : [],
    ),
  ];
}

/**
 * Velero removes a pod's legacy token volume, and a patch that replaces the list must not bring it
 * back.
 */
function withoutTokenVolumes(object: SavedObject): SavedObject {
  const { kind, spec } = object;
  if (kind !== "Pod" || spec?.volumes === undefined) return object;
  const volumes = spec.volumes.filter(
    ({ name }) => !name.startsWith(`${spec.serviceAccountName ?? ""}-token-`),
  );
  return { ...object, spec: { ...spec, volumes } };
}

/**
 * The merge patch (RFC 7396) from one object to the other. It preserves fields that Velero adds in
 * the meantime.
 */
function mergeDiff(from: Fields, to: Fields): Fields {
  const removed = Object.keys(from).flatMap((key) =>
    key in to || from[key] === null ? [] : [[key, null] as const],
  );
  const changed = Object.entries(to).flatMap(([key, value]) => {
    const old = from[key];
    if (stableStringify(old) === stableStringify(value)) return [];
    return [[key, isObject(old) && isObject(value) ? mergeDiff(old, value) : value] as const];
  });
  return Object.fromEntries<unknown>([...removed, ...changed]);
}

/** An object's pod spec, and the JSON pointer to it. */
function locatePodSpec({ kind, spec }: SavedObject) {
  if (kind === "Pod") return { path: "/spec", pod: spec };
  if (kind === "CronJob")
    return {
      path: "/spec/jobTemplate/spec/template/spec",
      pod: spec?.jobTemplate?.spec?.template?.spec,
    };
  return { path: "/spec/template/spec", pod: spec?.template?.spec };
}

/**
 * Patches by position, because a merge patch would have to repeat the containers, whose environment
 * may hold passwords.
 */
function withoutHostPorts(object: SavedObject): readonly object[] {
  const { path, pod } = locatePodSpec(object);
  const patches = (pod?.containers ?? []).flatMap(({ ports = [] }, container) =>
    ports.flatMap(({ hostPort }, port) =>
      hostPort === undefined
        ? []
        : [{ operation: "remove", path: `${path}/containers/${container}/ports/${port}/hostPort` }],
    ),
  );
  return patches.length === 0 ? [] : [{ patches }];
}

/**
 * A volume whose type is not allowed, such as an NFS mount, is restored to the node's own disk, so
 * the scheduler has to find a node that has room for its files.
 */
function ephemeralStoragePatches(
  { kind, metadata, spec }: SavedObject,
  volumes: readonly SavedVolume[],
  restoreWaitPath: string,
): readonly object[] {
  if (kind !== "Pod") return [];
  const replaced = new Set(
    (spec?.volumes ?? []).filter((volume) => !isAllowedVolume(volume)).map(({ name }) => name),
  );
  const sizeBytes = volumes
    .flatMap(({ pvbInfo }) => pvbInfo ?? [])
    .filter(
      (one) =>
        one.podNamespace === metadata.namespace &&
        one.podName === metadata.name &&
        replaced.has(one.volumeName ?? ""),
    )
    .reduce((sum, { size = 0 }) => sum + size, 0);
  const path = `${restoreWaitPath}/resources/requests/ephemeral-storage`;
  return sizeBytes === 0
    ? []
    : [{ patches: [{ operation: "add", path, value: `${Math.ceil(sizeBytes / 1024)}Ki` }] }];
}

/**
 * Velero restores a volume without a snapshot unchanged, so in another cluster the copy would mount
 * production's disk.
 */
function parkVolumePatch(): object {
  return merge({
    spec: {
      persistentVolumeReclaimPolicy: "Retain",
      claimRef: { namespace: NOWHERE, name: "none", uid: null },
    },
  });
}

/** Objects that need the same patch share a rule, since all rules must fit into one ConfigMap. */
function groupRules(changes: readonly Change[]): readonly object[] {
  const groups = Map.groupBy(changes, ({ object, isNamed, patch }) =>
    JSON.stringify([object.resource, object.metadata.namespace, isNamed, patch]),
  );
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const { namespace } = first.object.metadata;
    const names = group.map(({ object }) =>
      object.metadata.name.replaceAll(/[^\w-]/g, (sign) => (sign < "\u0080" ? `\\${sign}` : sign)),
    );
    const conditions = {
      groupResource: first.object.resource,
      ...(namespace !== undefined && { namespaces: [namespace] }),
      ...(first.isNamed && { resourceNameRegex: `^(${names.join("|")})$` }),
    };
    return [{ conditions, ...first.patch }];
  });
}

/**
 * An idle pod loses all init containers except the one that waits for Velero to fill its volumes.
 */
function aroundRestoreWait(rules: readonly object[]): readonly object[] {
  // Velero gives it the privileges of the pod's first container.
  const securityContext = { privileged: null, capabilities: { add: null }, procMount: null };
  return [
    {
      conditions: HAS_DATA,
      patches: [{ operation: "copy", from: RESTORE_WAIT_PATH, path: STASH_PATH }],
    },
    { conditions: HAS_DATA, ...merge({ [STASH_FIELD]: { securityContext } }) },
    ...rules,
    {
      conditions: HAS_DATA,
      patches: [
        { operation: "add", path: "/spec/initContainers", value: "[]" },
        { operation: "move", from: STASH_PATH, path: RESTORE_WAIT_PATH },
      ],
    },
  ];
}
