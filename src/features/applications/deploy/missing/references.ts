// Lists the objects that a pod template refers to by name.
import {
  listAt,
  listPodContainers,
  listVolumes,
  type PodEntry,
  textAt,
  valueAt,
} from "./manifests.ts";

export type ReferredKind =
  | "Secret"
  | "ConfigMap"
  | "ServiceAccount"
  | "PersistentVolumeClaim"
  | "PriorityClass"
  | "CSIDriver";

export interface Reference {
  readonly kind: ReferredKind;
  readonly name: string;
  readonly keys: readonly string[];
  readonly isOptional: boolean;
  readonly pod: PodEntry;
}

type Named = Omit<Reference, "pod">;

export function listReferences(pod: PodEntry): readonly Reference[] {
  const { spec } = pod;
  const containers = listPodContainers(pod);
  const mounted = new Set(
    containers.flatMap((each) => listAt(each, "volumeMounts")).map((each) => textAt(each, "name")),
  );
  const volumes = listVolumes(pod);
  const account = textAt(spec, "serviceAccountName") ?? textAt(spec, "serviceAccount");
  return [
    ...containers.flatMap(listVariableSources),
    // The kubelet ignores a volume that no container mounts, but the scheduler needs every claim.
    ...volumes.filter((each) => mounted.has(textAt(each, "name"))).flatMap(listVolumeSources),
    ...volumes.flatMap((each) =>
      refer("PersistentVolumeClaim", textAt(each, "persistentVolumeClaim", "claimName")),
    ),
    ...refer("ServiceAccount", account),
    ...refer("PriorityClass", textAt(spec, "priorityClassName")),
    // A pod starts without its pull Secret, if its image is public or loaded.
    ...listAt(spec, "imagePullSecrets").flatMap((each) =>
      refer("Secret", textAt(each, "name"), { optional: true }),
    ),
  ].map((named) => ({ ...named, pod }));
}

function listVariableSources(container: unknown): readonly Named[] {
  return [
    ...listAt(container, "env").flatMap((each) => [
      ...follow("Secret", valueAt(each, "valueFrom", "secretKeyRef")),
      ...follow("ConfigMap", valueAt(each, "valueFrom", "configMapKeyRef")),
    ]),
    ...listAt(container, "envFrom").flatMap((each) => [
      ...follow("Secret", valueAt(each, "secretRef")),
      ...follow("ConfigMap", valueAt(each, "configMapRef")),
    ]),
  ];
}

function listVolumeSources(volume: unknown): readonly Named[] {
  return [volume, ...listAt(volume, "projected", "sources")].flatMap((each) => [
    ...follow("Secret", valueAt(each, "secret")),
    ...follow("ConfigMap", valueAt(each, "configMap")),
    ...refer("CSIDriver", textAt(each, "csi", "driver")),
  ]);
}

function follow(kind: ReferredKind, selector: unknown): readonly Named[] {
  return refer(kind, textAt(selector, "secretName") ?? textAt(selector, "name"), selector);
}

function refer(kind: ReferredKind, name: string | undefined, selector?: unknown): readonly Named[] {
  if (name === undefined) return [];
  const keys = [selector, ...listAt(selector, "items")].flatMap(
    (each) => textAt(each, "key") ?? [],
  );
  return [{ kind, name, keys, isOptional: valueAt(selector, "optional") === true }];
}
