// The contract of a target: the cluster that a run reads, breaks and repairs.
import { type Message, say, type Text } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import { stableStringify } from "../../util/json.ts";
import type { RelayedPorts } from "../../util/net/relayed.ts";
import type { Deployed } from "../application/deploy.ts";
import type { Releases } from "../application/release.ts";
import type { Overload } from "../backup/overload.ts";
import type { Durability } from "../etcd/durability.ts";
import type { HistoryPage } from "../etcd/key-history.ts";
import type { ReadPeers } from "../etcd/links.ts";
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
import type { WeakSpot } from "../records/weak-spot.ts";
import type { CommandEffectReader } from "./command-effect.ts";
import type { CredentialEnd } from "./credential-end.ts";
import type { DiskReader } from "./disks.ts";
import type { ClusterIdentity, Environment } from "./environment.ts";
import type { RunnerWatch } from "./heartbeat.ts";
import type { KubeletServer } from "./kubelet-server.ts";
import type { ReadMetrics } from "./metrics.ts";
import type { Need } from "./need.ts";
import type { Precautions } from "./precautions.ts";
import type { ReadSettings } from "./process-settings.ts";
import type { TargetRelay } from "./relay.ts";
import type { ApiPort, RestartReader } from "./restarts.ts";
import type { ClusterView } from "./view.ts";

/** Capabilities that a target may have. They are determined before anything is changed. */
export const CAPABILITIES = {
  etcd: say`talk to etcd members as a client`,
  etcdProcess: say`stop, kill, pause and start an etcd member's process`,
  etcdData: say`move, copy and restore an etcd member's data folder`,
  etcdRestore: say`restore all of etcd from a snapshot`,
  peerNetwork: say`cut the network between etcd members`,
  peerDelay: say`slow the network between etcd members`,
  disk: say`slow, stall and fill a disk`,
  kube: say`talk to the Kubernetes API`,
  kubeProcess: say`stop, kill, pause and start API servers, controller managers and schedulers`,
  server: say`stop and start the whole control plane of one node`,
  kubelet: say`stop and start a node's kubelet`,
  container: say`kill a container on its node`,
  nodePower: say`stop, start and reboot nodes`,
  nodeFreeze: say`freeze a node's whole machine`,
  nodeReboot: say`reboot a node`,
  nodeFence: say`confirm that a node's machine is powered off`,
  nodeNetwork: say`cut the network between nodes`,
  nodeCommand: say`run a command on a node`,
  certificates: say`read and renew a control plane node's certificates`,
  upgrade: say`upgrade nodes with kubeadm`,
  backup: say`start an isolated copy of a backup on the machine that runs Firedrill`,
  sites: say`reach two sites`,
  command: say`run a command on the machine that runs Firedrill`,
  operator: say`ask a person`,
} as const;
export type Capability = keyof typeof CAPABILITIES;

export interface ReadKey {
  readonly key: string;
  readonly value: string;
  readonly modRevision: number;
  /** The key expires with a lease. */
  readonly isLeased?: boolean;
}

/**
 * Client-side reads of etcd. Every call has its own deadline besides the signal. Times are in ms,
 * and members are given by name.
 */
export interface EtcdReader {
  /** etcd's HashKV of one member at `revision` (0 for the latest). */
  readonly hashKV: (
    member: string,
    revision: number,
    signal: AbortSignal,
  ) => Promise<{
    readonly hash: string;
    readonly revision: number;
    readonly compactRevision: number;
  }>;
  /** Linearizable unless `serializable`. Uses any responding member unless one is named. */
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
  /** Like `range`, but streams the pages, for prefixes too large to hold in memory. */
  readonly pages: (
    prefix: string,
    signal: AbortSignal,
  ) => AsyncIterable<{ readonly revision: number; readonly kvs: readonly ReadKey[] }>;
  /** Current revision of the key space, read through quorum. */
  readonly revision: (signal: AbortSignal) => Promise<number>;
  /** Number of keys under a prefix ("" is all), linearizable. */
  readonly count: (prefix: string, signal: AbortSignal) => Promise<number>;
  /** The next changes to any key after a revision, without values. */
  readonly history: (afterRevision: number, signal: AbortSignal) => Promise<HistoryPage>;
  /**
   * Whether a watch resumed from `revision` is rejected as compacted, forcing the client to relist.
   */
  readonly historyGone: (revision: number, signal: AbortSignal) => Promise<boolean>;
  /**
   * Writes and deletes a canary key, and returns the time taken in ms. Throws if it is not
   * acknowledged.
   */
  readonly canary: (signal: AbortSignal, minDeadlineMs?: number) => Promise<number>;
  /** A member's effective backend quota; null if unknown. */
  readonly quotaBytes: (member: string, signal: AbortSignal) => Promise<number | null>;
}

