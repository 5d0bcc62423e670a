// The settings that must be the same on every control plane, and how two values are compared.

import type {
  ProcessSettings,
  SettingsRole,
  WantedSetting,
} from "../../../core/target/process-settings.ts";
import { parseDuration } from "../../../util/duration.ts";
import type { Severity } from "../core/records.ts";

/** Gives all spellings of one meaning the same text. Gets no values for an unset flag. */
type Normalize = (values: readonly string[], flags?: ProcessSettings) => string;

export interface SharedSetting extends WantedSetting {
  readonly severity: Severity;
  readonly normalize: Normalize;
}

const K3S_SERVICE_RANGE = "10.43.0.0/16";

const splitList = (values: readonly string[]): readonly string[] =>
  values
    .flatMap((value) => value.split(","))
    .map((item) => item.trim())
    .filter((item) => item !== "");

/** The last value wins. */
const one =
  (usual = ""): Normalize =>
  (values) =>
    values.at(-1) || usual;
/** For address ranges, whose first decides the cluster's main IP family. */
const list =
  (usual = ""): Normalize =>
  (values) =>
    splitList(values.slice(-1)).join() || usual;
const set =
  (usual = "", implied: readonly string[] = []): Normalize =>
  (values) =>
    [...new Set(splitList(values))]
      .filter((item) => !implied.includes(item))
      .toSorted()
      .join() || usual;
const isOn = (value: string): boolean => /^(1|t|true)$/i.test(value);
const onOff =
  (usual: boolean): Normalize =>
  (values) =>
    String(isOn(values.at(-1) ?? String(usual)));
const duration =
  (usual: string): Normalize =>
  (values) => {
    const text = one(usual)(values);
    const ms = parseDuration(text);
    return ms === undefined ? text : `${ms / 1000}s`;
  };
/** For lists of NAME=BOOLEAN. A name alone is on. */
const switches: Normalize = (values) => {
  const pairs = splitList(values).map((item) => {
    const [name = "", value = "true"] = item.split("=").map((part) => part.trim());
    return [name, `${name}=${isOn(value)}`] as const;
  });
  return [...new Map(pairs).values()].toSorted().join();
};
/** etcd takes 0 for its default. */
const size =
  (usual: number): Normalize =>
  (values) =>
    String(Number(values.at(-1)) || usual);
