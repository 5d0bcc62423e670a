// Derives a new control plane's kubeadm configuration. Flags come from the static pods, since
// people edit those without telling kubeadm. Source:
// cmd/kubeadm/app/phases/controlplane/manifests.go and volumes.go.

import { posix } from "node:path";
import { parseDocument } from "yaml";
import { type AnyObject, getObjects, getPath, getString } from "../../../../core/kube/api-signs.ts";
import { PKI } from "../../../../nodes/layouts/kubeadm/paths.ts";
import { isObject } from "../../../../util/json.ts";
import { type Flag, parseFlags } from "../../../../util/os/flags.ts";
import type { ApiSetting, ClusterSetup, KitFile } from "./blueprint.ts";
import { nodeAddresses } from "./blueprint.ts";
import { findFlagFiles, isPortable, toApiSettings } from "./steps.ts";

const COMPONENTS = {
  apiServer: "kube-apiserver",
  controllerManager: "kube-controller-manager",
  scheduler: "kube-scheduler",
} as const;
const MACHINE_FLAG =
  /^(advertise-address|bind-address|secure-port|etcd-(servers|cafile|certfile|keyfile))$/;
const ETCD_MACHINE_FLAG = /^(name$|initial-|listen-|advertise-)|-(file|dir)$/;
const GENERATED_FILE =
  /^\/etc\/kubernetes\/((controller-manager|scheduler)\.conf|pki\/(ca|sa|apiserver(-kubelet-client)?|front-proxy-(ca|client))\.(crt|key|pub))$/;
const GENERATED_FLAG =
  /kubeconfig$|^((requestheader-)?client-ca|root-ca|kubelet-client|proxy-client|service-account|tls-(cert|private)|cluster-signing-(cert|key))-/;
const DEFAULT_FLAG =
  /^((allow-privileged|enable-bootstrap-token-auth|leader-elect|use-service-account-credentials)=true|authorization-mode=Node,RBAC|enable-admission-plugins=NodeRestriction|kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname|controllers=\*,bootstrapsigner,tokencleaner|requestheader-[\w-]+=(front-proxy-client|X-Remote-(Extra-|Group|User)))$/;
const DEFAULT_VOLUME =
  /^(ca-certs|k8s-certs|kubeconfig|flexvolume-dir|etc-pki.*|.*ca-certificates)$/;
/** etcd's default quota. */
const ROOM_BYTES = 2 * 1024 ** 3;

export interface KubeadmConfig {
  /** As stored; empty if kubeadm didn't make this cluster. */
  readonly original: AnyObject;
  /** The kubelet's configuration, then the cluster's without its endpoint. */
  readonly documents: readonly AnyObject[];
  /** By program, each use of a flag after its first. kubeadm would sort or drop these. */
  readonly repeats: ReadonlyMap<string, readonly Flag[]>;
  readonly files: readonly KitFile[];
  readonly apiSettings: readonly ApiSetting[];
  readonly leftOut: readonly string[];
}

export function deriveConfig({
  settings,
  staticPods,
  nodes,
  fullAtBytes,
}: ClusterSetup): KubeadmConfig {
  const original = parseObject(
    getString(settings.get("kubeadm-config"), "data", "ClusterConfiguration"),
  );
  const toDefaultPki = (text: string): string =>
    text.replaceAll(`${getString(original, "certificatesDir") || PKI}/`, `${PKI}/`);
  const kubelet = parseObject(
    toDefaultPki(getString(settings.get("kubelet-config"), "data", "kubelet")),
  );
  const {
    controlPlaneEndpoint: _endpoint,
    certificatesDir: _pki,
    ...cluster
  }: Record<string, unknown> = original;
  const oldAddresses = new Set(nodeAddresses(nodes));
  const isKept = (flag: Flag): boolean =>
    isPortable(flag, oldAddresses) && flag.name !== "etcd-servers-overrides";
  const repeats = new Map<string, readonly Flag[]>();
  const files: KitFile[] = [];
  const apiSettings: ApiSetting[] = [];
  const leftOut: string[] =
    getPath(original, "etcd", "external") === undefined ? [] : ["etcd.external"];
  const withFlags = (field: string, given: unknown, flags: readonly Flag[]): AnyObject => {
    const { extraEnvs, dataDir: _dataDir, ...rest } = isObject(given) ? given : ({} as AnyObject);
    const kept = flags.filter(isKept);
    leftOut.push(
      ...flags.filter((flag) => !kept.includes(flag)).map(({ name }) => `${field} --${name}`),
    );
    // They usually name a proxy, with its password.
    if (extraEnvs !== undefined) leftOut.push(`${field}.extraEnvs`);
    const isMap = getString(original, "apiVersion").endsWith("v1beta3");
    return {
      ...rest,
      extraArgs: isMap ? Object.fromEntries(kept.map(({ name, value }) => [name, value])) : kept,
    };
  };
  for (const [field, program] of Object.entries(COMPONENTS)) {
    const pod = staticPods.find(
      (each) => getString(each, "metadata", "labels", "component") === program,
    );
    const all = (pod === undefined ? configuredFlags(original[field]) : podFlags(pod)).map(
      ({ name, value }) => ({
        name,
        value: toDefaultPki(value),
      }),
    );
    const ofCluster = all.filter(isClusterFlag);
    const custom = ofCluster.filter((flag) => !isDefaultFlag(flag));
    // A flag that is given twice replaces kubeadm's own value too.
    const flags = all.filter((flag) => custom.some(({ name }) => name === flag.name));
    const extraVolumes =
      pod === undefined ? getObjects(original[field], "extraVolumes") : podVolumes(pod);
    const onHost = (path: string): string => toHostPath(path, extraVolumes);
    if (field === "apiServer") apiSettings.push(...toApiSettings(ofCluster, isKept, onHost));
    files.push(
      ...findFlagFiles(
        program,
        custom.filter(({ value }) => !GENERATED_FILE.test(value)),
        onHost,
      ),
    );
    const repeated = findRepeats(flags.filter(isKept));
    if (repeated.length > 0) repeats.set(program, repeated);
    const firstUses = flags.filter((flag) => !repeated.includes(flag));
    cluster[field] = { ...withFlags(field, original[field], firstUses), extraVolumes };
  }
  const etcd = getPath(original, "etcd", "local");
  const etcdPod = staticPods.find(
    (each) => getString(each, "metadata", "labels", "component") === "etcd",
  );
  const quota = chooseQuota(etcdPod, fullAtBytes);
  const etcdFlags = configuredFlags(etcd).filter(
    ({ name }) => !ETCD_MACHINE_FLAG.test(name) && name !== quota[0]?.name,
  );
  cluster["etcd"] = { local: withFlags("etcd", etcd, [...etcdFlags, ...quota]) };
  const setFields = Object.entries(kubelet).filter(([, value]) => value !== "0s");
  return {
    original,
    documents: [...(setFields.length === 0 ? [] : [Object.fromEntries(setFields)]), cluster],
    repeats,
    files,
    apiSettings,
    leftOut,
  };
}