/**
 * Reads details from nodes' machines beyond the cluster view. Throws TARGET_UNREACHABLE if a
 * machine can't be reached.
 */
export interface MachineReader extends CommandEffectReader {
  /**
   * Starts the access pods on these nodes, if nodes are reached by pod. Until then, views lack
   * their processes.
   */
  readonly enter?: (nodes: readonly string[], signal: AbortSignal) => Promise<void>;
  /**
   * Runs a runbook's script as root, and returns its output. Unlike the rest, this may change the
   * machine.
   */
  readonly runBash?: (
    node: string,
    script: string,
    timeoutMs: number,
    signal: AbortSignal,
  ) => Promise<string>;
  readonly traffic: TrafficReader;
  /** Null if unknown. Absent if reading it would start a pod. */
  readonly kubeletServer?: (node: string, signal: AbortSignal) => Promise<KubeletServer | null>;
  /** Absent if reading them would start a pod. */
  readonly settings?: ReadSettings;
  /**
   * Running containers of a node's pods, including static pods, identified by the kubelet's labels.
   */
  readonly containers: (node: string, signal: AbortSignal) => Promise<readonly NodeContainer[]>;
  /**
   * Every kubeadm certificate on a control plane node, including those of kubeconfigs and the
   * kubelet. No keys.
   */
  readonly certificates: (node: string, signal: AbortSignal) => Promise<readonly NodeCertificate[]>;
  /**
   * The service that manages a node's network, with a marker that changes on each start. Null if
   * there is none.
   */
  readonly networkService: (
    node: string,
    signal: AbortSignal,
  ) => Promise<{ readonly name: string; readonly start: string } | null>;
  /** Addresses of the pods that respond to a pod on another node within `withinMs`. */
  readonly reachesPods: (
    from: { readonly node: string; readonly namespace: string; readonly pod: string },
    pods: readonly PodAddress[],
    withinMs: number,
    signal: AbortSignal,
  ) => Promise<readonly string[]>;
  /**
   * Whether one node gets a response from another's TCP port within `withinMs`, tested from the
   * node itself.
   */
  readonly reaches: (
    from: string,
    to: string,
    port: number,
    withinMs: number,
    signal: AbortSignal,
  ) => Promise<boolean>;
}

/** The sealed machines that a step of this run has made. */
export interface NewMachines extends Required<Pick<MachineReader, "runBash">> {
  /** Null unless they share the runner's machine, and that is overloaded now. */
  readonly readOverload?: () => Overload | null;
  /** Throws GUARD_REFUSED if their isolation was removed, after putting it back. */
  readonly requireSealed?: (signal: AbortSignal) => Promise<void>;
  readonly list: () => readonly { readonly name: string; readonly address: string }[];
}

/** A pod's address. Any port works, because a refused connection also proves reachability. */
export interface PodAddress {
  readonly address: string;
  readonly port: number;
}

export interface NodeContainer {
  readonly id: string;
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  /** Pid of its first process, in the node's pid namespace. */
  readonly pid: number;
  /** Field 22 of /proc/PID/stat. */
  readonly startTime: string;
}

