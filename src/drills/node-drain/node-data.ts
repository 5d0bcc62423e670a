// Finds the pods of a drain that write to their node's disk. kubectl drain warns only of emptyDir.

import type { PersistentVolume } from "../../core/data/persistent-volume.ts";
import { FiredrillError } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { objectName, type Pod, type Volume } from "../../core/kube/objects.ts";
import { hasPodFinished } from "../../core/kube/pod-status.ts";
import { retryRead } from "../../core/patient-read.ts";
import type { NodeData } from "../../core/records/nodes/node-data.ts";
import { isOwnPod } from "../../core/records/reach.ts";
import { LIST_WITHIN_MS } from "../shared/kube/kube.ts";
import { claimName } from "./bound-pods.ts";

/** Paths that hold no data of a pod: the kernel's, sockets, and files that every node has. */
const NOT_DATA = [
  "/dev",
  "/proc",
  "/sys",
  "/run",
  "/var/run",
  "/var/lib/kubelet/device-plugins",
  "/var/lib/kubelet/plugins",
  "/var/lib/kubelet/plugins_registry",
  "/var/lib/kubelet/pod-resources",
  "/etc/localtime",
  "/etc/timezone",
  "/etc/ssl/certs",
  "/lib/modules",
  "/usr/share/zoneinfo",
];

/**
 * Lists these pods, with the places that they write to. Undefined if there is nothing to report.
 * With `ignoresClaims`, only `hostPath` volumes count. A failed read never stops the drain.
 */
export async function findNodeData(
  kube: KubeClient,
  { node, pods, ignoresClaims }: { node: string; pods: readonly Pod[]; ignoresClaims: boolean },
  signal: AbortSignal,
): Promise<NodeData | undefined> {
  const moved = pods.filter((pod) => !isOwnPod(pod) && !hasPodFinished(pod));
  const claiming = ignoresClaims ? [] : moved.filter((pod) => listWrittenClaims(pod).length > 0);
  const volumes = claiming.length === 0 ? [] : await listVolumes(kube, signal);
  const local = new Set(volumes?.filter((volume) => isOnNode(volume, node)).map(claimName));
  const writers = moved
    .map((pod) => ({
      pod: objectName(pod),
      places: [
        ...listWrittenVolumes(pod).flatMap(({ hostPath }) =>
          hostPath !== undefined && holdsData(hostPath) ? [hostPath.path] : [],
        ),
        ...listWrittenClaims(pod)
          .filter((claim) => local.has(`${pod.metadata.namespace}/${claim}`))
          .map((claim) => `pvc/${claim}`),
      ],
    }))
    .filter(({ places }) => places.length > 0);
  if (volumes === null) return { node, writers, unchecked: claiming.map(objectName) };
  return writers.length === 0 ? undefined : { node, writers };
}

/** Null if they can't be read, as with the roles of `firedrill rbac`, which leave them out. */
async function listVolumes(
  kube: KubeClient,
  signal: AbortSignal,
): Promise<readonly PersistentVolume[] | null> {
  const query = { cached: true, deadlineMs: LIST_WITHIN_MS };
  try {
    const list = () => kube.list<PersistentVolume>("persistentvolumes", query, signal);
    return (await retryRead(list, signal)).items;
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof FiredrillError) return null;
    throw error;
  }
}

function listWrittenVolumes({ spec }: Pod): readonly Volume[] {
  const mounts = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].flatMap(
    ({ volumeMounts = [], volumeDevices = [] }) => [
      ...volumeMounts.filter(({ readOnly }) => readOnly !== true),
      ...volumeDevices,
    ],
  );
  const written = new Set(mounts.map(({ name }) => name));
  return (spec?.volumes ?? []).filter(({ name }) => written.has(name));
}

function listWrittenClaims(pod: Pod): readonly string[] {
  return listWrittenVolumes(pod).flatMap(({ persistentVolumeClaim: claim }) =>
    claim === undefined || claim.readOnly === true ? [] : [claim.claimName],
  );
}

function holdsData({ path, type }: NonNullable<Volume["hostPath"]>): boolean {
  if (type === "BlockDevice") return true;
  if (type === "Socket" || type === "CharDevice" || /\.sock(et)?$/.test(path)) return false;
  return !NOT_DATA.some((each) => `${path}/`.startsWith(`${each}/`));
}

/** CSI drivers for local disks each have their own label, but its value is the node's name. */
function isOnNode({ spec }: PersistentVolume, node: string): boolean {
  if (spec?.hostPath !== undefined) return holdsData(spec.hostPath);
  const terms = spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const isPinned = terms.every(({ matchExpressions = [] }) =>
    matchExpressions.some(
      ({ operator, values = [] }) => operator === "In" && values.length === 1 && values[0] === node,
    ),
  );
  return spec?.local !== undefined || (terms.length > 0 && isPinned);
}