const etcdPrefix: Normalize = (values) => `/${one("registry")(values).replace(/^\/+|\/+$/g, "")}`;
/** Only the resources: each API server may reach their etcd by another address. */
const etcdOverrides: Normalize = (values) =>
  set()(splitList(values).map((item) => item.replace(/#.*/, "")));

/** k3s's default is the tenth address of each service range. */
const clusterDns: Normalize = (values, flags) => {
  const ranges = flags?.get("service-cidr")?.map(String) ?? [];
  const usual = splitList(ranges.length > 0 ? ranges : [K3S_SERVICE_RANGE]).map((range) =>
    range
      .replace(/(?<=\.)\d+\/\d+$/, (end) => String(Number.parseInt(end, 10) + 10))
      .replace(/::\/\d+$/, "::a"),
  );
  return set()(values.length > 0 ? values : usual);
};

/** Enabled without being named, so naming one changes nothing. */
const DEFAULT_PLUGINS = [
  "CertificateApproval",
  "CertificateSigning",
  "CertificateSubjectRestriction",
  "DefaultIngressClass",
  "DefaultStorageClass",
  "DefaultTolerationSeconds",
  "LimitRanger",
  "MutatingAdmissionWebhook",
  "NamespaceLifecycle",
  "PersistentVolumeClaimResize",
  "PodSecurity",
  "Priority",
  "ResourceQuota",
  "RuntimeClass",
  "ServiceAccount",
  "StorageObjectInUseProtection",
  "TaintNodesByCondition",
  "ValidatingAdmissionPolicy",
  "ValidatingAdmissionWebhook",
];

/** A flag's value is compared, unless another reading is named in place of a function. */
type Flags = Readonly<Record<string, Normalize | "presence" | "secret" | "text">>;

function settings(role: SettingsRole, severity: Severity, flags: Flags): readonly SharedSetting[] {
  return Object.entries(flags).map(([flag, how]) =>
    typeof how === "string"
      ? { role, flag, severity, reading: how, normalize: one() }
      : { role, flag, severity, reading: "value", normalize: how },
  );
}

const ELECTION: Flags = {
  "leader-elect-resource-lock": one("leases"),
  "leader-elect-resource-namespace": one("kube-system"),
};

/**
 * High: a failover loses data or locks clients out. Addresses, ports, certificates of one server and
 * settings for joining differ by design, and are not listed.
 */
export const SHARED_SETTINGS: readonly SharedSetting[] = [
  ...settings("apiserver", "high", {
    "etcd-prefix": etcdPrefix,
    "etcd-servers-overrides": etcdOverrides,
    "service-cluster-ip-range": list("10.0.0.0/24"),
    "authorization-mode": set("AlwaysAllow"),
    "authorization-config": "text",
    // A webhook's kubeconfig often names the server's own machine and certificate.
    "authorization-webhook-config-file": "presence",
    "authentication-config": "text",
    "authentication-token-webhook-config-file": "presence",
    "token-auth-file": "text",
    "oidc-issuer-url": one(),
    "oidc-client-id": one(),
    "oidc-username-claim": one("sub"),
    "oidc-username-prefix": one(),
    "oidc-groups-claim": one(),
    "oidc-groups-prefix": one(),
    "oidc-required-claim": set(),
    "oidc-signing-algs": set("RS256"),
    "requestheader-allowed-names": set(),
    "requestheader-username-headers": (values) => set()(values.map((each) => each.toLowerCase())),
    "requestheader-group-headers": (values) => set()(values.map((each) => each.toLowerCase())),
    "proxy-client-cert-file": "presence",
    "kubelet-client-certificate": "presence",
  }),
  ...settings("apiserver", "medium", {
    "service-node-port-range": one("30000-32767"),
    "enable-admission-plugins": set("", DEFAULT_PLUGINS),
    "disable-admission-plugins": set(),
    "admission-control-config-file": "text",
    "feature-gates": switches,
    "runtime-config": switches,
    "emulated-version": set(),
    "allow-privileged": onOff(false),
    "anonymous-auth": onOff(true),
    "enable-bootstrap-token-auth": onOff(false),
    "enable-aggregator-routing": onOff(false),
    "requestheader-extra-headers-prefix": (values) =>
      set()(values.map((each) => each.toLowerCase())),
    "service-account-lookup": onOff(true),
    "service-account-max-token-expiration": duration("0s"),
    "service-account-extend-token-expiration": onOff(true),
    "endpoint-reconciler-type": one("lease"),
    "kubelet-preferred-address-types": list(
      "Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP",
    ),
    "egress-selector-config-file": "presence",
    "storage-media-type": one("application/vnd.kubernetes.protobuf"),
    "default-not-ready-toleration-seconds": one("300"),
    "default-unreachable-toleration-seconds": one("300"),
    "audit-policy-file": "text",
  }),
  ...settings("controller-manager", "high", {
    ...ELECTION,
    "leader-elect": onOff(true),
    "leader-elect-resource-name": one("kube-controller-manager"),
    "cluster-cidr": list(),
    "service-cluster-ip-range": list(),
    "allocate-node-cidrs": onOff(false),
    "use-service-account-credentials": onOff(false),
    controllers: set("*"),
    "cloud-provider": one(),
  }),
  ...settings("controller-manager", "medium", {
    "node-cidr-mask-size": one("24"),
    "node-cidr-mask-size-ipv4": one("24"),
    "node-cidr-mask-size-ipv6": one("64"),
    "cluster-name": one("kubernetes"),
    "cluster-signing-duration": duration("8760h"),
    "node-monitor-grace-period": duration(""),
    "feature-gates": switches,
  }),
  ...settings("scheduler", "high", {
    ...ELECTION,
    "leader-elect": onOff(true),
    "leader-elect-resource-name": one("kube-scheduler"),
  }),
  ...settings("scheduler", "medium", { config: "text", "feature-gates": switches }),
  ...settings("etcd", "high", { "quota-backend-bytes": size(2 * 1024 ** 3) }),
  ...settings("etcd", "medium", {
    "heartbeat-interval": size(100),
    "election-timeout": size(1000),
    "max-request-bytes": size(1.5 * 1024 ** 2),
    "auto-compaction-mode": one("periodic"),
    "auto-compaction-retention": (values) =>
      duration("")([one("0")(values).replace(/^\d+$/, "$&h")]),
  }),
  // k3s calls these critical: a server that differs from the others refuses to start.
  ...settings("server", "high", {
    token: "secret",
    "agent-token": "secret",
    "cluster-cidr": set("10.42.0.0/16"),
    "service-cidr": set(K3S_SERVICE_RANGE),
    "cluster-dns": clusterDns,
    "cluster-domain": one("cluster.local"),
    disable: (values) => splitList(values).find((each) => each === "servicelb") ?? "",
    "disable-cloud-controller": onOff(false),
    "disable-helm-controller": onOff(false),
    "disable-network-policy": onOff(false),
    "egress-selector-mode": one("agent"),
    "embedded-registry": onOff(false),
    "flannel-backend": one("vxlan"),
    "flannel-external-ip": onOff(false),
    "flannel-ipv6-masq": onOff(false),
    "secrets-encryption": onOff(false),
    "secrets-encryption-provider": one("aescbc"),
    "supervisor-metrics": onOff(false),
  }),
];