export interface NodeCertificate {
  /** As kubeadm names it: "apiserver", "etcd-server", "admin.conf", "kubelet-client". */
  readonly name: string;
  /** Path on the node. */
  readonly file: string;
  /** RFC 3339. */
  readonly notAfter: string;
  /** Serial number as hex. */
  readonly serial: string;
  /** True for a CA certificate, which `kubeadm certs renew` doesn't renew. */
  readonly authority: boolean;
  /**
   * Serial currently served on that certificate's port; null if it has no port or the server
   * doesn't respond.
   */
  readonly servedSerial: string | null;
  readonly servedNotAfter: string | null;
}

/** Plain data that the probe worker needs to connect. Keys are referenced by path only. */
export interface Connection {
  readonly members: readonly { readonly name: string; readonly clientUrl: string }[];
  readonly tls: {
    readonly caFile: string;
    readonly certFile?: string | undefined;
    readonly keyFile?: string | undefined;
  } | null;
  readonly kube: KubeConnection | null;
  /** For URLs that come from the cluster itself. Those above are already relayed. */
  readonly relayed?: RelayedPorts;
}

export interface TargetFacts extends Limits {
  /** Program to version, e.g. { etcd: "3.6.16" }. */
  readonly versions: Readonly<Record<string, string>>;
  /**
   * Effective constants that recovery times depend on, with units: { "etcd election timeout": "1000
   * ms" }.
   */
  readonly constants: Readonly<Record<string, string>>;
  /** containerd's sandbox image, which every node has. Absent if no node could be queried. */
  readonly pauseImage?: string;
  /** Origin of each program: { etcd: "PATH: /usr/bin/etcd" }. */
  readonly sources: Readonly<Record<string, string>>;
  /** Absent unless Firedrill deployed an application. */
  readonly deployed?: Deployed;
  /** Set if a disposable cluster gives up on a silent node sooner than Kubernetes does by default. */
  readonly shortenedNodeGrace?: { readonly ms: number; readonly defaultMs: number };
}

/** Something a drill left behind, found by inspecting the cluster rather than a journal. */
export interface Residue extends FromMessage {
  /**
   * e.g. "member-down", "member-paused", "member-corrupt", "link-cut", "data-aside", "learner",
   * "alarm", "filler-keys", "dead-man", "component-down", "component-paused", "node-cordoned",
   * "node-fenced", "scaled", "namespace", "node-off", "node-paused", "network-cut", "pki-aside",
   * "api-refused".
   */
  readonly kind: string;
  readonly what: string;
  /** Tag of the step that left it. */
  readonly tag?: string;
  /** The etcd member whose data was set aside, or whose folder can't be read. */
  readonly member?: string;
  /** The machine, if this is one that is off or unresponsive. */
  readonly machine?: string;
  /** Operations that would remove it, in order; empty when only a person can. */
  readonly fix: readonly Op[];
  /** It breaks nothing and blocks no run, e.g. a run's namespace that is still being deleted. */
  readonly harmless?: true;
  /** The cluster was set up like this, and no run left it. It has no `fix`. */
  readonly isSetUp?: true;
  /** It is down on this kind of machine, and nothing ties it to a drill. It has no `fix`. */
  readonly untraced?: "worker" | "control-plane" | undefined;
}

/** Whether a timer has yet to carry out the repair of this residue. */
export function owesRepair({ state, ops }: UndoTimerState, { fix: [repair] }: Residue): boolean {
  if (state === "fired" || repair === undefined) return false;
  return ops.some((op) => stableStringify(op) === stableStringify(repair));
}

/** The residue that is not harmless. */
export function harmfulResidue(residue: readonly Residue[]): readonly Residue[] {
  return residue.filter(({ harmless }) => harmless !== true);
}

export interface UndoTimer {
  /** Unique on the target: `<run>/<step>`. */
  readonly id: string;
  /** Milliseconds from now until it fires. */
  readonly afterMs: number;
  readonly ops: readonly Op[];
  /** It waits for its deadline even on a node that the runner can never reach again. */
  readonly neverEarly?: true;
}

