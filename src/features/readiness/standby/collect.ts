// Reads two clusters for `check --against`. Of a Secret, only the names of its keys are kept.
import { errorText } from "../../../core/errors.ts";
import { type AnyObject, getObjects, getPath, getString } from "../../../core/kube/api-signs.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import { runInPod } from "../../../core/kube/pod-output.ts";
import { podReferences } from "../../../core/kube/pod-references.ts";
import { parseQuantity } from "../../../util/parse-quantity.ts";
import type { Read } from "../../predictions/read/missing.ts";
import { readList } from "../../predictions/read/read-list.ts";
import type {
  Amounts,
  Both,
  DatabaseServer,
  SilentServer,
  SitePod,
  SiteWorkload,
  StandbyFacts,
} from "./facts.ts";

const WORKLOADS = { deployment: "apps", statefulset: "apps", daemonset: "apps", cronjob: "batch" };
const SYSTEM = /^(kube-(system|public|node-lease)$|openshift-|gke-|gmp-)/;
const GENERATED = /^(kubernetes\.io\/service-account-token|helm\.sh\/)/;
const PARALLEL_QUERIES = 8;
const POSITION =
  "SELECT system_identifier, pg_is_in_recovery(), EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming')," +
  " CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END - '0/0'," +
  " extract(epoch FROM now() - pg_last_xact_replay_timestamp()) FROM pg_control_system()";

export async function collectBoth(
  own: KubeClient,
  standby: KubeClient,
  signal: AbortSignal,
): Promise<{ readonly [K in keyof StandbyFacts]: Read<StandbyFacts[K]> }> {
  const read = async <T>(
    path: string,
    keep: (object: AnyObject) => readonly T[],
  ): Promise<Read<Both<T>>> => {
    const [a, b] = await Promise.all([
      readList(own, path, keep, signal),
      readList(standby, path, keep, signal),
    ]);
    if ("missing" in a) return a;
    if ("missing" in b) return b;
    return { value: { own: a.value.flat(), standby: b.value.flat() } };
  };
  const readOurs = <T>(
    path: string,
    keep: (object: AnyObject, key: string) => T,
  ): Promise<Read<Both<T>>> =>
    read(path, (object) =>
      SYSTEM.test(namespaceOf(object))
        ? []
        : [keep(object, `${namespaceOf(object)}/${nameOf(object)}`)],
    );
  const kinds = await Promise.all(
    Object.entries(WORKLOADS).map(([kind, group]) =>
      readOurs(`/apis/${group}/v1/${kind}s`, (object) => keepWorkload(kind, object)),
    ),
  );
  const workloads = (side: "own" | "standby") =>
    kinds.flatMap((each) => ("value" in each ? each.value[side] : []));
  const pods = await read("/api/v1/pods", keepPod);
  return {
    bothWorkloads: kinds.find((each) => "missing" in each) ?? {
      value: { own: workloads("own"), standby: workloads("standby") },
    },
    bothSecrets: await readOurs("/api/v1/secrets", (secret, key) => ({
      key,
      keys: Object.keys(secret["data"] ?? {}),
      isGenerated:
        GENERATED.test(getString(secret, "type")) ||
        getObjects(secret, "metadata", "ownerReferences").some(({ kind }) => kind === "Cluster"),
    })),
    bothClaims: await readOurs("/api/v1/persistentvolumeclaims", (claim, key) => ({
      key,
      storageClass: getString(claim, "spec", "storageClassName"),
      bytes: parseQuantity(getString(claim, "spec", "resources", "requests", "storage")) ?? 0,
      isBound: getString(claim, "status", "phase") === "Bound",
    })),
    bothClasses: await read("/apis/storage.k8s.io/v1/storageclasses", (each) => [nameOf(each)]),
    bothNodes: await read("/api/v1/nodes", (node) =>
      takesPods(node)
        ? [{ name: nameOf(node), room: sum([getPath(node, "status", "allocatable")]) }]
        : [],
    ),
    bothPods: pods,
    // The standby is asked last, so one that keeps up is never behind.
    bothDatabases:
      "missing" in pods
        ? pods
        : {
            value: {
              own: await queryAll(own, pods.value.own, signal),
              standby: await queryAll(standby, pods.value.standby, signal),
            },
          },
  };
}

