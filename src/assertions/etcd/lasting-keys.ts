// Tells keys that should outlast a run from those that come and go on a healthy cluster.
import { RUN_LABEL } from "../../core/kube/client.ts";
import type { ReadKey } from "../../core/target/target.ts";
import { OWN_PREFIX, SHORT_LIVED } from "./keyspace.ts";

const TRANSIENT_PREFIXES = [
  OWN_PREFIX,
  ...SHORT_LIVED,
  "compact_rev_key",
  "k3s/",
  "rke2/",
  "/registry/controllerrevisions/",
  "/registry/csistoragecapacities/",
  "/registry/k3s.cattle.io/etcdsnapshotfiles/",
  "/registry/resourceslices/",
  "/registry/secrets/kube-system/bootstrap-token-",
  "/registry/secrets/kube-system/kubeadm-certs",
  "/registry/volumeattachments/",
];
/** Firedrill's namespaces and objects, by name, because their values may be encrypted. */
const OWN_OBJECT = /\/firedrill-/;
/** Managed fields are JSON even inside protobuf. */
const OWNED_OR_DELETED = /"f:ownerReferences":|"ownerReferences":\[|"deletionTimestamp":"/;
/** An owner can create these again, but not what they held. */
const HOLDS_DATA = /^\/registry\/(secrets|persistentvolumeclaims|persistentvolumes)\//;
/** The API server keeps these as its release defines them, so an upgrade deletes some. */
const BUILT_IN = {
  key: /^\/registry\/(flowschemas|prioritylevelconfigurations|apiregistration\.k8s\.io)\//,
  // In JSON and in protobuf, a name and its value are at most three bytes apart.
  value: /\.kubernetes\.io\/(autoupdate-spec|automanaged)\W{2,3}(true|onstart)/,
};

export function isLasting({ key, value, isLeased }: ReadKey): boolean {
  if (isLeased === true || TRANSIENT_PREFIXES.some((prefix) => key.startsWith(prefix)))
    return false;
  if (!key.startsWith("/registry/")) return true;
  if (OWN_OBJECT.test(key) || value.includes(`"f:${RUN_LABEL}"`)) return false;
  if (BUILT_IN.key.test(key) && BUILT_IN.value.test(value)) return false;
  return HOLDS_DATA.test(key) || !OWNED_OR_DELETED.test(value);
}
