// Permissions that `firedrill check` needs beyond opening its target and reading its state.

import type { KubeSubject, Permission } from "../../core/kube/permission.ts";
import { METRIC_PERMISSIONS } from "../../core/target/metrics.ts";
import { type Message, say } from "../../text/say.ts";
import { CONFIG_MAPS } from "./planes/clients.ts";

const lists = (purpose: Message, ...all: readonly KubeSubject[]): readonly Permission[] =>
  all.map((on) => ({ verbs: ["list"], on, purpose }));

/** By name in any namespace, because a Role can't be applied where its namespace is missing. */
const readServers = (on: KubeSubject, name: string): Permission => ({
  verbs: ["get"],
  on,
  name,
  purpose: say`find what knows only one API server`,
});

export const CHECK_PERMISSIONS: readonly Permission[] = [
  ...lists(say`see nodes and what runs on them`, "nodes", "pods"),
  ...lists(
    say`find workloads with a single point of failure`,
    "deployments",
    "statefulsets",
    "services",
  ),
  ...lists(say`find PodDisruptionBudgets that block node drains`, "poddisruptionbudgets"),
  ...lists(
    say`find webhooks that fail closed`,
    "validatingwebhookconfigurations.admissionregistration.k8s.io",
    "mutatingwebhookconfigurations.admissionregistration.k8s.io",
  ),
  ...lists(say`find aggregated APIs that are down`, "apiservices.apiregistration.k8s.io"),
  ...lists(say`see how much memory nodes use`, "nodes.metrics.k8s.io"),
  ...lists(
    say`find backups of etcd`,
    "cronjobs.batch",
    "etcdsnapshotfiles.k3s.cattle.io",
    "backups.velero.io",
  ),
  {
    verbs: ["list"],
    on: "leases",
    namespace: "kube-system",
    purpose: say`find the current leader`,
  },
  { verbs: ["get"], on: "nodes/proxy", purpose: say`read kubelets' settings` },
  ...[...new Set(CONFIG_MAPS.map(({ name }) => name))].map((name) =>
    readServers("configmaps", name),
  ),
  readServers("endpointslices", "kubernetes"),
  ...Object.values(METRIC_PERMISSIONS).flat(),
];