const nameOf = (object: AnyObject): string => getString(object, "metadata", "name");
const namespaceOf = (object: AnyObject): string => getString(object, "metadata", "namespace");

function keepWorkload(kind: string, object: AnyObject): SiteWorkload {
  const pod = getPath(getPath(object, "spec", "jobTemplate") ?? object, "spec", "template", "spec");
  const containers = [...getObjects(pod, "initContainers"), ...getObjects(pod, "containers")];
  const secrets = [
    ...podReferences(object).filter((each) => each.kind === "Secret"),
    ...getObjects(pod, "imagePullSecrets"),
  ];
  return {
    key: `${namespaceOf(object)}/${kind}/${nameOf(object)}`,
    wanted: Number(
      getPath(object, "spec", "replicas") ??
        getPath(object, "status", "desiredNumberScheduled") ??
        0,
    ),
    ready: Number(
      getPath(object, "status", "readyReplicas") ?? getPath(object, "status", "numberReady") ?? 0,
    ),
    images: new Map(containers.map((each) => [getString(each, "name"), getString(each, "image")])),
    secrets: secrets.map(({ name }) => `${namespaceOf(object)}/${String(name)}`),
  };
}

function keepPod(pod: AnyObject): readonly SitePod[] {
  if (getString(pod, "status", "phase") !== "Running") return [];
  const containers = [
    ...getObjects(pod, "spec", "containers"),
    ...getObjects(pod, "spec", "initContainers").filter(
      ({ restartPolicy }) => restartPolicy === "Always",
    ),
  ];
  const database = containers.find(
    (each) =>
      !/bouncer|pgpool|proxy/.test(getString(each, "name")) &&
      getObjects(each, "ports").some(({ containerPort }) => containerPort === 5432),
  );
  return [
    {
      namespace: namespaceOf(pod),
      name: nameOf(pod),
      node: getString(pod, "spec", "nodeName"),
      requests: sum(containers.map((each) => getPath(each, "resources", "requests"))),
      stays:
        SYSTEM.test(namespaceOf(pod)) ||
        getObjects(pod, "metadata", "ownerReferences").some(({ kind }) => kind === "DaemonSet"),
      database: database && getString(database, "name"),
    },
  ];
}

function sum(lists: readonly unknown[]): Amounts {
  const total = (key: string): number =>
    lists.reduce((all: number, each) => all + (parseQuantity(getString(each, key)) ?? 0), 0);
  return { cpu: total("cpu"), memory: total("memory") };
}

/** Kubernetes taints a node that is cordoned, not ready or a control plane. */
function takesPods(node: AnyObject): boolean {
  return !getObjects(node, "spec", "taints").some(
    ({ key, effect }) =>
      effect !== "PreferNoSchedule" &&
      /^node(-role)?\.kubernetes\.io\/(?!infra|worker)/.test(String(key)),
  );
}

async function queryAll(
  kube: KubeClient,
  pods: readonly SitePod[],
  signal: AbortSignal,
): Promise<readonly (DatabaseServer | SilentServer)[]> {
  const waiting = pods.filter(({ database }) => database !== undefined);
  const found: (DatabaseServer | SilentServer)[] = [];
  while (waiting.length > 0)
    found.push(
      ...(await Promise.all(
        waiting.splice(0, PARALLEL_QUERIES).map((pod) => query(kube, pod, signal)),
      )),
    );
  return found;
}

async function query(
  kube: KubeClient,
  { namespace, name, database }: SitePod,
  signal: AbortSignal,
): Promise<DatabaseServer | SilentServer> {
  const key = `${namespace}/${name}`;
  const argv = ["psql", "-XAtw", "-U", "postgres", "-d", "postgres", "-c", POSITION];
  try {
    const output = await runInPod(
      kube,
      { metadata: { namespace, name } },
      { argv, container: database, withinMs: 10_000 },
      signal,
    );
    const [, system, recovers, streams, position, agoS] =
      /^(-?\d+)\|(.)\|(.)\|(\d+)\|(.*)$/m.exec(output) ?? [];
    if (system === undefined) return { key, why: output };
    return {
      key,
      system,
      isWritable: recovers === "f",
      isStreaming: streams === "t",
      position: Number(position),
      replayedAgoMs: agoS ? 1000 * Number(agoS) : null,
    };
  } catch (error) {
    signal.throwIfAborted();
    return { key, why: errorText(error) };
  }
}
