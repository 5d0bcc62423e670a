// What is stable, what is experimental, and what each was run on. Help, `list`, `explain`, `plan`,
// the README's table and the reference follow this file. CONTRIBUTING.md says when an entry moves.
import type { DistributionName } from "./kube/distributions.ts";

export const STABILITY_PAGE = "docs/reference/versions.md#what-was-run-on-what";

export type RunnerPlatform = "macOS" | "WSL" | "arm64";

export interface Evidence {
  readonly what: string;
  /** For something experimental, the stand-in, or "nothing". */
  readonly ranOn: string;
  /** Its words in the README's table, which leaves out entries without them. */
  readonly short?: string;
}

/** Something that never ran on the real thing, and the places that say so. */
export interface Experimental extends Evidence {
  /** "COMMAND", "COMMAND --FLAG", or "--FLAG" for every command that has it. */
  readonly help?: readonly string[];
  /** Commands whose flag of that name is not concerned. */
  readonly exceptHelp?: readonly string[];
  /** Shipped playbooks that exist only for it. */
  readonly playbooks?: readonly string[];
  /** Drills and probes that can be aimed at it. */
  readonly parts?: readonly string[];
  readonly distributions?: readonly DistributionName[];
  readonly runner?: RunnerPlatform;
}

export interface Area {
  readonly area: string;
  readonly stable: readonly Evidence[];
  readonly experimental: readonly Experimental[];
}

const CLUSTER_COMMANDS = ["check", "target add"];

