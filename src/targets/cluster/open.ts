// Opens a cluster of machines as a target, however its nodes are reached. It needs one control
// plane machine but neither etcd nor an API server, because it is also used to repair a broken
// cluster.

import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { loginName } from "../../clients/etcd/auth.ts";
import { connectEtcd } from "../../clients/etcd/client.ts";
import { firstRead } from "../../clients/etcd/first-read.ts";
import { etcdReader } from "../../clients/etcd/reader.ts";
import { openKube } from "../../clients/kube/client.ts";
import { kubeLimits } from "../../clients/kube/limits.ts";
import { etcdHas } from "../../core/etcd/versions.ts";
import { confineKube } from "../../core/kube/confine.ts";
import { joinLimits, toLimits } from "../../core/limits.ts";
import { retryRead } from "../../core/patient-read.ts";
import type { ClusterIdentity, Environment } from "../../core/target/environment.ts";
import type { ApiPort } from "../../core/target/restarts.ts";
import type { Target, TargetFacts } from "../../core/target/target.ts";
import { enteredMachines, type NodeMachine, type Workers } from "../../nodes/access/node-access.ts";
import type { Layout } from "../../nodes/layouts/layout.ts";
import { backupFor } from "../../operations/etcd/backup-unpack.ts";
import type { EtcdTools } from "../../system/assets/etcd-probe.ts";
import type { RelayedPorts } from "../../util/net/relayed.ts";
import { resourceStack } from "../../util/resource-stack.ts";
import { detectCapabilities } from "./capabilities.ts";
import { connectCluster, type KubeEndpoint } from "./connection/connection.ts";
import type { EtcdEndpoints } from "./connection/etcd-access.ts";
import type { ClusterContext } from "./context.ts";
import { credentialEnds } from "./credential-ends.ts";
import { findExitError } from "./inspect/exit-error.ts";
import { clusterFacts } from "./inspect/facts.ts";
import { clusterMachineReader } from "./inspect/machine-reader.ts";
import { clusterMetrics } from "./inspect/metrics.ts";
import { peerReader } from "./inspect/peer-links.ts";
import { createClusterReader } from "./inspect/reader.ts";
import { nodeSetup, scanNode } from "./inspect/scan.ts";
import { findWeakSpots, readDurability } from "./inspect/weak-spots.ts";
import { clusterDisks } from "./operations/disks/index.ts";
import { clusterOperations } from "./operations/index.ts";
import { machineLookup, memberLookup } from "./places.ts";
import { clusterPrecautions } from "./precautions/precautions.ts";
import { withCurrentNames } from "./repaired-members.ts";
import { findClusterResidue } from "./residue.ts";
import { clusterRestarts } from "./restarts/index.ts";
import type { GuardianLaunch } from "./undo-timers/guardian.ts";
import { type UndoPodSettings, undoPods } from "./undo-timers/in-pod.ts";
import { clusterUndoTimers } from "./undo-timers/undo-timers.ts";

/** A cluster as described by its target type. */
export interface OpenClusterOptions {
  readonly type: ClusterContext["type"];
  readonly name: string;
  readonly layout: Layout;
  /**
   * All reachable nodes and external etcd hosts; their accesses are disposed with the target. If
   * empty, the target is API-only.
   */
  readonly machines: readonly NodeMachine[];
  /** Set where `machines` are reached by pod; disposed of with the target. */
  readonly workers?: Workers | undefined;
  /** Null for standalone etcd. */
  readonly kube: KubeEndpoint | null;
  /** etcd's endpoints from here. If absent, they are discovered on the machines. */
  readonly etcd?: EtcdEndpoints;
  /** Set if this machine reaches the servers through a relay. */
  readonly relayed?: RelayedPorts | undefined;
  /** The ports that a run journaled before its fault. */
  readonly apiPorts?: readonly ApiPort[] | undefined;
  readonly environment: Environment;
  /** Result of comparing it with the cluster that was added; absent if nothing was recorded. */
  readonly identity?: ClusterIdentity;
  readonly throwAway: boolean;
  /** The target's private local folder, which persists between runs. */
  readonly dir: string;
  readonly tools: (signal: AbortSignal) => Promise<EtcdTools>;
  readonly backups?: (kube: ClusterContext["kube"]) => ClusterContext["backups"];
  /** Facts specific to the target type, such as its node image. */
  readonly facts: Partial<TargetFacts>;
  /**
   * Launches the guardian, which undoes what nodes can't undo themselves; null if there is none.
   */
  readonly guardian: GuardianLaunch | null;
  readonly undoPods?: UndoPodSettings | undefined;
  /** Prompts the operator; required for manual steps. */
  readonly onPrompt?: (text: string, signal: AbortSignal) => Promise<string>;
}

/**
 * Builds the target from its machines. Throws TARGET_UNREACHABLE if there are control plane nodes
 * and none can be read.
 */
