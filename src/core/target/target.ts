import { type Message, say, type Text } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import type { KubeClient, KubeConnection } from "../kube/client.ts";
import type { KubeAccess, Permission } from "../kube/permission.ts";
import type { TrafficReader } from "../kube/traffic.ts";
import type { Limits } from "../limits.ts";
import type { Op } from "../operations/index.ts";
import type { Packing } from "../operations/snapshots.ts";
import type { AutoUndo } from "../plan.ts";
import type { Approvers, FreezeWindows } from "../records/approval.ts";
import type { WebhookSource } from "../records/notice.ts";
import type { FromMessage } from "../records/recorded.ts";
import type { CredentialEnd } from "./credential-end.ts";
import type { ClusterIdentity, Environment } from "./environment.ts";
import type { RunnerWatch } from "./heartbeat.ts";
import type { ReadMetrics } from "./metrics.ts";
import type { Need } from "./need.ts";
import type { Precautions } from "./precautions.ts";
import type { ClusterView } from "./view.ts";

/** What a target can do, by name. Decided before anything is touched. */
export const CAPABILITIES = {
  etcd: say`talk to etcd members as a client`,
  etcdProcess: say`stop, kill, pause and start an etcd member's process`,
  etcdData: say`move, copy and restore an etcd member's data folder`,
  etcdRestore: say`restore all of etcd from a snapshot`,
  peerNetwork: say`cut the network between etcd members`,
  peerDelay: say`slow the network between etcd members`,
  kube: say`talk to the Kubernetes API`,
  kubeProcess: say`stop, kill, pause and start API servers, controller managers and schedulers`,
  server: say`stop and start the whole control plane of one node`,
  kubelet: say`stop and start a node's kubelet`,
  container: say`kill a container on its node`,
  nodePower: say`stop, start and reboot nodes`,
  nodeFreeze: say`freeze a node's whole machine`,
  nodeReboot: say`reboot a node`,
  nodeFence: say`prove that a node's machine is off`,
  nodeNetwork: say`cut the network between nodes`,
  certificates: say`read and renew a control plane node's certificates`,
  upgrade: say`upgrade nodes with kubeadm`,
  backup: say`boot a backup alone on the runner's machine`,
  command: say`run a command on the runner's machine`,
  operator: say`ask a person`,
} as const;
export type Capability = keyof typeof CAPABILITIES;

/** A key as it was read. */
export interface ReadKey {
  readonly key: string;
  readonly value: string;
  readonly modRevision: number;
}

/** etcd as a client sees it. Every call has a deadline of its own besides the signal; times in ms. Member by name. */
export interface EtcdReader {
  /** Hash of the key space of one member at `revision` (0: its newest), as etcd's HashKV computes it. */
  readonly hashKV: (
    member: string,
    revision: number,
    signal: AbortSignal,
  ) => Promise<{ readonly hash: string; readonly revision: number; readonly compactRevision: number }>;
  /** Linearizable unless `serializable`; through any member that answers unless one is named. */
  readonly get: (
    key: string,
    options: { readonly member?: string; readonly serializable?: boolean },
    signal: AbortSignal,
  ) => Promise<{ readonly value: string; readonly modRevision: number } | null>;
  /** All keys under a prefix, read linearizably at one revision, page by page. */
  readonly range: (
    prefix: string,
    signal: AbortSignal,
  ) => Promise<{
    readonly revision: number;
    readonly kvs: readonly ReadKey[];
  }>;
  /** The same for gigabytes: one page after the other, so that they are never held together. */
  readonly pages: (prefix: string, signal: AbortSignal) => AsyncIterable<{ readonly revision: number; readonly kvs: readonly ReadKey[] }>;
  /** Current revision of the key space, read through quorum. */
  readonly revision: (signal: AbortSignal) => Promise<number>;
  /** Number of keys under a prefix ("" is all), linearizable. */
  readonly count: (prefix: string, signal: AbortSignal) => Promise<number>;
  /** Whether a client that goes on watching from `revision` is told that its history is gone (compacted), and so reads everything again. */
  readonly historyGone: (revision: number, signal: AbortSignal) => Promise<boolean>;
  /** Writes a canary key and deletes it; ms it took. Throws when it is not acknowledged. */
  readonly canary: (signal: AbortSignal) => Promise<number>;
  /** Effective settings read from /metrics and the process: name to value with its unit. */
  readonly quotaBytes: (member: string, signal: AbortSignal) => Promise<number | null>;
}