// biome-ignore format: one entry a line
export const STABILITY: readonly Area[] = [
  {
    area: "Clusters",
    stable: [
      { what: "etcd", short: "etcd 3.4 to 3.7", ranOn: "3.4.23 (Debian 12), 3.5.9, 3.5.35, 3.6.16 and 3.7.4" },
      { what: "Kubernetes on the local target", ranOn: "1.34.4; its shipped playbooks, probes and undos also on 1.29.4" },
      { what: "kind", short: "kind", ranOn: "0.30.0, and 0.33.0 with one control plane. Nodes ran 1.34.4 with containerd, and were upgraded from 1.33.13" },
      { what: "kubeadm and k3s", short: "kubeadm and k3s (in containers)", ranOn: "containers as machines. kubeadm: 1.34.4 by SSH and by pod, also with external etcd. k3s: 1.35.1 with embedded etcd, three servers by SSH and an agent by pod" },
    ],
    experimental: [
      { what: "EKS, GKE and AKS", short: "EKS, GKE, AKS", ranOn: "kind, with workers reached by pod", distributions: ["EKS", "GKE", "AKS"], help: CLUSTER_COMMANDS },
      { what: "OpenShift", short: "OpenShift", ranOn: "kind, with workers reached by pod", distributions: ["OpenShift"], help: CLUSTER_COMMANDS },
      { what: "RKE2", short: "RKE2", ranOn: "a simulated node that follows the source of 1.36", distributions: ["RKE2"], help: CLUSTER_COMMANDS },
      { what: "other distributions and managed services", ranOn: "nothing", distributions: ["Talos", "k0s", "kOps", "MicroK8s", "ACK", "CCE", "DOKS", "IKS", "Kapsule", "LKE", "OKE", "TKE"] },
      { what: "k3s with SQLite or an external database", ranOn: "k3s with embedded etcd" },
      { what: "the seal and stand-ins on kind's published nodes and the databases' official images", ranOn: "rebuilt nodes with kube-router 2.1 and kind's provisioner, and Debian's PostgreSQL under the official image's name" },
      { what: "kind's Envoy load balancer", ranOn: "the load balancer of kind 0.30.0" },
    ],
  },
  {
    area: "Drills",
    stable: [
      { what: "drills and shipped playbooks, unless listed as experimental", short: "etcd, control planes, nodes, networks", ranOn: "at least one of the stable clusters or databases. `node-command` ran by docker, SSH and pod. Outages of dependencies cut nodes off from a test server" },
      { what: "runbooks and their faults", short: "runbooks", ranOn: "kubeadm 1.34.4 with etcd 3.6 as static pods, by SSH; under systemd only a crashed member" },
      { what: "disk faults", ranOn: "cgroup v1: all three on kind, and by SSH on external etcd and k3s; `disk-slow` also by pod and on the local target" },
      { what: "predictions", ranOn: "the schedulers of 1.34.4 and 1.29.4; compared with real drills on kind 1.34.4 only" },
      { what: "deploying a chart", ranOn: "Helm 3.19 and 4, on kind" },
      { what: "upgrades and rollbacks of an application", short: "upgrades with Helm 3 and 4", ranOn: "Helm 3.19, Helm 4, Kustomize and canaries of Argo Rollouts 1.9, on kind" },
      { what: "the drill `change`", ranOn: "kind and local etcd" },
    ],
    experimental: [
      { what: "the status of operators other than Argo Rollouts", ranOn: "one trial with Dask's operator, and statuses modelled on the sources of Strimzi, Flagger and others", parts: ["release-change"] },
      { what: "measuring the sync of a GitOps controller", ranOn: "a `kubectl` command that changed the workload after the deploy command had ended", playbooks: ["own-cluster/deploy"] },
      { what: "service meshes", short: "service meshes", ranOn: "nothing", parts: ["service"] },
      { what: "disk faults on cgroup v2", ranOn: "QEMU, with the node's scripts only", parts: ["disk-slow", "disk-stall", "disk-full"] },
      { what: "an outage of a cloud's metadata service", ranOn: "a test server at another address", playbooks: ["dependencies/metadata-outage"] },
      { what: "a change on a cluster of your own", ranOn: "kind and local etcd", parts: ["change"] },
    ],
  },
  {
    area: "Data",
    stable: [
      { what: "counting lost writes in an upgrade", short: "PostgreSQL, MySQL, MariaDB, Redis, Valkey", ranOn: "PostgreSQL, MySQL 8.4, MariaDB, Redis and Valkey" },
      { what: "database failovers", short: "CloudNativePG, Patroni", ranOn: "CloudNativePG and Patroni" },
      { what: "database backups", ranOn: "PostgreSQL's dumps, pgBackRest and CloudNativePG" },
      { what: "Velero 1.15 and newer", short: "Velero's file backups", ranOn: "1.18, with file-system backups" },
      { what: "rebuilding from git", ranOn: "Argo CD and Flux" },
      { what: "two sites", ranOn: "physical replication of PostgreSQL 15 and replica clusters of CloudNativePG 1.30, on kind clusters of one node, cut by docker and by pod" },
    ],
    experimental: [
      { what: "`mysql-ledger` on MySQL 8", ranOn: "MariaDB", parts: ["mysql-ledger"] },
      { what: "lost writes in upgrades of operators or SQL replicas", ranOn: "single servers without an operator", help: ["run --upgrade-from"], parts: ["release-change"] },
      { what: "Percona's operator", short: "Percona", ranOn: "Patroni without that operator", playbooks: ["databases/percona"], parts: ["primary-lost"] },
      { what: "Velero's volume snapshots", short: "Velero's snapshots", ranOn: "file-system backups", help: ["rehearse-backup"], parts: ["velero-restore"] },
      { what: "two sites behind a cloud load balancer", ranOn: "a name served by CoreDNS", parts: ["site-switch"] },
    ],
  },
  {
    area: "Reports and alarms",
    stable: [
      { what: "reports in a folder or on an S3-compatible server", short: "folders, MinIO", ranOn: "local disks, and MinIO with fixed keys" },
      { what: "Prometheus and Alertmanager", short: "Prometheus, Alertmanager", ranOn: "2.42 and 0.25" },
    ],
    experimental: [
      { what: "buckets at AWS, Google Cloud and Azure", short: "cloud buckets", ranOn: "MinIO, fake-gcs-server 1.56 and Azurite 3.37", help: ["--reports", "--backups", "--compare", "overdue", "report send", "fleet check", "fleet start"], exceptHelp: ["note"] },
      { what: "the clouds' logins for buckets", ranOn: "mock issuers for AWS and for Google's federation; nothing for instance roles and Entra ID" },
      { what: "messages to Slack, Mattermost, Rocket.Chat and Teams", short: "Slack, Teams", ranOn: "a test server" },
    ],
  },
  {
    area: "Your machine",
    stable: [
      { what: "Linux on x86-64", short: "Debian 12 on x86-64", ranOn: "Debian 12. An ordinary user in the group `docker` ran rehearsals, and five drills on kind 0.33.0" },
      { what: "Node", ranOn: "26.15.1" },
      { what: "Docker 20.10 and newer", short: "Docker on cgroup v1", ranOn: "20.10.24 with cgroup v1" },
    ],
    experimental: [
      { what: "macOS", short: "macOS", ranOn: "a simulation on Linux", runner: "macOS" },
      { what: "Windows with WSL 2", short: "WSL", ranOn: "nothing", runner: "WSL" },
      { what: "arm64", short: "arm64", ranOn: "nothing", runner: "arm64" },
      { what: "Ubuntu and its AppArmor", short: "Ubuntu", ranOn: "Debian 12" },
      { what: "Docker on cgroup v2", short: "cgroup v2", ranOn: "cgroup v1" },
      { what: "Docker Desktop, Colima, rootless Docker and remote daemons", ranOn: "Docker 20.10.24, with the runner cut off from the nodes' addresses so that it used the relay" },
    ],
  },
  {
    area: "Installing and CI",
    stable: [
      { what: "the npm package", short: "the npm package from a local registry", ranOn: "a local registry, its tarball and a git URL, with npm 10 and 12" },
      { what: "a fleet's image and chart", short: "the image and the chart on kind", ranOn: "kind, with a local registry, an S3-compatible server and Prometheus" },
    ],
    experimental: [
      { what: "downloads of etcd, Kubernetes and kwok", short: "downloads of programs and images", ranOn: "a mirror with made-up archives", help: ["demo", "up", "rehearse-backup"] },
      { what: "pulling published images, such as kind's nodes", ranOn: "equivalent images that were built locally" },
      { what: "the GitHub Action", short: "the GitHub Action", ranOn: "its shell steps, outside GitHub; its inputs for upgrades only against mocks" },
      { what: "the GitLab template, and the examples for Argo Workflows and Tekton", short: "CI templates", ranOn: "nothing" },
      { what: "this repository's GitHub workflows, and npm provenance", ranOn: "nothing" },
      { what: "a fleet's clusters from Cluster API or Argo CD", ranOn: "Secrets that tests wrote in their formats", help: ["fleet check", "fleet start"] },
      { what: "the library's options for upgrades", ranOn: "mocks" },
    ],
  },
];

export const EXPERIMENTAL: readonly Experimental[] = STABILITY.flatMap((each) => each.experimental);

export function playbookStability(name: string): "stable" | "experimental" {
  return EXPERIMENTAL.some(({ playbooks = [] }) => playbooks.includes(name))
    ? "experimental"
    : "stable";
}

/** The line that help, `explain` and `plan` print, or none if there are no subjects. */
export function experimentalNotice(subjects: readonly string[]): readonly string[] {
  return subjects.length === 0
    ? []
    : [`Experimental (never run on the real thing): ${subjects.join("; ")}. See ${STABILITY_PAGE}`];
}
