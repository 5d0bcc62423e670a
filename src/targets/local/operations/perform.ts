// Runs operations on a local target and reads its state.

import { LOOK_DEADLINE_MS } from "../../../clients/etcd/view.ts";
import { errorOf, FiredrillError } from "../../../core/errors.ts";
import type { Op } from "../../../core/operations/index.ts";
import type { Need } from "../../../core/target/need.ts";
import type { Connection } from "../../../core/target/target.ts";
import type { ClusterView } from "../../../core/target/view.ts";
import { initialClusterFor } from "../../../operations/etcd/initial-cluster.ts";
import { entryFor, needsOf } from "../../../operations/op-table.ts";
import { say } from "../../../text/say.ts";
import { deadline } from "../../../util/clock.ts";
import type { Json } from "../../../util/json.ts";
import { createKubeReader } from "../kube/view.ts";
import { pkiAt } from "../pki.ts";
import { clientUrl, peerUrl, type TargetFile, type TargetPaths } from "../target-file.ts";
import { ADMIN, localUrl } from "../target-kubernetes.ts";
import { contextFor } from "../view.ts";
import type { DataContext } from "./data-restore.ts";
import { type LocalContext, localOps } from "./op-table.ts";

export interface LocalPerformer {
  readonly perform: (op: Op, signal: AbortSignal) => Promise<Json>;
  readonly describe: (op: Op) => string;
  readonly needs: (ops: readonly Op[], signal: AbortSignal) => Promise<readonly Need[]>;
  readonly readState: (signal: AbortSignal) => Promise<ClusterView>;
  readonly dataContext: DataContext;
}

/** Connection details of a target's members and API servers. Keys are referenced by path only. */
export function connectionOf(target: TargetFile, paths: TargetPaths): Connection {
  const pki = pkiAt(paths.pkiDir);
  const { kubernetes } = target;
  return {
    members: target.members.map((member) => ({ name: member.name, clientUrl: clientUrl(member) })),
    tls: { caFile: pki.caFile, certFile: pki.clientCertFile, keyFile: pki.clientKeyFile },
    kube:
      kubernetes === null
        ? null
        : {
            kubeconfig: paths.kube.kubeconfig(ADMIN),
            context: null,
            servers: kubernetes.apiServers.map(({ name, port }) => ({ name, url: localUrl(port) })),
            front: localUrl(kubernetes.frontPort),
          },
  };
}

/** Runs and describes every kind of operation on one target. */
export function localPerformer(context: LocalContext): LocalPerformer {
  const { target, paths, supervision, clients, kube } = context;
  const lookAtKube = target.kubernetes === null || kube === null ? null : createKubeReader({ kubernetes: target.kubernetes, paths, kube });
  const look = async (signal: AbortSignal): Promise<ClusterView> => {
    const processes = await supervision.status(signal);
    const [view, kubeView] = await Promise.all([contextFor(target, processes, clients), lookAtKube?.(processes, signal) ?? null]);
    return { ...view, kube: kubeView };
  };
  const peerOf = (name: string): string => {
    const member = target.members.find((each) => each.name === name);
    if (member === undefined) throw noMember(target, name);
    return peerUrl(member);
  };
  const clusterOf = (member: string, signal: AbortSignal): Promise<string> => {
    peerOf(member);
    const members = target.members.map((each) => ({ name: each.name, peerUrl: peerUrl(each) }));
    return initialClusterFor(member, members, clients, signal);
  };
  const dataContext: DataContext = {
    dataDir: (member) => {
      peerOf(member);
      return paths.dataDir(member);
    },
    peerUrl: peerOf,
    tools: target.tools,
    isRunning: async (member) => {
      using limit = deadline(say`the supervisor's status`, LOOK_DEADLINE_MS * 5);
      return (await supervision.status(limit.signal)).members.some(({ name, running }) => name === member && running);
    },
  };

  const perform = async (op: Op, signal: AbortSignal): Promise<Json> => {
    signal.throwIfAborted();
    return entryFor(table, op).perform(op, signal);
  };
  const table = localOps(context, {
    data: dataContext,
    snapshots: { tools: target.tools, connection: connectionOf(target, paths), clients, scratchDir: paths.scratchDir },
    etcd: { clients, readState: look, peerUrl: peerOf, perform },
    clusterOf,
  });
  return {
    perform,
    describe: (op) => entryFor(table, op).describe(op),
    needs: (ops, signal) => needsOf(table, ops, signal),
    readState: look,
    dataContext,
  };
}

function noMember(target: TargetFile, name: string): FiredrillError {
  const names = target.members.map((member) => member.name).join(", ");
  return errorOf("USAGE", say`target "${target.name}" has no member "${name}"`, say`members are ${names}`);
}
