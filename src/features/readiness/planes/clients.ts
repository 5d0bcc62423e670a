// Finds where the cluster's own parts look for the API and for etcd.

import { getObjects, getPath, type RawKube } from "../../../core/kube/api-signs.ts";
import type { WantedSetting } from "../../../core/target/process-settings.ts";
import { say } from "../../../text/say.ts";
import { parseJson } from "../../../util/json.ts";
import { attempt } from "../../predictions/read/read-list.ts";
import type { PodSummary } from "../seen.ts";
import type { Client, PlaneProcess } from "./facts.ts";
import { listHosts } from "./hosts.ts";
import { PROGRAMS } from "./processes.ts";

/** The first that is set decides. */
const SERVER_FLAGS = ["master", "config.kubeconfig", "kubeconfig"] as const;
/** A kubeconfig that was replaced on the machine, which the process reads at its next start. */
const NEXT_KUBECONFIG = "next.kubeconfig";

/** An API server may serve on an address that its Node doesn't list. */
export const ADVERTISED: WantedSetting = {
  role: "apiserver",
  flag: "advertise-address",
  reading: "value",
};
export const CLIENT_SETTINGS: readonly WantedSetting[] = [
  ADVERTISED,
  { role: "apiserver", flag: "etcd-servers", reading: "value" },
  ...(["controller-manager", "scheduler", "admin"] as const).flatMap((role) =>
    [...SERVER_FLAGS, NEXT_KUBECONFIG].map(
      (flag): WantedSetting => ({ role, flag, reading: flag === "master" ? "value" : "servers" }),
    ),
  ),
];

interface ConfigMapClient extends Pick<Client, "of" | "severity"> {
  readonly namespace: string;
  readonly name: string;
  /** Matches an address in the lines `KEY: VALUE`. */
  readonly setting: RegExp;
}

