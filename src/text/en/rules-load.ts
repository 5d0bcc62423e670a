// Rules of `firedrill check` that judge what components count, between two looks.
import { plural } from "../../text/count.ts";

const quiet = "too little happened in the sample to judge it: --sample 1m looks for longer";

export const loadRules = {
  "etcd-fsync": {
    title: "etcd's disk syncs within 10 ms",
    why: "A slow disk delays heartbeats: etcd loses its leader under load, and the API stops with it.",
    fix: "Give etcd an SSD of its own, and see what else writes to that disk (iostat -x 1).",
    slow: (member: string, time: string): string => `${member} needs ${time} to sync its log (p99).`,
    quiet,
  },
  "etcd-commit": {
    title: "etcd commits within 25 ms",
    why: "Writes queue up behind slow commits, and clients time out first when many things change at once, as after a failure.",
    fix: "See the disk as above; a large database also takes longer: compact and defragment it, one member at a time.",
    slow: (member: string, time: string): string => `${member} needs ${time} to commit to its database (p99).`,
    quiet,
  },
  "api-latency": {
    title: "API servers answer within 1 s",
    why: "Controllers and kubelets work through the API: when it is slow today, recovery from a failure is slower still.",
    fix: "See which requests are slow (apiserver_request_sli_duration_seconds by resource and verb), then etcd's disk and admission webhooks.",
    slow: (server: string, time: string): string => `${server} needs ${time} for requests of a single object (p99).`,
    quiet,
  },
  "api-errors": {
    title: "Fewer than 1 % of requests to the API fail",
    why: "Server errors are retried, which adds load to a control plane that already struggles.",
    fix: "See the API server's log, and which requests fail (apiserver_request_total by code, resource and verb).",
    failed: (server: string, failed: number, all: number): string =>
      `${server} answered ${failed} of ${plural(all, "request")} with a server error.`,
    quiet,
  },
  "work-queues": {
    title: "Controllers keep up with their work",
    why: "What waits in a queue is not repaired: pods are not replaced, endpoints not updated, nodes not marked.",
    fix: "See the controller manager's log, whether it is throttled by the API server, and what creates that many objects.",
    behind: (queue: string, process: string, depth: number): string =>
      `${plural(depth, "object")} wait in the queue ${queue} of ${process}, and their number does not fall.`,
  },
  "scheduling-time": {
    title: "Pods are scheduled within 5 s",
    why: "After a node fails all of its pods go through the scheduler at once.",
    fix: "See the scheduler's log for slow extenders, and the affinities and spread constraints of the largest workloads.",
    slow: (scheduler: string, time: string): string => `${scheduler} needs ${time} to place a pod (p99).`,
    quiet,
  },
  "container-relist": {
    title: "Kubelets see their containers within 1 s",
    why: "A kubelet that takes three minutes for it is marked NotReady, and its pods are moved away.",
    fix: "See the container runtime's log (journalctl -u containerd), the number of dead containers and the node's disk.",
    slow: (kubelet: string, time: string): string => `${kubelet} needs ${time} to list its containers (p99).`,
  },
  "free-memory": {
    title: "Nodes have 10 % of their memory free",
    why: "Pods of a failed node land here, and without room for them the kernel starts to kill.",
    fix: "Set memory requests that match use, move workloads away, or add nodes.",
    full: (node: string, percent: number): string => `${node} has ${percent} % of its memory free.`,
  },
  "deprecated-apis": {
    title: "No requests to APIs that will be removed",
    why: "Whoever sends them stops working on the day of that upgrade.",
    fix: "Find the client in the audit log (annotation k8s.io/deprecated) and update it before the upgrade.",
    used: (resource: string, release: string): string => `Something requests ${resource}, which Kubernetes ${release} removes.`,
  },
  "client-certificates": {
    title: "Clients of the API hold certificates for more than 7 days",
    why: "A kubelet, controller or pipeline is about to lose its access.",
    fix: "Find it on the control plane nodes (kubeadm certs check-expiration) and among kubeconfigs in use, and renew it.",
    soon: (server: string): string => `A client of ${server} uses a certificate that expires within 7 days.`,
  },
};
