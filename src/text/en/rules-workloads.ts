// Rules of `firedrill check` about nodes, workloads and backups.
import { plural } from "../../text/count.ts";

export const workloadRules = {
  "disruption-budgets": {
    title: "Budgets let nodes be drained",
    why: "kubectl drain waits for such a budget for ever, and so does every upgrade that drains nodes.",
    fix: "Allow one pod to be unavailable (maxUnavailable: 1), or run one replica more than minAvailable asks for.",
    never: (budget: string, needed: number, pods: number): string =>
      `${budget} wants ${needed} of ${pods} pods available: none may ever be evicted.`,
    now: (budget: string, healthy: number, needed: number): string =>
      `${budget} has ${healthy} healthy pods and wants ${needed}: no eviction is allowed now.`,
    nowFix: "Find out why its pods are not ready.",
    several: (pod: string, budgets: string): string => `${pod} is covered by several budgets (${budgets}): its eviction always fails.`,
    severalFix: "Keep one budget for each pod.",
  },
  "single-replica": {
    title: "Services have more than one replica",
    why: "When its node fails, the service is down for about six minutes: 40 s to notice, 5 min until the pod is replaced, and its start.",
    fix: "Run two replicas or more, with a budget (maxUnavailable: 1).",
    one: (workload: string, services: string): string => `${workload} has 1 replica behind ${services}.`,
  },
  "same-node": {
    title: "Replicas run on different nodes",
    why: "They fail together when that node does.",
    fix: "Add topologySpreadConstraints or a podAntiAffinity over kubernetes.io/hostname, then restart the rollout.",
    together: (workload: string, count: number, node: string): string => `All ${count} replicas of ${workload} run on ${node}.`,
  },
  "pending-pods": {
    title: "Pods find a node",
    why: "A cluster without room for its pods today has none for those of a node that fails.",
    fix: "See kubectl describe pod: add nodes, lower requests, or mend the affinity or taint that it names.",
    stuck: (owner: string, count: number, time: string): string => `${plural(count, "pod")} of ${owner} found no node for ${time}.`,
  },
  nodes: {
    title: "Nodes ready and without pressure",
    why: "Their pods move to the nodes that are left, which then have to carry the next failure as well.",
    fix: "See kubectl describe node and the kubelet's log on it (journalctl -u kubelet).",
    notReady: (node: string, why: string): string => `${node} is not ready${why === "" ? "" : `: ${why}`}.`,
    pressure: (node: string, condition: string): string => `${node} reports ${condition}.`,
    cordoned: (node: string): string => `${node} is cordoned: nothing new is scheduled there.`,
    cordonedFix: "Uncordon it when the maintenance is over: kubectl uncordon.",
  },
  webhooks: {
    title: "Admission webhooks survive a failure",
    why: "A webhook that fails closed blocks what it covers while its pods are down, often also the pods that would bring it back.",
    fix: "Run two replicas or more on different nodes, exclude kube-system and its own namespace, or set failurePolicy: Ignore.",
    down: (name: string, service: string): string =>
      `${name} fails closed, and ${service} has no ready pod: what it covers cannot be created or changed now.`,
    one: (name: string, service: string): string => `${name} fails closed, and ${service} has 1 ready pod.`,
  },
  "aggregated-apis": {
    title: "Aggregated APIs answer",
    why: "While one is down, namespaces stay in Terminating and controllers that read every API stall.",
    fix: "Bring back the service behind it, or delete the APIService when its add-on is gone.",
    down: (name: string, why: string): string => `${name} is not available${why === "" ? "" : `: ${why}`}.`,
  },
  healers: {
    title: "Nothing that would fight a drill",
    why: "A healer that replaces or reboots a node while it is drilled takes the undo with it.",
    fix: "Pause it for the drill.",
    acts: (name: string, after: string | null): string => `${name} acts ${after === null ? "at any time" : `after ${after}`}.`,
  },
  "backup-age": {
    title: "A backup of etcd from the last day, off the cluster",
    why: "Everything written since the last backup is lost with etcd, and a backup on the cluster's own disks is lost with them.",
    fix: "Take a snapshot every day or more often, and copy it off the cluster.",
    none: "No backup shows in the API, and no folder was named.",
    noneFix:
      "Name the folder where backups are kept: firedrill check --backups PATH. Without backups, take one now: etcdctl snapshot save.",
    never: (where: string): string => `${where} has never succeeded.`,
    old: (where: string, age: string): string => `The newest backup is ${age} old: ${where}.`,
    onCluster: (where: string): string => `The newest backup lies on the cluster itself: ${where}.`,
  },
  "restore-drill": {
    title: "A backup was restored in the last 90 days",
    why: "Until it has been restored, nobody knows whether a backup can be, or how long that takes.",
    fix: "Rehearse the newest one on this machine: firedrill rehearse-backup PATH, then check with --backups PATH.",
    none: "No passed drill in this reports folder restored a backup of this cluster.",
    old: (days: number, playbook: string): string => `The last restore that passed was ${plural(days, "day")} ago (${playbook}).`,
  },
};
