// The rule registry: one import and one line per rule, in report order.

import type { Rule } from "../rule.ts";
import { aggregatedApis } from "./aggregated-apis.ts";
import { apiErrors } from "./api-errors.ts";
import { apiLatency } from "./api-latency.ts";
import { backupAge } from "./backup-age.ts";
import { certificates } from "./certificates.ts";
import { clientCertificates } from "./client-certificates.ts";
import { clocks } from "./clocks.ts";
import { containerRelist } from "./container-relist.ts";
import { apiEndpoints } from "./control-plane/endpoints.ts";
import { controlPlaneKeys } from "./control-plane/keys.ts";
import { controlPlaneNodes } from "./control-plane/nodes.ts";
import { controlPlaneRequests } from "./control-plane/requests.ts";
import { controlPlaneSettings } from "./control-plane/settings.ts";
import { controlPlaneZones } from "./control-plane/zones.ts";
import { deprecatedApis } from "./deprecated-apis.ts";
import { disruptionBudgets } from "./disruption-budgets.ts";
import { etcdCommit } from "./etcd/commit.ts";
import { etcdDatabase } from "./etcd/database.ts";
import { etcdDurability } from "./etcd/durability.ts";
import { etcdFsync } from "./etcd/fsync.ts";
import { etcdHealth } from "./etcd/health.ts";
import { etcdLinks } from "./etcd/links.ts";
import { etcdMembers } from "./etcd/members.ts";
import { etcdVersions } from "./etcd/versions.ts";
import { freeMemory } from "./free-memory.ts";
import { healers } from "./healers.ts";
import { kubeletRotation } from "./kubelet-rotation.ts";
import { kubeletServer } from "./kubelet-server.ts";
import { leaderElection } from "./leader-election.ts";
import { nodes } from "./nodes.ts";
import { pendingPods } from "./pending-pods.ts";
import { recoveryKit } from "./recovery-kit.ts";
import { restoreDrill } from "./restore-drill.ts";
import { sameNode } from "./same-node.ts";
import { schedulingTime } from "./scheduling-time.ts";
import { singleReplica } from "./single-replica.ts";
import { singleServer } from "./single-server.ts";
import { spareNode } from "./spare-node.ts";
import { versionSkew } from "./version-skew.ts";
import { webhooks } from "./webhooks.ts";
import { workQueues } from "./work-queues.ts";

export const rules: readonly Rule[] = [
  controlPlaneNodes,
  controlPlaneZones,
  controlPlaneSettings,
  controlPlaneKeys,
  etcdMembers,
  etcdHealth,
  etcdLinks,
  etcdVersions,
  etcdDatabase,
  etcdDurability,
  etcdFsync,
  etcdCommit,
  apiLatency,
  apiErrors,
  leaderElection,
  workQueues,
  schedulingTime,
  certificates,
  clientCertificates,
  kubeletRotation,
  kubeletServer,
  singleServer,
  apiEndpoints,
  controlPlaneRequests,
  clocks,
  versionSkew,
  deprecatedApis,
  backupAge,
  restoreDrill,
  recoveryKit,
  nodes,
  freeMemory,
  containerRelist,
  pendingPods,
  disruptionBudgets,
  singleReplica,
  sameNode,
  spareNode,
  webhooks,
  aggregatedApis,
  healers,
];
