// Where kubeadm keeps things on a node (cmd/kubeadm/app/constants/constants.go), and what Firedrill sets aside beside them.

/** Where kubeadm keeps a node's certificates (in `pki`), the kubeconfigs of its components, and its manifests. */
export const KUBERNETES = "/etc/kubernetes";
export const KUBELET = "/var/lib/kubelet";

/** The kubelet runs what is in here, and ends what is no longer in here. */
export const MANIFESTS = "/etc/kubernetes/manifests";
/** Ours, on the same file system as MANIFESTS, so that moving a manifest keeps bytes, mode and owner. */
export const BESIDE_MANIFESTS = "/etc/kubernetes/firedrill";
/** Manifests that a drill holds back. */
export const HELD: string = `${BESIDE_MANIFESTS}/held`;
/** Manifests as they were, while an edited one stands in MANIFESTS. */
export const ORIGINAL: string = `${BESIDE_MANIFESTS}/original`;
export const PKI = "/etc/kubernetes/pki";
/** containerd keeps a folder in here for each container's task (runtime v2, also in containerd 2): it changes when one begins or ends. */
export const RUNTIME_TASKS = "/run/containerd/io.containerd.runtime.v2.task/k8s.io";

/** Static pods of a control plane node: manifest, process name, and what Firedrill calls the role. */
export const STATIC_PODS = [
  { role: "etcd", manifest: "etcd.yaml", process: "etcd" },
  { role: "apiserver", manifest: "kube-apiserver.yaml", process: "kube-apiserver" },
  { role: "controller-manager", manifest: "kube-controller-manager.yaml", process: "kube-controller-manager" },
  { role: "scheduler", manifest: "kube-scheduler.yaml", process: "kube-scheduler" },
] as const;
