// The fence: an admission policy that rejects unsafe objects while Velero restores a copy of a
// backup beside the live original. Velero's resource modifiers should clean them first, but Velero
// creates an object unchanged if a modifier fails.

import { createError, errorText } from "../../../../core/errors.ts";
import { restrictedPod } from "../../../../core/kube/canary/canaries.ts";
import {
  type KubeClient,
  RUN_LABEL,
  STEP_LABEL,
  VELERO_ANNOTATION,
} from "../../../../core/kube/client.ts";
import type { KubeObject } from "../../../../core/kube/objects.ts";
import { kubeErrorStatus } from "../../../../core/kube/status.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import type { Residue } from "../../../../core/target/target.ts";
import { unlessRefused } from "../../../../operations/kube/residue/webhooks.ts";
import { say, type Text } from "../../../../text/say.ts";
import { deadline } from "../../../../util/clock.ts";
import { isObject } from "../../../../util/json.ts";
import { pollAtLeastOnce } from "../../../../util/poll.ts";
import { RESTORE_LABEL } from "../../core/velero.ts";
import { copyName } from "../scratch.ts";
import { CLEANED_LABEL, VOLUME_TYPES } from "./allowed.ts";
import { CLASS_ANNOTATION, type SavedObject } from "./contents.ts";
import { NOWHERE } from "./rules.ts";

const POLICIES = "validatingadmissionpolicies";
const BINDINGS = "validatingadmissionpolicybindings";
const TAKES_EFFECT_MS = 45_000;
const POLL_EVERY_MS = 400;
/**
 * Each API server reloads policies once a second, and there may be several behind a load balancer.
 */
const MIN_REJECTIONS = 5;
const FOREIGN_VOLUME = "a copy may not mount this type of volume";
/**
 * The fields that identify a PersistentVolume's disk. Velero keeps the original's if it finds no
 * record of the snapshot.
 */
const DISK_FIELDS = Object.entries({
  csi: "volumeHandle",
  awsElasticBlockStore: "volumeID",
  gcePersistentDisk: "pdName",
  azureDisk: "diskURI",
  cinder: "volumeID",
  portworxVolume: "volumeID",
});

interface Fence {
  readonly tag: string;
  readonly velero: string;
  readonly image: string;
  readonly scratch: readonly string[];
  readonly classes: readonly string[];
  /**
   * Objects that Velero creates from cloud snapshots: claims as "SCRATCH/NAME", volumes by their
   * original names.
   */
  readonly native: { readonly claims: readonly string[]; readonly volumes: readonly string[] };
  /** The IDs of the original's disks. */
  readonly handles: readonly string[];
}

export function diskIds({ spec }: SavedObject): readonly string[] {
  return DISK_FIELDS.flatMap(([type, field]) => {
    const source = spec?.[type];
    return isObject(source) && typeof source[field] === "string" ? [source[field]] : [];
  });
}

/** The policy's CEL rules. Their messages end up in Velero's errors. */
function validations({ tag, classes, native, handles }: Fence): readonly object[] {
  const list = (values: readonly string[]): string => JSON.stringify(values);
  const rule = (kind: string, message: string, expression: string): object => ({
    expression: `request.kind.kind != '${kind}' || (${expression})`,
    message,
  });
  const each = (field: string, test: string): string =>
    `(!has(object.spec.${field}) || object.spec.${field}.all(x, ${test}))`;
  const noHostPort = "!has(x.ports) || x.ports.all(p, !has(p.hostPort) || p.hostPort == 0)";
  const isSnapshot = (field: string): string =>
    `(!has(object.spec.${field}) || object.spec.${field}.kind == 'VolumeSnapshot')`;
  const isNewClaim = [
    `has(object.spec.storageClassName) && object.spec.storageClassName in ${list(classes)}`,
    `!('${CLASS_ANNOTATION}' in variables.annotations)`,
    "!has(object.spec.volumeName)",
    "(!has(object.spec.selector) || (has(object.spec.selector.matchLabels) && 'velero.io/dynamic-pv-restore' in object.spec.selector.matchLabels))",
    isSnapshot("dataSource"),
    isSnapshot("dataSourceRef"),
  ].join(" && ");
  const originalName =
    "('velero.io/original-pv-name' in variables.annotations ? variables.annotations['velero.io/original-pv-name'] : object.metadata.name)";
  const hasOtherId = DISK_FIELDS.map(
    ([type, id]) =>
      `(has(object.spec.${type}) && !(object.spec.${type}.${id} in ${list(handles)}))`,
  );
  const isNewDisk = `${originalName} in ${list(native.volumes)} && (${hasOtherId.join(" || ")})`;
  const isParked = `has(object.spec.claimRef) && object.spec.claimRef['namespace'] == '${NOWHERE}' && object.spec.persistentVolumeReclaimPolicy == 'Retain'`;
  const isRestored = `'${RESTORE_LABEL}' in variables.labels && variables.labels['${RESTORE_LABEL}'] == '${copyName(tag)}'`;
  return [
    rule(
      "Pod",
      FOREIGN_VOLUME,
      each("volumes", VOLUME_TYPES.map((type) => `has(x.${type})`).join(" || ")),
    ),
    rule(
      "Pod",
      "a copy may not use a host port",
      `${each("containers", noHostPort)} && ${each("initContainers", noHostPort)}`,
    ),
    rule(
      "PersistentVolumeClaim",
      "a copy's claim must get a new volume",
      `(request.namespace + '/' + object.metadata.name) in ${list(native.claims)} || (${isNewClaim})`,
    ),
    rule(
      "PersistentVolume",
      "a copy may not get the original's disk",
      `(${isParked}) || (${isNewDisk})`,
    ),
    rule(
      "Service",
      "a copy may not be reached from outside",
      "object.spec.type in ['ClusterIP', 'ExternalName'] && !has(object.spec.externalIPs)",
    ),
    {
      expression: `!(${isRestored}) || '${CLEANED_LABEL}' in variables.labels`,
      message: "Velero did not apply Firedrill's changes to it",
    },
  ];
}