/** What is read on the machines of nodes, beyond what every look tells. Throws TARGET_UNREACHABLE for a machine that cannot be asked. */
export interface MachineReader {
  /** Where nodes are reached by pod: starts the pods on these. Until then a view knows nothing of their processes. */
  readonly enter?: (nodes: readonly string[], signal: AbortSignal) => Promise<void>;
  readonly traffic: TrafficReader;
  /** Running containers of a node's pods, by the kubelet's own labels; also those of static pods. */
  readonly containers: (node: string, signal: AbortSignal) => Promise<readonly NodeContainer[]>;
  /** Every certificate of kubeadm's on a control plane node, kubeconfigs' and the kubelet's included; no keys. */
  readonly certificates: (node: string, signal: AbortSignal) => Promise<readonly NodeCertificate[]>;
  /** The service that looks after a node's network, with a mark that is another one after each start. Null when none does. */
  readonly networkService: (node: string, signal: AbortSignal) => Promise<{ readonly name: string; readonly start: string } | null>;
  /** Addresses of those pods that answer a pod on another node within `withinMs`. */
  readonly reachesPods: (
    from: { readonly node: string; readonly namespace: string; readonly pod: string },
    pods: readonly PodAddress[],
    withinMs: number,
    signal: AbortSignal,
  ) => Promise<readonly string[]>;
  /** Whether one node gets an answer from another's TCP port within `withinMs`, tried from the node itself. */
  readonly reaches: (from: string, to: string, port: number, withinMs: number, signal: AbortSignal) => Promise<boolean>;
}

/** Where a pod is reached; any port will do, because a refusal is an answer. */
export interface PodAddress {
  readonly address: string;
  readonly port: number;
}

export interface NodeContainer {
  readonly id: string;
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  /** Of its first process, as the node counts. */
  readonly pid: number;
  /** Field 22 of /proc/PID/stat. */
  readonly startTime: string;
}

export interface NodeCertificate {
  /** As kubeadm names it: "apiserver", "etcd-server", "admin.conf", "kubelet-client". */
  readonly name: string;
  /** On the node. */
  readonly file: string;
  /** RFC 3339. */
  readonly notAfter: string;
  /** Serial number as hex. */
  readonly serial: string;
  /** True for an authority's own certificate: `kubeadm certs renew` leaves those. */
  readonly authority: boolean;
  /** What a server at that certificate's port presents now: its serial, null when it has no port or does not answer. */
  readonly servedSerial: string | null;
  readonly servedNotAfter: string | null;
}

/** What the probe worker needs to connect; plain data. Key material by path only. */
export interface Connection {
  readonly members: readonly { readonly name: string; readonly clientUrl: string }[];
  readonly tls: { readonly caFile: string; readonly certFile?: string | undefined; readonly keyFile?: string | undefined } | null;
  readonly kube: KubeConnection | null;
}

export interface TargetFacts extends Limits {
  /** Program to version, e.g. { etcd: "3.6.16" }. */
  readonly versions: Readonly<Record<string, string>>;
  /** Effective constants that recovery times depend on, with units: { "etcd election timeout": "1000 ms" }. */
  readonly constants: Readonly<Record<string, string>>;
  /** What containerd keeps the sandboxes of pods with: an image that every node has. Absent where no node could be asked. */
  readonly pauseImage?: string;
  /** Where each program came from: { etcd: "PATH: /usr/bin/etcd" }. */
  readonly sources: Readonly<Record<string, string>>;
}

/** Something a drill left behind, found by looking rather than from a journal. */
export interface Residue extends FromMessage {
  /**
   * e.g. "member-down", "member-paused", "member-corrupt", "link-cut", "data-aside", "learner", "alarm", "filler-keys", "dead-man", "component-down",
   * "component-paused", "node-cordoned", "node-fenced", "scaled", "namespace", "node-off", "node-paused", "network-cut", "pki-aside", "api-refused".
   */
  readonly kind: string;
  readonly what: string;
  /** The step that left it, where `fix` does not say. */
  readonly tag?: string;
  /** The machine, where it is one that is off or silent. */
  readonly machine?: string;
  /** Operations that would remove it, in order; empty when only a person can. */
  readonly fix: readonly Op[];
  /** Nothing is broken by it, e.g. a run's own namespace that the cluster is still deleting: a remark, which blocks no run. */
  readonly harmless?: true;
}

/** What was broken and not put back, without remarks. */
export function damageIn(residue: readonly Residue[]): readonly Residue[] {
  return residue.filter(({ harmless }) => harmless !== true);
}

export interface UndoTimer {
  /** Unique on the target: `<run>/<step>`. */
  readonly id: string;
  /** Milliseconds from now until it fires. */
  readonly afterMs: number;
  readonly ops: readonly Op[];
}

export interface UndoTimerState extends UndoTimer {
  /** firing: it began and is not done. failed: it is done, and something of it did not work. */
  readonly state: "armed" | "firing" | "fired" | "failed";
  readonly detail: string;
}

/** When a backup's data is from: by its newest lease, or by the file's time, which a copy may have renewed. */
export type BackupDate = { readonly at: string; readonly by: "content" | "file" };

