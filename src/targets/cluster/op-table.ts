// Which part carries out which operation on a cluster. The runner and the guardian go through here, so that both do the same thing.
import { basename, join } from "node:path";
import type { Op } from "../../core/op.ts";
import { errorOf } from "../../core/recorded.ts";
import type { Connection } from "../../core/target.ts";
import { say } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import type { Json } from "../../util/json.ts";
import { describeEtcdOp, type EtcdOp, performEtcdOp } from "../etcd/ops.ts";
import { describeSnapshotOp, performSnapshotOp, type SnapshotContext, type SnapshotOp } from "../etcd/snapshot.ts";
import { snapshotNeeds } from "../etcd/snapshot-needs.ts";
import { describeRaise, raiseSnapshot } from "../etcd/snapshot-raise.ts";
import { describeKubeOp, type KubeOp, performKubeOp } from "../kube/ops.ts";
import type { EtcdTools } from "../tools/assets.ts";
import { describeHatchOp, type HatchOp, hatchNeeds, performHatchOp } from "../tools/hatch-ops.ts";
import { needsNothing, type OpEntry, type OpTable } from "../tools/op-table.ts";
import { killContainer } from "./container-kill.ts";
import { type ClusterContext, kubeOf, type MachineOf } from "./context.ts";
import { describePowerOp, describeProcessOp } from "./describe-process.ts";
import type { ProcessOp } from "./node-process.ts";
import { cutNeeds, dataNeeds, pkiNeeds, processNeeds, routeNeeds } from "./op-needs.ts";
import { describePkiOp, type PkiOp, performPkiOp } from "./operations/certificates/index.ts";
import { type DataOp, describeDataOp, performDataOp } from "./operations/data/index.ts";
import { type CutOp, describeCutOp, performCutOp } from "./operations/network/cuts.ts";
import { describeFenceOp, type FenceOp, performFenceOp } from "./operations/nodes/index.ts";
import { performPowerOp } from "./operations/power/index.ts";
import { waitNodesReady } from "./operations/power/wait-ready.ts";
import { waitReturned } from "./operations/power/wait-returned.ts";
import { etcdTurns, servesPeers } from "./operations/processes/etcd-turns.ts";
import { performProcessOp } from "./operations/processes/index.ts";
import { describeRouteOp, performRouteOp, type RouteOp } from "./operations/routes/index.ts";
import { clusterTools } from "./operations/snapshots/cluster-tools.ts";
import { upgradeNeeds } from "./upgrade-needs.ts";
import { describeUpgradeOp, performUpgradeOp, type UpgradeOp } from "./upgrade-ops.ts";

/** For a plan that is printed before the programs were looked for. */
const TOOLS_BY_NAME: EtcdTools = {
  version: "",
  etcd: "etcd",
  etcdctl: "etcdctl",
  etcdutl: "etcdutl",
  source: "PATH",
  limits: [],
  can: { bumpRevision: true },
};

/** Certificates by name: they are in another private folder each time the cluster is opened, and a plan that was approved must still match then. */
function withoutFolders({ tls, ...rest }: Connection): Connection {
  if (tls === null) return { ...rest, tls };
  return { ...rest, tls: { caFile: basename(tls.caFile), certFile: basename(tls.certFile), keyFile: basename(tls.keyFile) } };
}

/** A backup is booted where no cluster is. */
const elsewhere: OpEntry<Op> = {
  perform: async ({ op }) => {
    throw errorOf("TARGET_LACKS_CAPABILITY", say`a cluster does not carry out ${op}`, say`use: firedrill rehearse-backup FILE`);
  },
  describe: ({ op }) => op,
  needs: needsNothing,
};

