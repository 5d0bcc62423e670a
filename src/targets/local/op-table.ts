// Which part of the local target carries out which operation. The runner and the supervisor's dead-men go through here, so that both do the same thing.

import { FiredrillError } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube.ts";
import type { Op } from "../../core/op.ts";
import { errorOf } from "../../core/recorded.ts";
import { say } from "../../text/say.ts";
import type { EtcdClients } from "../etcd/client.ts";
import type { EtcdOpContext } from "../etcd/op-context.ts";
import { describeEtcdOp, type EtcdOp, performEtcdOp } from "../etcd/ops.ts";
import { describeSnapshotOp, performSnapshotOp, type SnapshotContext, type SnapshotOp } from "../etcd/snapshot.ts";
import { snapshotNeeds } from "../etcd/snapshot-needs.ts";
import { describeKubeOp, type KubeOp, performKubeOp } from "../kube/ops.ts";
import { printArgv } from "../tools/exec.ts";
import { describeHatchOp, type HatchOp, hatchNeeds, performHatchOp } from "../tools/hatch-ops.ts";
import { needsNothing, type OpEntry, type OpTable } from "../tools/op-table.ts";
import { describeComponentOp } from "./components.ts";
import type { ComponentOp, MemberOp, Supervision } from "./control-protocol.ts";
import { type DataContext, type DataOp, describeDataOp, performDataOp } from "./data-ops.ts";
import { etcdArgs } from "./etcd-args.ts";
import { componentNeeds, dataNeeds, type LocalNeeds, memberNeeds } from "./op-needs.ts";
import { pkiAt } from "./pki.ts";
import { backupEntry } from "./rehearse.ts";
import type { RehearsalContext } from "./rehearse-backup.ts";
import type { TargetFile, TargetPaths } from "./target-file.ts";

type OpOf<K extends Op["op"]> = Extract<Op, { readonly op: K }>;
type Links = OpOf<"links.set">;

export interface LocalContext {
  readonly target: TargetFile;
  readonly paths: TargetPaths;
  readonly supervision: Supervision;
  readonly clients: EtcdClients;
  /** Null where there is no Kubernetes. */
  readonly kube: KubeClient | null;
  /** Asks a person and gives the answer; null where there is nobody to ask. */
  readonly prompt: ((text: string, signal: AbortSignal) => Promise<string>) | null;
  /** What rehearsing a backup takes besides; null for who only puts back. */
  readonly rehearsal: Pick<RehearsalContext, "kubeTools" | "env"> | null;
}

/** What the parts need besides the target itself. */
export interface LocalParts {
  readonly data: DataContext;
  readonly snapshots: SnapshotContext;
  readonly etcd: EtcdOpContext;
  /** `--initial-cluster` for a member that joins. */
  readonly clusterOf: (member: string, signal: AbortSignal) => Promise<string>;
}