export async function openCluster(
  options: OpenClusterOptions,
  signal: AbortSignal,
): Promise<Target> {
  const { type, name, layout, dir, environment, throwAway, workers } = options;
  const sorted = options.machines.toSorted(
    (a, b) => Number(b.controlPlane) - Number(a.controlPlane) || (a.name < b.name ? -1 : 1),
  );
  await using opening = resourceStack();
  if (workers !== undefined) opening.use(workers);
  for (const { access } of sorted) opening.use(access);
  const snapshotDir = join(dir, "snapshots");
  await mkdir(snapshotDir, { recursive: true, mode: 0o700 });
  const access = opening.use(await connectCluster({ ...options, machines: sorted }, signal));
  const { connection, machines, members, allMembers } = access;
  const clients = opening.use(connectEtcd(connection));
  const kube = connection.kube === null ? null : opening.use(openKube(connection.kube));
  const reader = opening.use(
    createClusterReader({ layout, machines, members: allMembers, clients, kube, workers }),
  );
  const { capabilities, lacks, limits } = await detectCapabilities(
    {
      machines,
      workers,
      ruledOut: layout.lacks,
      hasKube: kube !== null,
      hasEtcd: allMembers.length > 0,
      etcdOn: members.map(({ machine }) => machine.name),
      unkeptOn: allMembers.flatMap(({ machine, service }) =>
        service === undefined ? (machine ?? []) : [],
      ),
      canRestoreBackups: options.backups !== undefined,
      canAsk: options.onPrompt !== undefined,
    },
    signal,
  );
  const machineOf = machineLookup({ type, name, machines });
  const askMachine = async (
    node: string,
    timeoutMs: number,
    within: AbortSignal,
  ): Promise<unknown> =>
    machineOf(node).wasSilent ?? machineOf(node).access.script(":", [], { timeoutMs }, within);
  await firstRead({ readState: reader.readState, clients, kube, askMachine }, signal);
  const context: ClusterContext = {
    type,
    name,
    layout,
    machines,
    members,
    workers,
    machineOf,
    memberOf: memberLookup({ layout, members, machines }),
    clients,
    kube,
    connection: () => connection,
    readState: reader.readState,
    scan: (machine, within) => scanNode(machine, nodeSetup(machine, layout, members), within),
    forgetPower: reader.forget,
    dir,
    snapshotDir,
    tools: options.tools,
    backups: options.backups?.(kube),
    prompt: options.onPrompt ?? null,
  };
  const operations = clusterOperations({
    ...context,
    readState: (within) => retryRead(() => context.readState(within), within),
    scan: (machine, within) => retryRead(() => context.scan(machine, within), within),
  });
  const pods =
    kube === null || options.undoPods === undefined ? undefined : undoPods(kube, options.undoPods);
  const undoTimers = clusterUndoTimers(context, operations, options.guardian, pods);
  const metrics = clusterMetrics({ layout, machines, members, clients, kube });
  const apiPorts = machines.flatMap(({ name: node, settings }) =>
    settings?.apiPort == null ? [] : [{ node, port: settings.apiPort }],
  );
  const close = opening.keep();
  return {
    type,
    name,
    environment,
    identity: options.identity ?? null,
    ...(type === "cluster" && { precautions: clusterPrecautions(context) }),
    throwAway,
    fingerprint: access.fingerprint,
    capabilities,
    lacks,
    facts: async (signal) => {
      const [found, unoffered] = await Promise.all([
        clusterFacts(
          {
            layout,
            machines: enteredMachines(machines),
            members,
            clients,
            kube,
            limits: [...access.limitations, ...limits],
            extra: options.facts,
          },
          signal,
        ),
        kube === null || connection.kube === null
          ? []
          : kubeLimits(kube, connection.kube, signal, workers !== undefined),
      ]);
      return { ...found, ...joinLimits(found, toLimits(...unoffered)) };
    },
    readState: reader.readState,
    etcd: etcdReader(clients),
    kube,
    machines: machines.length === 0 ? null : clusterMachineReader(context),
    disks: clusterDisks(context),
    metrics,
    readPeers: peerReader(allMembers, metrics),
    connection: () => connection,
    credentialEnds: () => credentialEnds(connection),
    readBackup: (file, signal) =>
      backupFor(
        { own: loginName(connection), apiServers: [layout.etcd.apiServerUser] },
        join(dir, "scratch"),
        file,
        signal,
      ),
    ...(layout.etcd.reset !== undefined && { restoresByReset: true }),
    restoreRaises: async (signal) => {
      if (layout.etcd.reset !== undefined) return false;
      const { members } = await reader.readState(signal);
      return members.every(({ version }) => version === null || etcdHas(version, "bumpRevision"));
    },
    etcdDurability: (member, signal) => readDurability(context, member, signal),
    exitError: (victims, signal) => findExitError(context, victims, signal),
    weakSpots: (signal) => findWeakSpots(context, signal),
    perform: (op, signal) => operations.perform(withCurrentNames(op, context), signal),
    describe: operations.describe,
    needs: operations.needs,
    restarts: clusterRestarts(context),
    ...(apiPorts.length > 0 && { apiPorts }),
    autoUndo: undoTimers.who,
    armUndoTimer: undoTimers.arm,
    runnerWatch: undoTimers.watch,
    turnUndoTimer: undoTimers.turn,
    disarmUndoTimer: undoTimers.disarm,
    undoTimers: undoTimers.list,
    residue: (ignoreTags, signal, namespaces) =>
      findClusterResidue(
        { ...context, kube: context.kube && confineKube(context.kube, namespaces) },
        operations.families,
        undoTimers,
        ignoreTags,
        signal,
      ),
    snapshotDir,
    [Symbol.asyncDispose]: close,
  };
}
