// Opens a local target (a cluster of processes on this machine) for drills. It connects to the
// target's etcd, its Kubernetes API, and the supervisor that owns its processes.

import { X509Certificate } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { loginName } from "../../clients/etcd/auth.ts";
import { connectEtcd } from "../../clients/etcd/client.ts";
import { firstRead } from "../../clients/etcd/first-read.ts";
import { etcdReader } from "../../clients/etcd/reader.ts";
import { openKube } from "../../clients/kube/client.ts";
import { createError } from "../../core/errors.ts";
import type { Capability, Target } from "../../core/target/target.ts";
import { diskReader } from "../../operations/disk/reader.ts";
import { backupFor } from "../../operations/etcd/backup-unpack.ts";
import { say, type Text } from "../../text/say.ts";
import { sha256 } from "../../util/digest.ts";
import { localDurability, localFacts } from "./facts.ts";
import { localMetrics } from "./metrics.ts";
import { findDiskResidue, runHere } from "./operations/disks.ts";
import type { LocalContext } from "./operations/op-table.ts";
import { localConnection, localPerformer } from "./operations/perform.ts";
import { findResidue } from "./operations/residue-scan.ts";
import { localRestarts } from "./restarts.ts";
import { type Control, connectControl } from "./supervision/control-client.ts";
import { supervisorWatch } from "./supervisor-watch.ts";
import { readTarget, type TargetFile, targetDir, targetPaths } from "./target-file.ts";

const IS_LINUX = process.platform === "linux";
const CAN_LIMIT_DISKS = IS_LINUX && process.getuid?.() === 0 && existsSync("/sys/fs/cgroup");

const LACKS: ReadonlyMap<Capability, Text> = new Map([
  ...(CAN_LIMIT_DISKS ? [] : [["disk", say`this requires root on Linux`] as const]),
  ...(IS_LINUX ? [] : [["backup", say`restoring a copy in a sandbox requires Linux`] as const]),
]);

function localCapabilities({ kubernetes }: TargetFile, canAsk: boolean): ReadonlySet<Capability> {
  return new Set<Capability>([
    "etcd",
    "etcdProcess",
    "etcdData",
    "etcdRestore",
    "peerNetwork",
    "peerDelay",
    ...(CAN_LIMIT_DISKS ? (["disk"] as const) : []),
    "command",
    ...(IS_LINUX ? (["backup"] as const) : []),
    ...(kubernetes === null ? [] : (["kube", "kubeProcess"] as const)),
    ...(kubernetes === null || kubernetes.nodes === 0 ? [] : (["kubelet"] as const)),
    ...(canAsk ? (["operator"] as const) : []),
  ]);
}

/**
 * Opens a running local target. Throws TARGET_UNKNOWN for an unknown name, and TARGET_UNREACHABLE
 * if its supervisor is gone.
 */
export async function openLocal(
  options: {
    readonly home: string;
    readonly name: string;
    /** Prompts a person. Without it the target cannot run manual steps. */
    readonly onPrompt?: (text: string, signal: AbortSignal) => Promise<string>;
    /** Dependencies of backup rehearsals, which are unavailable without it. */
    readonly rehearsal?: LocalContext["rehearsal"];
  },
  signal: AbortSignal,
): Promise<Target> {
  const { home, name } = options;
  const target = readTarget(home, name);
  const paths = targetPaths(targetDir(home, name));
  const control = connectControl(target.socket);
  await requireSupervisor(control, name, signal);
  const connection = localConnection(target, paths);
  const clients = connectEtcd(connection);
  const kube = connection.kube === null ? null : openKube(connection.kube);
  const performer = localPerformer({
    target,
    paths,
    supervision: control,
    clients,
    kube,
    prompt: options.onPrompt ?? null,
    rehearsal: options.rehearsal ?? null,
  });
  await firstRead({ readState: performer.readState, clients, kube }, signal);
  // Local API servers authenticate to etcd with a member's certificate.
  const apiServers = target.kubernetes === null ? [] : target.members.map((member) => member.name);
  const metrics = localMetrics({ target, paths, clients, kube });
  return {
    type: "local",
    name,
    environment: "disposable",
    identity: null,
    throwAway: target.throwAway,
    fingerprint: sha256(new X509Certificate(readFileSync(connection.tls?.caFile ?? "")).raw),
    capabilities: localCapabilities(target, options.onPrompt !== undefined),
    lacks: LACKS,
    etcdDurability: async (member, signal) => localDurability(await control.status(signal), member),
    facts: async (signal) => localFacts(target, await control.status(signal)),
    readState: performer.readState,
    etcd: etcdReader(clients),
    kube,
    machines: null,
    disks: diskReader(runHere(paths.dir), metrics),
    metrics,
    connection: () => connection,
    readBackup: (file, signal) =>
      backupFor({ own: loginName(connection), apiServers }, paths.scratchDir, file, signal),
    restoreRaises: async () => target.tools.can.bumpRevision,
    perform: performer.perform,
    describe: performer.describe,
    needs: performer.needs,
    restarts: localRestarts(target, paths, performer.readState),
    armUndoTimer: control.arm,
    runnerWatch: supervisorWatch(control),
    disarmUndoTimer: control.disarm,
    undoTimers: async (signal) => (await control.status(signal)).deadMen,
    residue: async (ignoreTags, signal) => [
      ...findDiskResidue(paths.dir, ignoreTags),
      ...(await findResidue(
        { target, control, performer, clients, kube, snapshotDir: paths.snapshotDir },
        ignoreTags,
        signal,
      )),
    ],
    snapshotDir: paths.snapshotDir,
    [Symbol.asyncDispose]: async () => {
      clients[Symbol.dispose]();
      kube?.[Symbol.dispose]();
    },
  };
}

async function requireSupervisor(
  control: Control,
  name: string,
  signal: AbortSignal,
): Promise<void> {
  try {
    await control.status(signal);
  } catch (error) {
    signal.throwIfAborted();
    const advice = say`Firedrill can no longer control the target's etcd members; clean up with: ${`firedrill down ${name}`}`;
    throw createError(
      "TARGET_UNREACHABLE",
      say`the supervisor of target "${name}" does not answer`,
      advice,
      error,
    );
  }
}
