// Sorts every key of a snapshot by what it holds, so that a cluster under any prefix is found.
// Source: etcd api/mvccpb/kv.proto; apiserver pkg/storage/value, and its protobuf serializer.

import { openDatabase, REVISION_BYTES } from "../../../../clients/etcd/database.ts";
import { FiredrillError } from "../../../../core/errors.ts";
import { KUBE_PREFIXES } from "../../../../operations/etcd/namespace-objects.ts";
import { protobufBytes, protobufFields } from "../../../../operations/etcd/stored-object.ts";
import { isVolatileKind } from "../../core/volatile-kinds.ts";

export interface KeySurvey {
  /** The `--etcd-prefix` of each cluster, the usual ones first. "" is the root. */
  readonly prefixes: readonly string[];
  /** The folders of each cluster's objects, such as "pods" and "example.com/widgets". */
  readonly folders: ReadonlyMap<string, ReadonlySet<string>>;
  /** Top folders with Kubernetes objects that belong to none of those clusters. */
  readonly strays: readonly string[];
  /** Top folders with other programs' keys. */
  readonly others: readonly string[];
  /** The number of keys that neither expire nor come and go by themselves. Null if unknown. */
  readonly durable: number | null;
}

const KEY = 1;
const VALUE = 5;
const LEASE = 6;
const HEAD_BYTES = 64;
/** Protobuf, an encrypted value, JSON and CBOR. */
const OBJECT = /^(?:k8s\0|k8s:enc:|\{"(?:apiVersion|kind)":|\xd9\xd9\xf7)/;
/** Every API server creates these namespaces. */
const LANDMARK = /^(.*)\/namespaces\/(?:kube-system|default)$/;
/** The bookkeeping of API servers, k3s, RKE2 and Firedrill. */
const BOOKKEEPING = /^(?:compact_rev_key$|\/?(?:bootstrap|k3s|rke2|firedrill)\/)/;
/** Calico's own datastore looks like Kubernetes' JSON, but no API server reads it. */
const CALICO = "/calico/";
/** Every API server creates these, so they would hide the loss of a small cluster's own objects. */
const BUILT_IN =
  /\/system:|\/(?:flowschemas|prioritylevelconfigurations|apiservices|ipaddresses)\//;
const MAX_NAMES = 50;

/** Sorts a snapshot file's live keys. If the file can't be parsed, all of them count as unread. */
export async function surveyKeys(file: string, signal: AbortSignal): Promise<KeySurvey> {
  try {
    const { keys, leased } = await readLiveKeys(file, signal);
    return sortKeys(keys, leased);
  } catch (error) {
    if (!(error instanceof FiredrillError || error instanceof RangeError)) throw error;
    return { ...sortKeys(new Map()), strays: ["/"], durable: null };
  }
}

/** Maps each key that is not deleted to whether its value is a Kubernetes object. */
async function readLiveKeys(
  file: string,
  signal: AbortSignal,
): Promise<{ readonly keys: Map<string, boolean>; readonly leased: Set<string> }> {
  const [keys, leased] = [new Map<string, boolean>(), new Set<string>()];
  await using pages = await openDatabase(file);
  const bucket = await pages.bucket("key");
  if (bucket === null) return { keys, leased };
  for await (const { key: revision, value: record } of pages.records(bucket)) {
    signal.throwIfAborted();
    const key = protobufBytes(record, [KEY]).toString("utf8");
    const head = protobufBytes(record, [VALUE]).toString("latin1", 0, HEAD_BYTES);
    if (revision.length > REVISION_BYTES) keys.delete(key);
    else keys.set(key, OBJECT.test(head));
    if ([...protobufFields(record)].some(({ number, value }) => number === LEASE && value !== 0))
      leased.add(key);
    else leased.delete(key);
  }
  return { keys, leased };
}

export function sortKeys(
  keys: ReadonlyMap<string, boolean>,
  leased: ReadonlySet<string> = new Set(),
): KeySurvey {
  const all = [...keys];
  const prefixes = [
    ...new Set([
      ...KUBE_PREFIXES.filter((prefix) => all.some(([key]) => key.startsWith(`${prefix}/`))),
      ...all.flatMap(([key, isObject]) => (isObject ? (LANDMARK.exec(key)?.[1] ?? []) : [])).sort(),
    ]),
  ];
  const folders = new Map(prefixes.map((prefix) => [prefix, new Set<string>()]));
  const [strays, others] = [new Set<string>(), new Set<string>()];
  for (const [key, isObject] of all) {
    const prefix = findPrefix(key, folders);
    if (prefix !== undefined && isObject) folders.get(prefix)?.add(objectFolder(key, prefix));
    if (prefix !== undefined || BOOKKEEPING.test(key)) continue;
    const group = isObject && !key.startsWith(CALICO) ? strays : others;
    if (group.size < MAX_NAMES) group.add(/^\/?[^/]*/.exec(key)?.[0].slice(0, 80) ?? "");
  }
  const durable = all.filter(([key]) => !leased.has(key) && isDurable(key, folders)).length;
  return { prefixes, folders, strays: [...strays], others: [...others], durable };
}

function isDurable(key: string, clusters: ReadonlyMap<string, unknown>): boolean {
  const prefix = findPrefix(key, clusters);
  if (prefix === undefined) return !BOOKKEEPING.test(key);
  return !BUILT_IN.test(key) && !isVolatileKind(objectFolder(key, prefix).replace(/^.*\//, ""));
}

/** The longest, because one cluster's prefix may lie inside another's. */
function findPrefix(key: string, known: ReadonlyMap<string, unknown>): string | undefined {
  for (let at = key.lastIndexOf("/"); at >= 0; at = at === 0 ? -1 : key.lastIndexOf("/", at - 1))
    if (known.has(key.slice(0, at))) return key.slice(0, at);
  return undefined;
}

function objectFolder(key: string, prefix: string): string {
  const [first = "", second = ""] = key.slice(prefix.length + 1).split("/");
  return first.includes(".") ? `${first}/${second}` : first;
}

/** Folders whose name is not their resource's, and those of records that the API doesn't serve. */
const RENAMED: Readonly<Record<string, string>> = {
  minions: "nodes",
  controllers: "replicationcontrollers",
  ingress: "ingresses",
};
const UNSERVED = new Set(["events", "leases", "masterleases", "peerserverleases", "ranges"]);

/** Lists a cluster's folders that match none of `read`, which has names such as "deployments.apps". */
export function listUnreadFolders(
  { folders }: KeySurvey,
  prefix: string,
  read: readonly string[],
): readonly string[] {
  const known = new Set(
    read.flatMap((name) => {
      const [plural = "", ...group] = name.split(".");
      return [plural, `${group.join(".")}/${plural}`];
    }),
  );
  return [...(folders.get(prefix) ?? [])]
    .filter((folder) => !UNSERVED.has(folder) && !known.has(RENAMED[folder] ?? folder))
    .map((folder) => `${prefix}/${folder}`);
}