/** Whether a flag describes the cluster, unlike those that kubeadm sets for each machine. */
export function isClusterFlag({ name, value }: Flag): boolean {
  return !MACHINE_FLAG.test(name) && !(GENERATED_FILE.test(value) && GENERATED_FLAG.test(name));
}

/** Whether kubeadm sets this flag and value without being asked. */
export function isDefaultFlag({ name, value }: Flag): boolean {
  return DEFAULT_FLAG.test(`${name}=${value}`);
}

function findRepeats(flags: readonly Flag[]): readonly Flag[] {
  return flags.filter((flag) => flag !== flags.find(({ name }) => name === flag.name));
}

function chooseQuota(etcdPod: AnyObject | undefined, fullAtBytes: number | null): readonly Flag[] {
  const name = "quota-backend-bytes";
  const old = podFlags(etcdPod ?? {}).filter((flag) => flag.name === name);
  if (fullAtBytes === null) return old;
  return [{ name, value: String(Math.max(fullAtBytes + ROOM_BYTES, Number(old[0]?.value ?? 0))) }];
}

function parseObject(text: string): AnyObject {
  const document = parseDocument(text);
  const value: unknown = document.errors.length === 0 ? document.toJS() : null;
  return isObject(value) ? value : {};
}

/** v1beta3 has a map, and v1beta4 a list. */
function configuredFlags(component: unknown): readonly Flag[] {
  const given = getPath(component, "extraArgs");
  if (isObject(given))
    return Object.keys(given).map((name) => ({ name, value: getString(given, name) }));
  return getObjects(component, "extraArgs").map((each) => ({
    name: getString(each, "name"),
    value: getString(each, "value"),
  }));
}

function podFlags(pod: AnyObject): readonly Flag[] {
  const [container] = getObjects(pod, "spec", "containers");
  return parseFlags([getPath(container, "command") ?? [], getPath(container, "args") ?? []].flat());
}

function podVolumes(pod: AnyObject): readonly AnyObject[] {
  return getObjects(getObjects(pod, "spec", "containers")[0], "volumeMounts").flatMap(
    ({ name, mountPath, readOnly }) => {
      const volume = getObjects(pod, "spec", "volumes").find((each) => each["name"] === name);
      const hostPath = getString(volume, "hostPath", "path");
      // A log's folder or file doesn't exist on a new machine.
      const pathType =
        getString(volume, "hostPath", "type").replace(/^(Directory|File)$/, "$1OrCreate") ||
        undefined;
      return hostPath === "" || DEFAULT_VOLUME.test(String(name))
        ? []
        : [{ name, hostPath, mountPath, readOnly, pathType }];
    },
  );
}

function toHostPath(path: string, volumes: readonly AnyObject[]): string {
  const [nearest] = volumes
    .map((volume) => ({
      root: getString(volume, "hostPath"),
      below: posix.relative(getString(volume, "mountPath"), path),
    }))
    .filter(({ below }) => !below.startsWith(".."))
    .toSorted((a, b) => a.below.length - b.below.length);
  return nearest === undefined ? path : posix.resolve("/", nearest.root, nearest.below);
}