/** The table of one cluster. `perform` carries out any operation, for those that are made of others. */
export function clusterOps(context: ClusterContext, perform: (op: Op, signal: AbortSignal) => Promise<Json>): OpTable {
  const { machineOf, memberOf } = context;
  /** Peer links are named by members, everything else in the network by machine. */
  const placeOf = (op: CutOp): MachineOf => (op.op === "links.set" ? (member) => memberOf(member).machine : machineOf);
  let found: EtcdTools | null = null;
  const snapshots = (tools: EtcdTools): SnapshotContext => ({
    tools,
    connection: context.connection(),
    clients: context.clients,
    scratchDir: join(context.dir, "scratch"),
  });
  let finding: Promise<EtcdTools> | null = null;
  /** Found once, for all who ask meanwhile. Another minor release saves and reads a snapshot as well, as far as it goes. */
  const programs = async (signal: AbortSignal): Promise<EtcdTools> => {
    finding ??= clusterTools(context, signal).catch(() => context.tools(signal));
    try {
      found = await finding;
      return found;
    } catch (error) {
      finding = null;
      throw error;
    }
  };
  const snapshotNeedsOf = (op: SnapshotOp, before: readonly Op[]) =>
    snapshotNeeds(op, before, { tools: programs, look: context.look, scratchDir: join(context.dir, "scratch") });
  const inTurn = etcdTurns((member) => servesPeers(member, context.clients));
  const process: OpEntry<ProcessOp> = {
    perform: (op, signal) => performProcessOp(op, { ...context, inTurn }, signal),
    describe: (op) => describeProcessOp(op, context),
    needs: (op) => processNeeds(op, context),
  };
  const cut: OpEntry<CutOp> = {
    perform: (op, signal) => performCutOp(op, context, placeOf(op), signal),
    describe: (op) => describeCutOp(op, placeOf(op)),
    needs: (op) => cutNeeds(op, placeOf(op)),
  };
  const routes: OpEntry<RouteOp> = {
    perform: (op, signal) => performRouteOp(op, machineOf, signal),
    describe: (op) => describeRouteOp(op, machineOf),
    needs: (op) => routeNeeds(op, machineOf),
  };
  const data: OpEntry<DataOp> = {
    perform: (op, signal) => performDataOp(op, context, signal),
    describe: (op) => describeDataOp(op, context),
    needs: (op, before) => dataNeeds(op, before, context),
  };
  const etcd: OpEntry<EtcdOp> = {
    perform: (op, signal) => {
      const { clients, look } = context;
      return performEtcdOp(op, { clients, look, peerUrl: (member) => memberOf(member).peerUrl, perform }, signal);
    },
    describe: describeEtcdOp,
    needs: needsNothing,
  };
  const snapshot: OpEntry<SnapshotOp> = {
    perform: async (op, signal) => performSnapshotOp(op, snapshots(await programs(signal)), signal),
    describe: (op) => {
      const { connection, ...rest } = snapshots(found ?? TOOLS_BY_NAME);
      return describeSnapshotOp(op, { ...rest, connection: withoutFolders(connection) });
    },
    needs: snapshotNeedsOf,
  };
  const pki: OpEntry<PkiOp> = {
    perform: (op, signal) => performPkiOp(op, context, machineOf, signal),
    describe: (op) => describePkiOp(op, machineOf),
    needs: (op) => pkiNeeds(op, machineOf),
  };
  const upgrade: OpEntry<UpgradeOp> = {
    perform: (op, signal) => performUpgradeOp(op, context, machineOf, signal, perform),
    describe: (op) => describeUpgradeOp(op, machineOf),
    needs: (op, before) => upgradeNeeds(op, before, context, machineOf),
  };
  const api: OpEntry<KubeOp> = {
    perform: (op, signal) => performKubeOp(op, { kube: kubeOf(context), connection: context.connection().kube }, signal),
    describe: describeKubeOp,
    needs: needsNothing,
  };
  const fence: OpEntry<FenceOp> = {
    perform: (op, signal) => performFenceOp(op, kubeOf(context), machineOf, signal),
    describe: describeFenceOp,
    needs: needsNothing,
  };
  const hatch: OpEntry<HatchOp> = {
    perform: (op, signal) => performHatchOp(op, context, signal),
    describe: describeHatchOp,
    needs: hatchNeeds,
  };
  return {
    "member.start": process,
    "member.stop": process,
    "member.pause": process,
    "member.resume": process,
    "component.stop": process,
    "component.start": process,
    "component.pause": process,
    "component.resume": process,
    "links.set": cut,
    "network.cut": cut,
    "network.heal": cut,
    "data.setAside": data,
    "data.copyAside": data,
    "data.bringBack": data,
    "data.discardAside": data,
    "data.flip": data,
    "data.restore": data,
    "etcd.moveLeader": etcd,
    "etcd.put": etcd,
    "etcd.deletePrefix": etcd,
    "etcd.fill": etcd,
    "etcd.compact": etcd,
    "etcd.defrag": etcd,
    "etcd.disarm": etcd,
    "etcd.memberRemove": etcd,
    "etcd.memberAdd": etcd,
    "etcd.memberPromote": etcd,
    "etcd.reinstate": etcd,
    "etcd.keepNamespace": etcd,
    "etcd.bringNamespaceBack": etcd,
    "etcd.restoreNamespace": etcd,
    "wait.answers": etcd,
    "snapshot.save": snapshot,
    "snapshot.verify": snapshot,
    "snapshot.remove": snapshot,
    "snapshot.unpack": snapshot,
    "snapshot.raise": {
      // Its programs are found when they are needed, which is seldom: a cluster of Kubernetes' is compacted every five minutes.
      perform: (op, signal) => raiseSnapshot(op, join(context.dir, "scratch"), (inner) => clusterTools(context, inner), signal),
      describe: describeRaise,
      needs: snapshotNeedsOf,
    },
    "routes.keep": routes,
    "routes.drop": routes,
    "routes.bringBack": routes,
    "network.restart": routes,
    "wait.podsReached": routes,
    "node.power": {
      perform: (op, signal) => performPowerOp(op, context, machineOf, signal),
      describe: (op) => describePowerOp(op, machineOf),
      needs: needsNothing,
    },
    "node.fence": fence,
    "node.unfence": fence,
    "wait.nodesReady": {
      perform: (op, signal) => waitNodesReady(op, context, machineOf, signal),
      describe: (op) => `wait until the kubelets of ${op.nodes.join(", ")} run and the API says that their nodes are ready`,
      needs: needsNothing,
    },
    "wait.returned": {
      perform: (op, signal) => waitReturned(op, context, machineOf, signal),
      describe: (op) =>
        `wait until etcd, the API servers, ${op.nodes.join(", ")} and the pods of ${op.workloads.length} workloads are back, at most ${formatDuration(op.timeoutMs)}`,
      needs: needsNothing,
    },
    "container.kill": {
      perform: (op, signal) => killContainer(op, machineOf, signal),
      describe: ({ node, pid, container, namespace, pod }) =>
        `${machineOf(node).access.via} kill -KILL ${pid} (container ${container} of ${namespace}/${pod})`,
      needs: needsNothing,
    },
    "pki.copyAside": pki,
    "pki.renew": pki,
    "pki.expire": pki,
    "pki.bringBack": pki,
    "pki.discardAside": pki,
    "wait.served": pki,
    "upgrade.plan": upgrade,
    "upgrade.copyAside": upgrade,
    "upgrade.node": upgrade,
    "upgrade.gate": upgrade,
    "upgrade.rollBack": upgrade,
    "upgrade.discardAside": upgrade,
    "backup.rehearse": elsewhere,
    "backup.discard": elsewhere,
    "kube.cordon": api,
    "kube.drain": api,
    "kube.deletePods": api,
    "kube.scale": api,
    "kube.addWebhook": api,
    "kube.removeWebhook": api,
    "kube.openWebhooks": api,
    "kube.closeWebhooks": api,
    "kube.labelNode": api,
    "kube.openUnanswered": api,
    "kube.closeOpened": api,
    "kube.flood": api,
    "kube.endFlood": api,
    "kube.deleteNamespace": api,
    "kube.wipeNamespace": api,
    "kube.deleteCanaries": api,
    "wait.apiReady": api,
    "command.run": hatch,
    "manual.prompt": hatch,
  };
}
