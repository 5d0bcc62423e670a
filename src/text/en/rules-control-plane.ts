// Rules of `firedrill check` about etcd and the control plane. title: what should be; why: what happens otherwise; fix: what to do.
import { plural } from "../../text/count.ts";

export const controlPlaneRules = {
  "control-plane-nodes": {
    title: "Three control plane nodes or more",
    why: "With fewer, the next node that fails takes the API or etcd's quorum with it.",
    fix: "Add control plane nodes until there are three: kubeadm join --control-plane, or what your installer offers.",
    few: (count: number, names: string): string =>
      `There ${count === 1 ? "is 1 control plane node" : `are ${count} control plane nodes`}: ${names}.`,
    managed: "no node is marked as control plane: whoever provides the cluster runs it",
  },
  "control-plane-zones": {
    title: "Control plane spread over failure domains",
    why: "When that zone fails, the majority of the control plane is gone, and with it every write.",
    fix: "Place control plane nodes in three zones, so that any one can fail.",
    together: (zone: string, count: number, all: number): string => `Zone ${zone} holds ${count} of ${all} control plane nodes.`,
    oneMachine: "everything runs on this one machine",
    unlabelled: "control plane nodes have no label topology.kubernetes.io/zone: label them with their zone, rack or host",
    fewNodes: "fewer than three control plane nodes show in the API",
  },
  "etcd-members": {
    title: "Three etcd members or more, and an odd number",
    why: "One or two members survive no failure. An even number survives no more failures than one fewer, and is likelier to have one.",
    fix: "Add or remove a member until there are three or five.",
    count: (count: number, survives: number): string =>
      `etcd has ${plural(count, "member")} and survives ${survives === 0 ? "no failure" : `the loss of ${survives}`}.`,
  },
  "etcd-health": {
    title: "etcd members healthy and level",
    why: "A member that is down or behind uses up the spare that the next failure needs.",
    fix: "See the member's log (crictl logs, journalctl -u etcd) and bring it back before any maintenance.",
    silent: (name: string): string => `${name} does not answer.`,
    lost: (name: string): string => `${name} is in the member list, and runs on no machine that can be reached.`,
    lostFix: "Start it again, or replace it: etcdctl member remove, then add a new one.",
    learner: (name: string): string => `${name} is still a learner and has no vote.`,
    alarm: (name: string, alarm: string): string => `${name} has raised the alarm ${alarm}.`,
    alarmFix: "Free space first (compact, then defragment one member at a time), then clear it: etcdctl alarm disarm.",
    behind: (name: string, entries: number): string => `${name} is ${plural(entries, "entry", "entries")} behind.`,
    noLeader: "The members agree on no leader: nothing can be written.",
    notAsked: "etcd cannot be asked from here: add its hosts or endpoints to firedrill.config.yaml",
  },
  "etcd-versions": {
    title: "etcd versions that go together and with Kubernetes",
    why: "Mixed or outdated versions surface during an upgrade or a restore, when there is the least time for them.",
    fix: "Upgrade etcd one member at a time, to the newest patch release of its minor version first.",
    mixed: (versions: string): string => `Members run different versions: ${versions}.`,
    corrupting: (names: string, version: string): string => `${names}: etcd ${version} can corrupt data when it is killed.`,
    tooOld: (version: string, kubernetes: string, needed: string): string =>
      `etcd ${version} is older than Kubernetes ${kubernetes} wants (${needed}).`,
    trap: (version: string, next: string, first: string): string =>
      `Before going from etcd ${version} to ${next}, upgrade every member to ${first}.`,
    trapWhy: "Members that were removed long ago can come back during that upgrade, and quorum is lost.",
  },
  "etcd-database": {
    title: "Room in etcd's database",
    why: "At its quota etcd refuses every write until somebody frees space by hand.",
    fix: "Find what fills it (events, old Helm releases), compact and defragment one member at a time, or raise --quota-backend-bytes to at most 8 GiB.",
    full: (name: string, size: string, quota: string, percent: number): string => `${name} uses ${size} of ${quota} (${percent} %).`,
    notAsked: "the size and quota of etcd's database cannot be read from here",
  },
  "version-skew": {
    title: "Kubelets within the supported version skew",
    why: "Kubelets outside of it are untested with this API server, and block the next upgrade of the control plane.",
    fix: "Upgrade these nodes, oldest first: drain, upgrade kubelet, uncordon.",
    older: (version: string, count: number, server: string, most: number): string =>
      `${plural(count, "kubelet")} at ${version}, more than ${most} minor versions behind the API server (${server}).`,
    newer: (version: string, count: number, server: string): string =>
      `${plural(count, "kubelet")} at ${version}, newer than the API server (${server}).`,
  },
  "leader-election": {
    title: "Controller manager and scheduler elect a leader",
    why: "Without a leader nothing is scheduled, replaced or cleaned up; without election a second instance cannot take over.",
    fix: "Start every instance with --leader-elect=true, and see the log of the one that should lead.",
    none: (lease: string): string => `Nobody holds the lease ${lease}.`,
    stale: (lease: string, holder: string, seconds: number): string =>
      `${holder} holds the lease ${lease}, and last renewed it ${seconds} s ago.`,
    off: (pod: string): string => `${pod} runs with --leader-elect=false.`,
  },
  certificates: {
    title: "Certificates valid for 30 days or more",
    why: "On the day that they expire, API servers, etcd members and kubelets stop talking to each other.",
    fix: "Run kubeadm certs renew all on each control plane node, then restart its static pods.",
    left: (name: string, node: string, days: number): string => `${name} on ${node} expires in ${plural(days, "day")}.`,
    expired: (name: string, node: string): string => `${name} on ${node} has expired.`,
    stale: (name: string, node: string): string => `${name} on ${node} was renewed, and its server still presents the old one.`,
    staleFix: "Restart the static pod that serves it.",
    authorityFix: "Replace the authority before it expires: every certificate it signed goes with it.",
  },
  "kubelet-rotation": {
    title: "Kubelets rotate their certificates",
    why: "A kubelet that does not is cut off when its client certificate expires, and its node goes NotReady.",
    fix: "Set rotateCertificates: true in the kubelet's configuration and restart it.",
    off: (node: string): string => `The kubelet of ${node} does not rotate its certificate.`,
  },
  "control-plane-requests": {
    title: "Control plane pods request CPU and memory",
    why: "A pod without requests gets the least CPU on a busy node and is the first to be killed when memory runs out.",
    fix: "Set resources.requests in its manifest under /etc/kubernetes/manifests.",
    without: (pod: string, containers: string): string => `${pod} requests neither CPU nor memory (${containers}).`,
    none: "the control plane does not run as pods here",
  },
  clocks: {
    title: "Clocks agree",
    why: "Certificates and leases are judged by the clock: etcd warns from 1 s apart, and tokens are refused when they seem to be from the future.",
    fix: "See chronyc tracking or timedatectl on that node, and let all nodes follow the same time servers.",
    apart: (node: string, seconds: string): string => `The clock of ${node} is ${seconds} s off the others.`,
  },
};