/** The table of one local target. */
export function localOps(context: LocalContext, parts: LocalParts): OpTable {
  const { target, paths, supervision, kube } = context;
  const act = (op: Exclude<MemberOp, OpOf<"member.start">> | ComponentOp | Links, signal: AbortSignal) => supervision.act(op, null, signal);
  const has: LocalNeeds = { target, paths, look: parts.etcd.look };
  const component: OpEntry<ComponentOp> = {
    perform: act,
    describe: (op) => describeComponentOp(op, target, paths),
    needs: (op) => (op.op === "component.start" ? componentNeeds(op, has) : []),
  };
  const data: OpEntry<DataOp> = {
    perform: (op, signal) => performDataOp(op, parts.data, signal),
    describe: (op) => describeDataOp(op, parts.data),
    needs: (op, before) => dataNeeds(op, before, has),
  };
  const etcd: OpEntry<EtcdOp> = {
    perform: (op, signal) => performEtcdOp(op, parts.etcd, signal),
    describe: describeEtcdOp,
    needs: needsNothing,
  };
  const snapshot: OpEntry<SnapshotOp> = {
    perform: (op, signal) => performSnapshotOp(op, parts.snapshots, signal),
    describe: (op) => describeSnapshotOp(op, parts.snapshots),
    needs: (op, before) =>
      snapshotNeeds(op, before, { tools: async () => target.tools, look: parts.etcd.look, scratchDir: paths.scratchDir }),
  };
  const backup = backupEntry({ tools: target.tools, scratchDir: paths.scratchDir, rehearsal: context.rehearsal });
  const api: OpEntry<KubeOp> = {
    perform: async (op, signal) => {
      if (kube === null) throw noKubernetes(target);
      return performKubeOp(op, { kube, connection: parts.snapshots.connection.kube }, signal);
    },
    describe: describeKubeOp,
    needs: needsNothing,
  };
  const hatchContext = { prompt: context.prompt, connection: () => parts.snapshots.connection, dir: paths.dir };
  const hatch: OpEntry<HatchOp> = {
    perform: (op, signal) => performHatchOp(op, hatchContext, signal),
    describe: describeHatchOp,
    needs: hatchNeeds,
  };
  return {
    "member.start": {
      perform: async (op, signal) => supervision.act(op, op.joining === true ? await parts.clusterOf(op.member, signal) : null, signal),
      describe: (op) => {
        const clusterState = op.joining === true ? "existing" : "new";
        const start = { clusterState, initialCluster: null, extraArgs: op.extraArgs ?? [] } as const;
        return printArgv([target.tools.etcd, ...etcdArgs(target, op.member, parts.data.dataDir(op.member), pkiAt(paths.pkiDir), start)]);
      },
      needs: () => memberNeeds(has),
    },
    "member.stop": { perform: act, describe: (op) => `kill -${op.how === "term" ? "TERM" : "KILL"} (${op.member})`, needs: needsNothing },
    "member.pause": { perform: act, describe: (op) => `kill -STOP (${op.member})`, needs: needsNothing },
    "member.resume": { perform: act, describe: (op) => `kill -CONT (${op.member})`, needs: needsNothing },
    "links.set": { perform: act, describe: (op) => `relay: ${op.links.map(describeLink).join(", ")}`, needs: needsNothing },
    "component.stop": component,
    "component.start": component,
    "component.pause": component,
    "component.resume": component,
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
    "snapshot.raise": snapshot,
    "backup.rehearse": backup,
    "backup.discard": backup,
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
    ...NO_MACHINES,
  };
}

const machine: OpEntry<Op> = {
  perform: async (op) => {
    throw errorOf(
      "TARGET_LACKS_CAPABILITY",
      say`a local target has no machines to carry out ${op.op}`,
      say`use a kind target: --target kind:NAME`,
    );
  },
  describe: (op) => op.op,
  needs: needsNothing,
};

/** What needs the machine of a node: a local target's nodes have none. */
const NO_MACHINES = {
  "network.cut": machine,
  "network.heal": machine,
  "network.restart": machine,
  "routes.keep": machine,
  "routes.drop": machine,
  "routes.bringBack": machine,
  "wait.podsReached": machine,
  "node.power": machine,
  "node.fence": machine,
  "node.unfence": machine,
  "wait.nodesReady": machine,
  "wait.returned": machine,
  "container.kill": machine,
  "pki.copyAside": machine,
  "pki.renew": machine,
  "pki.expire": machine,
  "pki.bringBack": machine,
  "pki.discardAside": machine,
  "wait.served": machine,
  "upgrade.plan": machine,
  "upgrade.copyAside": machine,
  "upgrade.node": machine,
  "upgrade.gate": machine,
  "upgrade.rollBack": machine,
  "upgrade.discardAside": machine,
} as const;

function describeLink(link: Links["links"][number]): string {
  const how = [
    ...(link.cut ? ["drop"] : []),
    ...(link.delayMs > 0 || link.jitterMs > 0 ? [`delay ${link.delayMs} ± ${link.jitterMs} ms`] : []),
    ...(link.rateBytes > 0 ? [`rate ${link.rateBytes} B/s`] : []),
  ];
  return `${link.from}→${link.to} ${how.length === 0 ? "pass" : how.join(" ")}`;
}

function noKubernetes(target: TargetFile): FiredrillError {
  return errorOf(
    "TARGET_LACKS_CAPABILITY",
    say`the target "${target.name}" has no Kubernetes`,
    say`make one that has: firedrill up --with kubernetes`,
  );
}