/**
 * Creates the policy, and throws GUARD_REFUSED unless the API server demonstrably enforces it. The
 * scratch namespaces must exist.
 */
export async function raiseFence(
  fence: Fence,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<void> {
  const { tag, velero, scratch } = fence;
  const name = copyName(tag);
  const marks = {
    labels: { [RUN_LABEL]: tag, [STEP_LABEL]: tag },
    annotations: { [VELERO_ANNOTATION]: velero },
  };
  const creating = (resources: string, scope: string): object => ({
    resourceRules: [
      {
        apiGroups: ["*"],
        apiVersions: ["*"],
        operations: ["CREATE"],
        resources: [resources],
        scope,
      },
    ],
  });
  const variables = ["labels", "annotations"].map((field) => ({
    name: field,
    expression: `has(object.metadata.${field}) ? object.metadata.${field} : {}`,
  }));
  const spec = {
    failurePolicy: "Fail",
    matchConstraints: creating("*", "*"),
    variables,
    validations: validations(fence),
  };
  await kube
    .create(POLICIES, { metadata: { name, ...marks }, spec }, {}, signal)
    .catch((error: unknown) => {
      if (kubeErrorStatus(error)?.code !== 404) throw error;
      throw unfencedError(say`the ValidatingAdmissionPolicy API is not available`);
    });
  const bind = async (suffix: string, matchResources: object): Promise<unknown> =>
    kube.create(
      BINDINGS,
      {
        metadata: { name: `${name}-${suffix}`, ...marks },
        spec: { policyName: name, validationActions: ["Deny"], matchResources },
      },
      {},
      signal,
    );
  // API servers see bindings in order, so proving the second proves the first.
  await bind("volumes", {
    ...creating("persistentvolumes", "Cluster"),
    objectSelector: { matchLabels: { [RESTORE_LABEL]: name } },
  });
  // Match by name, since Velero would recreate a deleted namespace without our labels.
  const matchExpressions = [
    { key: "kubernetes.io/metadata.name", operator: "In", values: scratch },
  ];
  await bind("namespaces", {
    ...creating("*", "Namespaced"),
    namespaceSelector: { matchExpressions },
  });
  await proveFence(fence, kube, signal);
}

function unfencedError(why: Text): Error {
  return createError(
    "GUARD_REFUSED",
    say`this cluster can't isolate a restored copy from live storage: ${why}`,
    say`rehearse in a cluster with Kubernetes 1.30 or newer that enforces admission policies`,
  );
}

/** A dry run stores nothing, so the share is never mounted. */
async function proveFence(
  { tag, image, scratch }: Fence,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<void> {
  const spec = {
    ...restrictedPod("proof", image),
    volumes: [{ name: "share", nfs: { server: "firedrill.invalid", path: "/" } }],
  };
  const pod = { metadata: { name: "firedrill-proof", namespace: scratch[0] ?? "" }, spec };
  using limit = deadline(say`waiting for the admission policy`, TAKES_EFFECT_MS, signal);
  let rejections = 0;
  await pollAtLeastOnce(
    async () => {
      const refusal = await kube.create("pods", pod, { dryRun: true }, signal).then(
        () => null,
        (error: unknown) => kubeErrorStatus(error)?.message || errorText(error),
      );
      const isOurs =
        typeof refusal === "string" &&
        refusal.includes(copyName(tag)) &&
        refusal.includes(FOREIGN_VOLUME);
      rejections = isOurs ? rejections + 1 : 0;
      if (rejections === MIN_REJECTIONS) return true;
      if (limit.expired() && !isOurs)
        throw unfencedError(
          refusal ?? say`the API server accepted a pod that the admission policy forbids`,
        );
      return undefined;
    },
    { everyMs: POLL_EVERY_MS, signal },
  );
}

/** A role that may not list policies cannot have created any, so it can still undo its run. */
async function listFences(labelSelector: string, kube: KubeClient, signal: AbortSignal) {
  const lists = ([BINDINGS, POLICIES] as const).map(async (resource) => {
    const items = await unlessRefused(
      [],
      signal,
      async () => (await kube.list(resource, { labelSelector }, signal)).items,
    );
    return items.map((object) => ({
      resource,
      object,
      tag: object.metadata.labels?.[STEP_LABEL] ?? "",
    }));
  });
  // An object with another name is not ours, even if it carries our label.
  return (await Promise.all(lists))
    .flat()
    .filter(({ object, tag }) => object.metadata.name.startsWith(copyName(tag)));
}

export async function removeFence(
  tag: string,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<void> {
  for (const { resource, object } of await listFences(`${STEP_LABEL}=${tag}`, kube, signal))
    await kube.remove(resource, object.metadata.name, {}, signal);
}

/** One residue per step, for the objects that pass `counts`. */
export async function findFences(
  kube: KubeClient,
  counts: (object: KubeObject) => boolean,
  signal: AbortSignal,
): Promise<readonly Residue[]> {
  const found = (await listFences(STEP_LABEL, kube, signal)).filter(({ object }) => counts(object));
  return [
    ...new Map(
      found.map(({ tag, object }) => [tag, object.metadata.annotations?.[VELERO_ANNOTATION]]),
    ),
  ].map(([tag, velero]) => ({
    kind: "copy",
    ...recordField("what", say`admission policy ${copyName(tag)}, created by step ${tag}`),
    fix: velero === undefined ? [] : [{ op: "kube.discardVeleroCopy", tag, velero }],
  }));
}