export interface UndoTimerState extends UndoTimer {
  /** firing: started but not finished. failed: finished with errors. */
  readonly state: "armed" | "firing" | "fired" | "failed";
  readonly detail: string;
}

/**
 * Date of a backup's data, from its newest lease or from the file's time, which copying may have
 * reset.
 */
export type BackupDate = { readonly at: string; readonly by: "content" | "file" };

/** A backup file that can be restored. */
export interface Backup {
  /** Null for an uncompressed etcd snapshot. */
  readonly packing: Packing | null;
  /** Size of the unpacked snapshot. */
  readonly sizeBytes: number;
  readonly dated?: BackupDate;
}

/** Permissions on a target whose Kubernetes API may deny access. */
export interface TargetPermissions {
  /** Permissions needed to open, inspect, claim and scan the target in any run. */
  readonly own: readonly Permission[];
  /** Returns the accesses that the API would deny. */
  readonly refused: (
    asked: readonly KubeAccess[],
    signal: AbortSignal,
  ) => Promise<readonly KubeAccess[]>;
}

/** Access to one cluster. Everything that touches a cluster must go through this interface. */
export interface Target extends AsyncDisposable {
  readonly type: string;
  readonly name: string;
  /** The cluster's purpose. A disposable one needs no confirmation before a fault. */
  readonly environment: Environment;
  /**
   * Null if no identity was recorded, as for a cluster that Firedrill created or one without a
   * profile.
   */
  readonly identity: ClusterIdentity | null;
  /** Absent if only this runner can be using the cluster. */
  readonly precautions?: Precautions;
  /** People who may approve a production run; absent if no approval is needed. */
  readonly approvers?: Approvers;
  /** Explains which alias of this cluster imposes stricter rules than its own profile. */
  readonly inheritedRules?: Message;
  /** Firedrill itself runs in a pod of this cluster. */
  readonly hostsRunner?: true;
  /** Webhooks to notify of each run. */
  readonly webhooks?: readonly WebhookSource[];
  /** Expiry of the credentials that have a readable one. Absent if Firedrill issues its own. */
  readonly credentialEnds?: () => Promise<readonly CredentialEnd[]>;
  /** Absent if there are no freeze windows. */
  readonly freeze?: FreezeWindows;
  /** Absent if Firedrill is the administrator or there is no Kubernetes. */
  readonly permissions?: TargetPermissions;
  /** A digest of the cluster's CA, so it is the same from any runner. */
  readonly fingerprint: string;
  readonly capabilities: ReadonlySet<Capability>;
  /** Known reasons for lacking a capability that its type usually has: "cp-1 has no perl". */
  readonly lacks?: ReadonlyMap<Capability, Text>;
  readonly facts: (signal: AbortSignal) => Promise<TargetFacts>;
  /** Absent unless this process installed an old release to upgrade from. */
  readonly releases?: Releases;
  /** Makes the nodes forget connections that an earlier fault left unanswered. Only on kind. */
  readonly forgetUnanswered?: (signal: AbortSignal) => Promise<void>;
  /** Read-only. A member that is down is reported in the view and never throws. */
  readonly readState: (signal: AbortSignal) => Promise<ClusterView>;
  readonly etcd: EtcdReader;
  /** Null without Kubernetes. */
  readonly kube: KubeClient | null;
  /** Reads from inside nodes' machines; null if Firedrill has no access to them. */
  readonly machines: MachineReader | null;
  /** Set if it stands for two targets, and has no cluster itself. */
  readonly sites?: {
    readonly targets: ReadonlyMap<string, Target>;
    /** By site, the kubeconfig contexts that a switch may call it, the user's own first. */
    readonly contexts: ReadonlyMap<string, readonly string[]>;
    /**
     * A site's target whose commands get those contexts. `listUsed` names the lost sites that they
     * have tried to reach.
     */
    readonly forSwitch: (
      target: Target,
      site: string,
      lost: readonly string[],
    ) => { readonly target: Target; readonly listUsed: () => readonly string[] };
  };
  /** Absent without the capability. */
  readonly disks?: DiskReader;
  /** Absent if it can't make any. */
  readonly newMachines?: NewMachines;
  /** Metrics of etcd and the Kubernetes processes, however each is reached. */
  readonly metrics: ReadMetrics;
  readonly connection: () => Connection;
  /** Absent if requests go to the cluster directly. */
  readonly relay?: TargetRelay;
  /** Reads an entire backup. Throws SNAPSHOT_INVALID with the reason if it cannot be restored. */
  readonly readBackup: (file: string, signal: AbortSignal) => Promise<Backup>;
  /**
   * Set if a snapshot is restored with `data.reset` and `data.rejoin` instead of `data.restore`.
   */
  readonly restoresByReset?: true;
  /**
   * Whether `data.restore` can bump the revision. If etcd's own tool can't, a bumped copy of the
   * snapshot is made first.
   */
  readonly restoreRaises: (signal: AbortSignal) => Promise<boolean>;
  /**
   * Runs one operation and returns its evidence. Idempotent for every operation that can be part of
   * an undo.
   */
  readonly perform: (op: Op, signal: AbortSignal) => Promise<Json>;
  /** The exact command line or API call that `perform` would make. */
  readonly describe: (op: Op) => string;
  /**
   * Checks these operations' prerequisites besides the target: programs, files, free space.
   * Read-only.
   */
  readonly needs: (ops: readonly Op[], signal: AbortSignal) => Promise<readonly Need[]>;
  /**
   * The holders of an undo timer with these operations. Absent if the target's supervisor holds all
   * timers.
   */
  readonly autoUndo?: (ops: readonly Op[], signal: AbortSignal) => Promise<AutoUndo>;
  /** Absent if no undo on this target restarts processes. */
  readonly restarts?: RestartReader;
  /** As they were read when the target was opened. Absent without control plane machines. */
  readonly apiPorts?: readonly ApiPort[];
  readonly armUndoTimer: (undoTimer: UndoTimer, signal: AbortSignal) => Promise<void>;
  /**
   * Gives an armed timer other operations, faster than disarming and arming it. `between` runs once
   * no machine can carry out the old ones, and before any can carry out the new ones. Returns false,
   * with nothing changed, if this timer can't be changed in place.
   */
  readonly turnUndoTimer?: (
    undoTimer: Pick<UndoTimer, "id" | "afterMs" | "ops">,
    between: () => Promise<void>,
    signal: AbortSignal,
  ) => Promise<boolean>;
  /** Absent if timers only fire at their deadline. */
  readonly runnerWatch?: RunnerWatch;
  /** Cancels an armed timer; returns false if it already fired. */
  readonly disarmUndoTimer: (id: string, signal: AbortSignal) => Promise<boolean>;
  readonly undoTimers: (signal: AbortSignal) => Promise<readonly UndoTimerState[]>;
  /**
   * Scans for everything that Firedrill left behind. `ignoreTags` marks things that a run in
   * progress still needs.
   */
  readonly residue: (
    ignoreTags: readonly string[],
    signal: AbortSignal,
    /** Limits the search for objects that have a namespace. */
    namespaces?: readonly string[],
  ) => Promise<readonly Residue[]>;
  /**
   * Reads etcd's settings again, which later operations then follow, and lists what is fragile.
   * Absent where only Firedrill can change them.
   */
  readonly weakSpots?: (signal: AbortSignal) => Promise<readonly WeakSpot[]>;
  /** Absent where only Firedrill's own relays lie between etcd's members. */
  readonly readPeers?: ReadPeers;
  /** Null if the member's settings can't be read. */
  readonly etcdDurability?: (member: string, signal: AbortSignal) => Promise<Durability | null>;
  /** The error that keeps one of these members or components from starting; null if none is known. */
  readonly exitError?: (victims: readonly string[], signal: AbortSignal) => Promise<Message | null>;
  /** A folder on the target's side for snapshots. */
  readonly snapshotDir: string;
  /** True if the target is destroyed when the run ends. */
  readonly throwAway: boolean;
}
