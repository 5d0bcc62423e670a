// A target's etcd members. They are never restarted automatically, so a crashed one stays down
// until an operation starts it.
import type { Json } from "../../util/json.ts";
import { etcdArgs, type MemberStart } from "./etcd-args.ts";
import { requireOwnFolder } from "./folders.ts";
import { pkiPaths } from "./pki.ts";
import type { MemberOp } from "./supervision/control-protocol.ts";
import { createFleet, type Fleet } from "./supervision/processes.ts";
import {
  type ProcessKind,
  type SupervisedProcess,
  superviseProcess,
} from "./supervision/supervised-process.ts";
import type { TargetFile, TargetPaths } from "./target-file.ts";

/**
 * etcd takes up to 5 s + 2 × the election timeout (7 s by default) to exit after SIGTERM while
 * clients hold streams (server/embed/etcd.go, stopServers). This leaves room for a busy machine.
 */
const STOP_BUDGET_MS = 20_000;
const ETCD: ProcessKind = {
  program: "etcd",
  niceness: 0,
  keptUp: false,
  listenBudgetMs: 20_000,
  pollEveryMs: 10,
  settleMs: 100,
  stopBudgetMs: STOP_BUDGET_MS,
};

/** All members of a target. */
export interface Members extends Pick<Fleet, "states" | "refresh" | "end"> {
  readonly act: (op: MemberOp, initialCluster: string | null) => Promise<Json>;
}

export interface SupervisionOptions {
  readonly target: TargetFile;
  readonly paths: TargetPaths;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly log: (line: string) => void;
  readonly onChange: () => void;
}

export function createMembers(options: SupervisionOptions): Members {
  const { target, paths, env, log, onChange } = options;
  const starts = new Map<string, Omit<MemberStart, "extraArgs">>();
  const processes = new Map<string, SupervisedProcess>();
  for (const { name, peerPort } of target.members) {
    const logFile = paths.logFile(name);
    processes.set(
      name,
      superviseProcess({
        name,
        kind: ETCD,
        program: target.tools.etcd,
        port: peerPort,
        logFile,
        env,
        log,
        onChange,
      }),
    );
  }
  const fleet = createFleet("member", processes, log);

  const start = (
    op: Extract<MemberOp, { op: "member.start" }>,
    initialCluster: string | null,
  ): Promise<Json> =>
    fleet.start(op.member, () => {
      if (op.joining !== undefined)
        starts.set(op.member, { clusterState: op.joining ? "existing" : "new", initialCluster });
      const dataDir = paths.dataDir(op.member);
      requireOwnFolder(dataDir);
      const how = starts.get(op.member) ?? { clusterState: "new", initialCluster: null };
      return etcdArgs(target, op.member, dataDir, pkiPaths(paths.pkiDir), {
        ...how,
        extraArgs: op.extraArgs ?? [],
      });
    });
  return {
    states: fleet.states,
    refresh: fleet.refresh,
    end: fleet.end,
    act: async (op, initialCluster) => {
      switch (op.op) {
        case "member.start":
          return start(op, initialCluster);
        case "member.stop":
          return fleet.stop(op.member, op.how);
        case "member.pause":
        case "member.resume":
          return fleet.freeze(op.member, op.op === "member.pause");
      }
    },
  };
}