/** A backup file that can be restored. */
export interface Backup {
  /** Null: it is a snapshot as etcd wrote it. */
  readonly packing: Packing | null;
  /** Of the snapshot itself, unpacked. */
  readonly sizeBytes: number;
  readonly dated?: BackupDate;
}

/** Of a target whose Kubernetes API may refuse us. */
export interface TargetPermissions {
  /** What opening, looking, claiming and searching it ask for, whatever is drilled. */
  readonly own: readonly Permission[];
  /** Those that the API would refuse. */
  readonly refused: (asked: readonly KubeAccess[], signal: AbortSignal) => Promise<readonly KubeAccess[]>;
}

/** A way to reach one cluster. Everything that touches a cluster goes through here; nothing else may. */
export interface Target extends AsyncDisposable {
  readonly type: string;
  readonly name: string;
  /** What the cluster is for. A disposable one is broken without asking anybody. */
  readonly environment: Environment;
  /** Null where nothing was written down to compare with: a cluster that Firedrill made, or one without a profile. */
  readonly identity: ClusterIdentity | null;
  /** Absent where nobody but this runner can be at work on the cluster. */
  readonly precautions?: Precautions;
  /** Who may approve a run on production; absent where nobody has to. */
  readonly approvers?: Approvers;
  /** Says which other name of this cluster makes its rules stricter than its own profile. */
  readonly inheritedRules?: Message;
  /** Firedrill runs in a pod of this very cluster. */
  readonly hostsRunner?: true;
  /** Who is told of each run. */
  readonly webhooks?: readonly WebhookSource[];
  /** Of those whose end can be read. Absent where Firedrill issues its own. */
  readonly credentialEnds?: () => Promise<readonly CredentialEnd[]>;
  /** Absent where no times are kept free of drills. */
  readonly freeze?: FreezeWindows;
  /** Absent where Firedrill is the administrator, and where there is no Kubernetes. */
  readonly permissions?: TargetPermissions;
  /** Same for the same cluster from any runner: a digest of its CA. */
  readonly fingerprint: string;
  readonly capabilities: ReadonlySet<Capability>;
  /** Why it has not what other targets of its type have, as far as it was looked into: "cp-1 has no perl". */
  readonly lacks?: ReadonlyMap<Capability, Text>;
  readonly facts: (signal: AbortSignal) => Promise<TargetFacts>;
  /** Looks, and changes nothing. Never throws because a member is down: that is data. */
  readonly readState: (signal: AbortSignal) => Promise<ClusterView>;
  readonly etcd: EtcdReader;
  /** Null where there is no Kubernetes. */
  readonly kube: KubeClient | null;
  /** What needs a look into the machines of nodes; null where Firedrill does not get there. */
  readonly machines: MachineReader | null;
  /** What etcd and the Kubernetes processes count, however each is reached. */
  readonly metrics: ReadMetrics;
  readonly connection: () => Connection;
  /** Reads a whole backup. Throws SNAPSHOT_INVALID, saying what is wrong with it, when it cannot be restored. */
  readonly readBackup: (file: string, signal: AbortSignal) => Promise<Backup>;
  /** Set where a snapshot is restored with `data.reset` and `data.rejoin`, in place of `data.restore`. */
  readonly restoresByReset?: true;
  /** Whether `data.restore` can raise the revision here. Where etcd's own tool cannot, a raised copy of the snapshot is made first. */
  readonly restoreRaises: (signal: AbortSignal) => Promise<boolean>;
  /** Carries out one operation. Idempotent for every operation that an undo may hold. Returns what was observed. */
  readonly perform: (op: Op, signal: AbortSignal) => Promise<Json>;
  /** The exact command line or API call that `perform` would make. */
  readonly describe: (op: Op) => string;
  /** What these operations take besides the target: programs, files, free space. Looks, and changes nothing. */
  readonly needs: (ops: readonly Op[], signal: AbortSignal) => Promise<readonly Need[]>;
  /** Who would hold a dead-man with these operations. Absent where the target's supervisor holds them all. */
  readonly autoUndo?: (ops: readonly Op[], signal: AbortSignal) => Promise<AutoUndo>;
  readonly armUndoTimer: (undoTimer: UndoTimer, signal: AbortSignal) => Promise<void>;
  /** Absent where timers only know their deadline. */
  readonly runnerWatch?: RunnerWatch;
  /** Takes an armed timer back; false when it already fired. */
  readonly disarmUndoTimer: (id: string, signal: AbortSignal) => Promise<boolean>;
  readonly undoTimers: (signal: AbortSignal) => Promise<readonly UndoTimerState[]>;
  /** Everything of ours that is found by looking. `ignoreTags` are things a run in progress still needs. */
  readonly residue: (ignoreTags: readonly string[], signal: AbortSignal) => Promise<readonly Residue[]>;
  /** A folder on the target's side for snapshots. */
  readonly snapshotDir: string;
  /** True when the whole target goes away with the run. */
  readonly throwAway: boolean;
}
