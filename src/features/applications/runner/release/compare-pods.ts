// Finds what an upgrade or rollback changed in each workload's pods, so that a cause can name it. A
// `Snapshot` is the cluster's objects before or after that change.

import type { Container, Pod } from "../../../../core/kube/objects.ts";
import { podReferences } from "../../../../core/kube/pod-references.ts";
import { stableStringify } from "../../../../util/json.ts";
import type { WorkloadEdit } from "../../core/release-records.ts";
import type { Snapshot } from "./read-snapshot.ts";

type Setting = readonly [name: string, value: unknown];
type ReadSettings = (container: Container, pod: Pod) => readonly Setting[];

/** Lists the workloads that are in both snapshots, and in which something changed. */
export function listEdits(before: Snapshot, after: Snapshot): readonly WorkloadEdit[] {
  return [...after.workloads].flatMap(([workload, { pods }]) => {
    const [old, now] = pairPods(before.workloads.get(workload)?.pods ?? [], pods);
    if (old === undefined || now === undefined) return [];
    const diff = (read: ReadSettings) => listDifferences(old, now, read);
    const edit = {
      hasNewImage: diff(({ image }) => [["", image]]).length > 0,
      hasNewCommand:
        diff(({ command, args }) => (command || args ? [["", [command, args]]] : [])).length > 0,
      variables: diff(({ env = [] }) => env.map((each) => [each.name, each])),
      configMaps: listConfigMaps(now).filter(
        (name) =>
          !listConfigMaps(old).includes(name) || readData(before, name) !== readData(after, name),
      ),
      mounts: diff(readMounts),
    };
    const isEdited = Object.values(edit).some(
      (each) => each !== false && (each === true || each.length > 0),
    );
    return isEdited ? [{ workload, ...edit }] : [];
  });
}

/**
 * Picks a replaced pod and its successor, or else a pod that stayed. A StatefulSet's pods differ in
 * their claims, so a successor of the same name comes first.
 */
function pairPods(old: readonly Pod[], now: readonly Pod[]): readonly (Pod | undefined)[] {
  const isIn = (pods: readonly Pod[], { metadata }: Pod): boolean =>
    pods.some((pod) => pod.metadata.uid === metadata.uid);
  const gone = old.filter((pod) => !isIn(now, pod));
  const fresh = now.filter((pod) => !isIn(old, pod));
  const pairs = gone.flatMap((pod) => fresh.map((next) => [pod, next] as const));
  const kept = now.find((pod) => isIn(old, pod));
  return pairs.find(([a, b]) => a.metadata.name === b.metadata.name) ?? pairs[0] ?? [kept, kept];
}

/** Names the settings whose values differ in any container. */
function listDifferences(old: Pod, now: Pod, read: ReadSettings): readonly string[] {
  const list = (pod: Pod): ReadonlyMap<string, string> =>
    new Map(
      [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])].flatMap((container) =>
        read(container, pod).map(([name, value]) => [
          stableStringify([container.name, name, value]),
          name,
        ]),
      ),
    );
  const [earlier, later] = [list(old), list(now)];
  const differing = [...later, ...earlier].filter(([key]) => earlier.has(key) !== later.has(key));
  return [...new Set(differing.map(([, name]) => name))];
}

/** Leaves out a volume's name, which is random for a service account's token. */
function readMounts({ volumeMounts = [] }: Container, { spec }: Pod): readonly Setting[] {
  return volumeMounts.map(({ name, ...mount }) => [
    mount.mountPath,
    [mount, { ...spec?.volumes?.find((volume) => volume.name === name), name: "" }],
  ]);
}

function listConfigMaps(pod: Pod): readonly string[] {
  return podReferences(pod)
    .filter(({ kind }) => kind === "ConfigMap")
    .map(({ name }) => `${pod.metadata.namespace}/${name}`);
}

function readData({ configMaps }: Snapshot, name: string): string {
  const { data = {}, binaryData = {} } = configMaps.get(name) ?? {};
  return stableStringify([data, binaryData]);
}
