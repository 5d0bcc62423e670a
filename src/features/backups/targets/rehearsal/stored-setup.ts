// Reads the control plane's flags from etcd, for a rehearsal in which no API server decodes them.
// Source: generated.proto of k8s.io/api core/v1 and apimachinery meta/v1.
import { type AnyObject, getObjects, getString } from "../../../../core/kube/api-signs.ts";
import type { ScratchMember } from "../../../../operations/etcd/scratch/member.ts";
import { protobufBytes, protobufFields } from "../../../../operations/etcd/stored-object.ts";
import { isObject } from "../../../../util/json.ts";
import { emptyOriginal, type Original } from "../../kit/original.ts";
import { readKeys, readSystemSetting, type StoredCluster, unwrapStored } from "./stored.ts";

const PROGRAMS = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];

export async function readStoredSetup(
  member: ScratchMember,
  { prefix, bootstrapKeys }: StoredCluster,
  signal: AbortSignal,
): Promise<Original> {
  const setup = emptyOriginal();
  if (prefix === null) return setup;
  const list = objectLister(member, prefix, signal);
  if (bootstrapKeys.length > 0) return { ...setup, nodes: await list("minions/", decodeNode) };
  for (const program of PROGRAMS)
    setup.staticPods.push(...(await list(`pods/kube-system/${program}-`, decodePod)));
  const [name, entry] = ["kubeadm-config", "ClusterConfiguration"];
  setup.settings.set(name, {
    data: { [entry]: await readSystemSetting(member, prefix, name, entry, signal) },
  });
  return setup;
}

/** The command line of each of the original's etcd members, as far as the snapshot records them. */
export async function readStoredEtcdArgs(
  member: ScratchMember,
  { prefix, bootstrapKeys }: StoredCluster,
  signal: AbortSignal,
): Promise<readonly string[]> {
  if (prefix === null) return [];
  const list = objectLister(member, prefix, signal);
  if (bootstrapKeys.length > 0)
    return (await list("minions/", decodeNode)).flatMap((node) =>
      ["k3s", "rke2"].map((name) =>
        getString(node, "metadata", "annotations", `${name}.io/node-args`),
      ),
    );
  return (await list("pods/kube-system/etcd-", decodePod))
    .filter((pod) => getString(pod, "metadata", "labels", "component") === "etcd")
    .flatMap((pod) => getObjects(pod, "spec", "containers"))
    .map(({ command, args }) => [command, args].flat().join(" "));
}

function objectLister(member: ScratchMember, prefix: string, signal: AbortSignal) {
  return async (below: string, decode: (object: Buffer) => AnyObject) =>
    (await readKeys(member, [`${prefix}/${below}`, "--prefix"], signal))
      .map(({ value }) => unwrapStored(value))
      .map((stored) => (Buffer.isBuffer(stored) ? decode(protobufBytes(stored, [2])) : stored))
      .filter(isObject);
}

function decodeNode(node: Buffer): AnyObject {
  return {
    metadata: decodeMetadata(node),
    status: { nodeInfo: { kubeletVersion: text(node, 3, 7, 7) } },
  };
}

function decodePod(pod: Buffer): AnyObject {
  const spec = protobufBytes(pod, [2]);
  const volumes = repeated(spec, 1).map((each) => ({
    name: text(each, 1),
    hostPath: { path: text(each, 2, 1, 1) },
  }));
  const containers = repeated(spec, 2).map((each) => ({
    command: repeated(each, 3).map(String),
    args: repeated(each, 4).map(String),
    volumeMounts: repeated(each, 9).map((mount) => ({
      name: text(mount, 1),
      mountPath: text(mount, 3),
    })),
  }));
  return { metadata: decodeMetadata(pod), spec: { volumes, containers } };
}

function decodeMetadata(object: Buffer): AnyObject {
  const map = (field: number): AnyObject =>
    Object.fromEntries(
      repeated(protobufBytes(object, [1]), field).map((each) => [text(each, 1), text(each, 2)]),
    );
  return { labels: map(11), annotations: map(12) };
}

function repeated(message: Buffer, field: number): readonly Buffer[] {
  return [...protobufFields(message)]
    .filter(({ number }) => number === field)
    .map(({ bytes }) => bytes);
}

function text(message: Buffer, ...path: readonly number[]): string {
  return protobufBytes(message, path).toString("utf8");
}
