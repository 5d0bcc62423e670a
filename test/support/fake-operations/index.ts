// Each operation's effect on the fake cluster. The fakes are as idempotent and as strict about
// order as the real ones must be.

import type { OPERATIONS, Op } from "../../../src/core/operations/index.ts";
import type { Json } from "../../../src/util/json.ts";
import { type FakeCluster, settle } from "../fake-cluster.ts";
import type { FakeControlPlane } from "../fake-components.ts";
import { type FakeSite, findProcessNode, machineUp } from "../fake-machines.ts";
import { backupFakes, rebuildFakes } from "./backups.ts";
import { certificateFakes } from "./certificates.ts";
import { customFakes } from "./custom.ts";
import { dataFakes, resetFakes } from "./data.ts";
import { dependencyFakes } from "./dependencies.ts";
import { diskFakes } from "./disks.ts";
import { etcdFakes } from "./etcd.ts";
import { floodFakes } from "./flood.ts";
import { handOverFakes } from "./hand-over.ts";
import { namespaceFakes } from "./namespaces.ts";
import { networkFakes } from "./network.ts";
import { nodeCommandFakes } from "./node-commands.ts";
import { nodeFakes } from "./nodes.ts";
import { powerFakes } from "./power.ts";
import { processFakes } from "./processes.ts";
import { restoreFakes } from "./restores.ts";
import { routeFakes } from "./routes.ts";
import { siteFakes } from "./sites.ts";
import { snapshotFakes } from "./snapshots.ts";
import { upgradeFakes } from "./upgrade.ts";
import { webhookFakes } from "./webhooks.ts";
import { workloadFakes } from "./workloads.ts";
import type { Fakes, FakeWorld } from "./world.ts";

const FAKES: Fakes<typeof OPERATIONS> = {
  ...processFakes,
  ...networkFakes,
  ...siteFakes,
  ...dependencyFakes,
  ...restoreFakes,
  ...diskFakes,
  ...routeFakes,
  ...powerFakes,
  ...dataFakes,
  ...resetFakes,
  ...etcdFakes,
  ...snapshotFakes,
  ...backupFakes,
  ...rebuildFakes,
  ...certificateFakes,
  ...upgradeFakes,
  ...nodeFakes,
  ...nodeCommandFakes,
  ...workloadFakes,
  ...namespaceFakes,
  ...webhookFakes,
  ...floodFakes,
  ...customFakes,
  ...handOverFakes,
};

export function performFake(
  op: Op,
  cluster: FakeCluster,
  plane: FakeControlPlane | null,
  site: FakeSite | null,
): Json {
  const world: FakeWorld = {
    cluster,
    machines: site?.machines,
    get plane() {
      if (plane === null) throw new Error(`no Kubernetes in this target: ${op.op}`);
      return plane;
    },
    get site() {
      if (site === null) throw new Error(`no machines in this target: ${op.op}`);
      return site;
    },
    perform: (inner) => performFake(inner, cluster, plane, site),
  };
  if (site !== null) refuseUnreachable(site, op);
  const evidence = (FAKES[op.op] as (op: Op, world: FakeWorld) => Json)(op, world);
  settle(cluster);
  return evidence;
}

/** Processes and data on a machine that is off or frozen cannot be reached. */
function refuseUnreachable(site: FakeSite, op: Op): void {
  if (!/^(member|component|data)\./.test(op.op)) return;
  const process = "member" in op ? op.member : "component" in op ? op.component : undefined;
  const node = process === undefined ? undefined : findProcessNode(site, process);
  if (node !== undefined) machineUp(site, node);
}
