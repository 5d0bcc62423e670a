// Maps each operation to its handler on a local target. The runner and the supervisor's undo timers
// share this table, so they behave the same.

import type { EtcdClients } from "../../../clients/etcd/client.ts";
import { createError, FiredrillError } from "../../../core/errors.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import { backupOperations } from "../../../core/operations/backups.ts";
import { dataOperations } from "../../../core/operations/data.ts";
import { OPERATIONS, type Op, type OpOf } from "../../../core/operations/index.ts";
import { snapshotOperations } from "../../../core/operations/snapshots.ts";
import { customOps } from "../../../operations/custom-ops.ts";
import { diskOps } from "../../../operations/disk/ops.ts";
import { diskReader } from "../../../operations/disk/reader.ts";
import type { EtcdOpContext } from "../../../operations/etcd/context.ts";
import { etcdOps } from "../../../operations/etcd/ops.ts";
import { snapshotNeeds } from "../../../operations/etcd/snapshot/needs.ts";
import type { SnapshotContext } from "../../../operations/etcd/snapshot/save.ts";
import {
  describeSnapshotOp,
  performSnapshotOp,
  type SnapshotOp,
} from "../../../operations/etcd/snapshot/snapshot.ts";
import { kubeOps } from "../../../operations/kube/ops.ts";
import { offlineEntry } from "../../../operations/offline/entry.ts";
import type { RehearsalPrograms } from "../../../operations/offline/rehearsal-programs.ts";
import {
  familyEntries,
  needsNothing,
  type OpEntry,
  type OpTable,
  withoutReleases,
} from "../../../operations/op-table.ts";
import { printArgv } from "../../../system/exec.ts";
import { say } from "../../../text/say.ts";
import { etcdArgs } from "../etcd-args.ts";
import { describeComponentOp } from "../kube/components.ts";
import { localMetrics } from "../metrics.ts";
import { pkiPaths } from "../pki.ts";
import type { ComponentOp, MemberOp, Supervision } from "../supervision/control-protocol.ts";
import type { TargetFile, TargetPaths } from "../target-file.ts";
import { describeDataOp, performDataOp, requireData } from "./data-ops.ts";
import type { DataContext, DataOp } from "./data-restore.ts";
import { runHere } from "./disks.ts";
import { componentNeeds, dataNeeds, type LocalNeeds, memberNeeds } from "./op-needs.ts";

type Links = OpOf<"links.set">;

export interface LocalContext {
  readonly target: TargetFile;
  readonly paths: TargetPaths;
  readonly supervision: Supervision;
  readonly clients: EtcdClients;
  /** Null without Kubernetes. */
  readonly kube: KubeClient | null;
  /** Prompts a person and returns the answer; null if prompting is unavailable. */
  readonly prompt: ((text: string, signal: AbortSignal) => Promise<string>) | null;
  /** Dependencies of backup rehearsals; null for callers that only undo. */
  readonly rehearsal: RehearsalPrograms | null;
}

/** Context that the handlers need besides the target. */
export interface LocalParts {
  readonly data: DataContext;
  readonly snapshots: SnapshotContext;
  readonly etcd: EtcdOpContext;
  /** `--initial-cluster` for a member that joins. */
  readonly clusterOf: (member: string, signal: AbortSignal) => Promise<string>;
}

export function localOps(context: LocalContext, parts: LocalParts): OpTable {
  const { target, paths, supervision, kube } = context;
  const act = (
    op: Exclude<MemberOp, OpOf<"member.start">> | ComponentOp | Links,
    signal: AbortSignal,
  ) => supervision.act(op, null, signal);
  const has: LocalNeeds = { target, paths, readState: parts.etcd.readState };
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
  const snapshot: OpEntry<SnapshotOp> = {
    perform: (op, signal) => performSnapshotOp(op, parts.snapshots, signal),
    describe: (op) => describeSnapshotOp(op, parts.snapshots),
    needs: (op, before) =>
      snapshotNeeds(op, before, {
        tools: async () => target.tools,
        readState: parts.etcd.readState,
        scratchDir: paths.scratchDir,
      }),
  };
  const run = runHere(paths.dir);
  const backup = offlineEntry({
    tools: async () => target.tools,
    scratchDir: paths.scratchDir,
    rehearsal: context.rehearsal,
  });
  return {
    ...familyEntries(OPERATIONS, refusal),
    "member.start": {
      perform: async (op, signal) => {
        if (op.joining === true)
          return supervision.act(op, await parts.clusterOf(op.member, signal), signal);
        await requireData(parts.data, op.member);
        return supervision.act(op, null, signal);
      },
      describe: (op) => {
        const clusterState = op.joining === true ? "existing" : "new";
        const start = {
          clusterState,
          initialCluster: null,
          extraArgs: op.extraArgs ?? [],
        } as const;
        return printArgv([
          target.tools.etcd,
          ...etcdArgs(
            target,
            op.member,
            parts.data.dataDir(op.member),
            pkiPaths(paths.pkiDir),
            start,
          ),
        ]);
      },
      needs: () => memberNeeds(has),
    },
    "member.stop": {
      perform: act,
      describe: (op) => `kill -${op.how === "term" ? "TERM" : "KILL"} (${op.member})`,
      needs: needsNothing,
    },
    "member.pause": {
      perform: act,
      describe: (op) => `kill -STOP (${op.member})`,
      needs: needsNothing,
    },
    "member.resume": {
      perform: act,
      describe: (op) => `kill -CONT (${op.member})`,
      needs: needsNothing,
    },
    "component.stop": component,
    "component.start": component,
    "component.pause": component,
    "component.resume": component,
    "links.set": {
      perform: act,
      describe: (op) => `relay: ${op.links.map(describeLink).join(", ")}`,
      needs: needsNothing,
    },
    ...familyEntries(dataOperations, data),
    ...familyEntries(snapshotOperations, snapshot),
    ...familyEntries(backupOperations, backup),
    ...diskOps({
      ...parts.etcd,
      run,
      via: () => "this machine",
      disks: diskReader(run, localMetrics(context)),
    }),
    ...etcdOps(() => parts.etcd),
    ...kubeOps(() => {
      if (kube === null) throw noKubernetes(target);
      return { kube, connection: parts.snapshots.connection.kube };
    }),
    ...withoutReleases,
    ...customOps({
      prompt: context.prompt,
      connection: () => parts.snapshots.connection,
      dir: paths.dir,
    }),
  };
}

/** Every operation that a local target lacks needs a node's machine, and its nodes have none. */
const refusal: OpEntry<Op> = {
  perform: async (op) => {
    throw createError(
      "TARGET_LACKS_CAPABILITY",
      say`${op.op} needs real nodes, which a local target does not have`,
      say`use a kind target: --target kind:NAME`,
    );
  },
  describe: (op) => op.op,
  needs: needsNothing,
};

function describeLink(link: Links["links"][number]): string {
  const how = [
    ...(link.cut ? ["drop"] : []),
    ...(link.delayMs > 0 || link.jitterMs > 0
      ? [`delay ${link.delayMs} ± ${link.jitterMs} ms`]
      : []),
    ...(link.rateBytes > 0 ? [`rate ${link.rateBytes} B/s`] : []),
  ];
  return `${link.from}→${link.to} ${how.length === 0 ? "pass" : how.join(" ")}`;
}

function noKubernetes(target: TargetFile): FiredrillError {
  return createError(
    "TARGET_LACKS_CAPABILITY",
    say`the target "${target.name}" has no Kubernetes API`,
    say`create a target with Kubernetes: firedrill up --with kubernetes`,
  );
}