const KUBECONFIG_SERVER = /(?:^|[\s,{])server: *(\S+)/g;
const SERVICE_HOST = /^KUBERNETES_SERVICE_HOST: *(\S+)/gm;

/** Medium: only joining nodes and upgrades depend on it. */
export const CONFIG_MAPS: readonly ConfigMapClient[] = (
  [
    ["kube-system", "kube-proxy", KUBECONFIG_SERVER, "api", "high"],
    ["kube-public", "cluster-info", KUBECONFIG_SERVER, "api", "medium"],
    ["kube-system", "kubeadm-config", /controlPlaneEndpoint: *(\S+)/g, "api", "medium"],
    ["kube-system", "kubernetes-services-endpoint", SERVICE_HOST, "api", "high"],
    ["tigera-operator", "kubernetes-services-endpoint", SERVICE_HOST, "api", "high"],
    ["kube-system", "kube-router-cfg", KUBECONFIG_SERVER, "api", "high"],
    ["kube-system", "cilium-config", /^k8s-api-server(?:-urls)?: *(.+)/gm, "api", "high"],
    ["kube-system", "calico-config", /^etcd_endpoints: *(\S+)/gm, "etcd", "high"],
  ] as const
).map(([namespace, name, setting, of, severity]) => ({ namespace, name, setting, of, severity }));

export async function listApiClients(
  kube: RawKube,
  signal: AbortSignal,
): Promise<readonly Client[]> {
  const maps = CONFIG_MAPS.map(async ({ namespace, name, setting, of, severity }) => {
    const path = `/api/v1/namespaces/${namespace}/configmaps/${name}`;
    const hosts = await readHosts(kube, path, signal, (object) => {
      const lines = Object.entries(getPath(object, "data") ?? {})
        .map(([key, value]) => `${key}: ${String(value)}`)
        .join("\n")
        .replace(/["']|#.*/g, "");
      return [...lines.matchAll(setting)].flatMap(([, value = ""]) => listHosts(value));
    });
    const id = `${namespace}/configmap/${name}`;
    return { id, name: say`the ConfigMap ${`${namespace}/${name}`}`, of, hosts, severity };
  });
  const slice = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes";
  const [hosts, ...found] = await Promise.all([
    readHosts(kube, slice, signal, (object) =>
      getObjects(object, "endpoints").flatMap(({ addresses }) => listHosts(String(addresses))),
    ),
    ...maps,
  ]);
  const name = say`the Service ${"default/kubernetes"}`;
  return [...found, { id: "default/service/kubernetes", name, of: "api", hosts, severity: "high" }];
}

/** Empty if the object doesn't exist, and null if it can't be read. */
async function readHosts(
  kube: RawKube,
  path: string,
  signal: AbortSignal,
  find: (object: unknown) => readonly string[],
): Promise<readonly string[] | null> {
  const read = await attempt(async () => ({ value: await kube.raw(path, {}, signal) }), signal);
  if ("missing" in read) return null;
  const { status, body } = read.value;
  if (status === 404) return [];
  return status === 200 ? find(parseJson(body)) : null;
}

export function listProcessClients(processes: readonly PlaneProcess[]): readonly Client[] {
  const dialling = new Set(CLIENT_SETTINGS.map(({ role }) => role));
  return processes
    .filter(({ role }) => dialling.has(role))
    .flatMap(({ role, machine, flags }) => {
      const isSet = (flag: string): boolean => (flags?.get(flag) ?? []).length > 0;
      const used = role === "apiserver" ? "etcd-servers" : SERVER_FLAGS.find(isSet);
      const next = used === "kubeconfig" && isSet(NEXT_KUBECONFIG) ? [NEXT_KUBECONFIG] : [];
      return [used, ...next].map((flag): Client => {
        const values = flag !== undefined && isSet(flag) ? flags?.get(flag) : undefined;
        return {
          id: `${role}/${machine}`,
          name: say`${PROGRAMS[role]} on ${machine}`,
          of: role === "apiserver" ? "etcd" : "api",
          hosts: values?.every((value) => value !== null) ? values.flatMap(listHosts) : null,
          machine,
          severity: role === "admin" ? "low" : "high",
        };
      });
    });
}

/** One client for all pods of an owner that name the same hosts. */
export function listPodClients(pods: readonly PodSummary[]): readonly Client[] {
  const programs = Object.values(PROGRAMS);
  const found = pods
    .filter(({ isStatic, labels }) => !isStatic || !programs.includes(labels["component"] ?? ""))
    .flatMap((pod) =>
      (["api", "etcd"] as const).flatMap((of) => {
        const hosts = pod.servers?.[of] ?? [];
        const id = podClientId(pod);
        return hosts.length === 0 ? [] : [{ id: of === "api" ? id : `${id}/etcd`, pod, of, hosts }];
      }),
    );
  return [...Map.groupBy(found, ({ id, hosts }) => `${id} ${hosts.join()}`).values()].flatMap(
    (same) =>
      same.slice(0, 1).map(({ id, pod, of, hosts }): Client => {
        const isBound = same.length === 1 && (pod.isStatic || pod.owner?.kind === "DaemonSet");
        return {
          id,
          name: say`the workload ${podClientId(pod)}`,
          of,
          hosts,
          ...(isBound && pod.node !== null && { machine: pod.node }),
          mayBeForeign: of === "etcd",
          severity: pod.runsToEnd ? "low" : "high",
        };
      }),
  );
}

/** Stays the same across rollouts and a CronJob's runs. */
function podClientId({ namespace, name, owner, labels, isStatic }: PodSummary): string {
  if (owner === null || isStatic) return `${namespace}/pod/${name}`;
  const hash = labels["pod-template-hash"];
  if (owner.kind === "ReplicaSet" && hash !== undefined)
    return `${namespace}/deployment/${owner.name.replace(`-${hash}`, "")}`;
  return `${namespace}/${owner.kind.toLowerCase()}/${owner.name.replace(/-\d{8,}$/, "")}`;
}
