// How a distribution lays out its nodes. Code outside this folder learns paths and procedures from here, and from nowhere else.

import type { Op, OpOf } from "../../core/operations/index.ts";
import type { Capability } from "../../core/target/target.ts";
import type { NeedCheck } from "../../operations/need-checks.ts";
import type { Message } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import type { NodeMachine } from "../access/node-access.ts";
import type { EtcdKeeper, Keeper, Service } from "./keeper.ts";
import type { Role } from "./processes.ts";

export interface Layout {
  /** What no cluster of this distribution offers, with the reason. */
  readonly lacks: Readonly<Partial<Record<Capability, Message>>>;
  /** What stops on a control plane node whenever any part of its control plane is stopped. */
  readonly stopsTogether: readonly Role[];
  /** The name of the process that holds the whole control plane. Absent where each part has its own. */
  readonly serverProcess?: string;
  readonly keeper: (machine: NodeMachine, role: Exclude<Role, "etcd">) => Keeper;
  readonly etcd: EtcdLayout;
  readonly paths: LayoutPaths;
  readonly shell: LayoutShell;
  readonly certificates: CertificateProcedures;
  readonly upgrade: UpgradeProcedures | null;
}

interface EtcdLayout {
  /** The etcd of a machine; null for none. Throws TARGET_UNREACHABLE when it cannot be asked. */
  readonly find: (machine: NodeMachine, signal: AbortSignal) => Promise<FoundEtcd | null>;
  readonly keeper: (member: { readonly machine: NodeMachine; readonly service: Service }) => EtcdKeeper;
  /** Assumed on a node where none could be found. */
  readonly usual: { readonly service: Service; readonly dataDir: string };
  /** The folder in a member's `dataDir` that holds all that the member is. Drills move it as a whole. */
  readonly liveFolder: string;
  /** Where a member serves metrics on its own machine. Absent: at its client URL. */
  readonly metricsUrl?: string;
  /** Absent where a snapshot is restored on every member, with etcd's own tool. */
  readonly reset?: ResetProcedures;
  /** Whether the distribution runs such a member on every control plane node. */
  readonly isStacked: (service: Service) => boolean;
  /** Common name of the certificate that API servers show etcd. */
  readonly apiServerUser: string;
}

/** A restore on one server, which the others then join without their data. Both start from a member that is held down. */
export interface ResetProcedures {
  /** `snapshot` is a file on the machine. Leaves the member held down. */
  readonly restore: (machine: NodeMachine, snapshot: string, timeoutMs: number, signal: AbortSignal) => Promise<void>;
  readonly describeRestore: (machine: NodeMachine, snapshot: string) => string;
  readonly join: (machine: NodeMachine, first: NodeMachine, signal: AbortSignal) => Promise<void>;
  readonly describeJoin: (machine: NodeMachine, first: NodeMachine) => string;
  /** Gives a server that has joined its own settings back, without a restart. */
  readonly joined: (machine: NodeMachine, signal: AbortSignal) => Promise<void>;
  /** Where a person finds a server's log. */
  readonly log: string;
}

/** Settings that are read; the environment of a process may hold passwords besides. */
export const ETCD_SETTINGS = [
  "name",
  "data-dir",
  "wal-dir",
  "advertise-client-urls",
  "initial-advertise-peer-urls",
  "cert-file",
  "key-file",
  "trusted-ca-file",
] as const;
export type EtcdSetting = (typeof ETCD_SETTINGS)[number];

/** One etcd as a machine tells of it. */
export interface FoundEtcd {
  /** Null: Firedrill has no keeper for what runs it, such as Docker. */
  readonly service: Service | null;
  /** It is down, and a script that starts it may give it other settings. */
  readonly partial: boolean;
  readonly settings: ReadonlyMap<EtcdSetting, string>;
}

interface LayoutPaths {
  readonly manifests: string;
  /** The folder of the cluster's certificates. */
  readonly pki: string;
  /** Each without its ending, `.crt` or `.key`. API servers show `kubeletClient` to kubelets. */
  readonly keyPairs: Readonly<Record<"authority" | "apiServer" | "kubeletClient" | "etcdAuthority" | "etcdServer", string>>;
  /** The same for etcd's peer port. Absent where it takes the client port's certificates. */
  readonly etcdPeerKeyPairs?: Readonly<Record<"authority" | "client", string>>;
  /** The command that runs kubectl on a control plane node. */
  readonly kubectl: string;
  /** The usual one first. */
  readonly adminKubeconfigs: readonly [string, ...string[]];
  /** The file with the URL at which a kubelet reaches the API from outside its node. */
  readonly kubeletServer: string;
  readonly kubeletConfig: string;
  /** containerd's folder of running tasks. */
  readonly runtimeTasks: string;
}

/** Parts of POSIX scripts that run on a node. */
interface LayoutShell {
  /**
   * Prints `p ROLE PID START STATE` for each process, `m ROLE` for what may start at any moment and `h ROLE` for what is held down. Runs several times a
   * second, so it must not fork. It has `fd_service`, `fd_data`, and `fd_stat PID`, which sets `state` and `start`.
   */
  readonly processes: string;
  /** Prints `o ROLE` for each component whose own settings are replaced. */
  readonly edited: string;
  /** Prints each component's manifest below a line `== manifest ROLE`. */
  readonly manifests: string;
  /** Prints versions below the lines `== kubelet`, `== containerd` and `== crio`, and containerd's settings below `== runtime`. */
  readonly programs: string;
  /** Prints what each process was started with below a line `== args ROLE`, one argument a line. Its arguments are pairs of a role and its pid. */
  readonly arguments: string;
  /**
   * Defines the functions that keepers name, `bring_back_pki TAG`, and `dm_bring_back TAG`, which calls `bring_back_data` only while etcd is held down.
   * They have `fd_service`, `dm_processes ROLE` and `dm_signal PID START SIGNAL`.
   */
  readonly undoTimer: string;
}

/** The distribution's part of an operation on one node. */
export interface Procedure<K extends Op["op"], Result = Json> {
  readonly perform: (op: OpOf<K>, machine: NodeMachine, signal: AbortSignal) => Promise<Result>;
  readonly describe: (op: OpOf<K>, machine: NodeMachine) => string;
  readonly needs: (op: OpOf<K>, machine: NodeMachine) => readonly NeedCheck[];
}

export interface CertificateProcedures {
  /** Gives each certificate in PEM below a line `== NAME FILE`, and never a key. */
  readonly read: (machine: NodeMachine, signal: AbortSignal) => Promise<string>;
  /** What to do about a server that still presents its old certificate. */
  readonly staleHint: Message;
  readonly copyAside: Procedure<"pki.copyAside">;
  readonly renew: Procedure<"pki.renew", Readonly<Record<string, Json>>>;
  readonly bringBack: Procedure<"pki.bringBack">;
  readonly discardAside: Procedure<"pki.discardAside">;
}

/** Whether a node has a copy from before an upgrade, and whether the upgrade was begun there. */
export type UpgradeState = "none" | "copied" | "begun";

export interface UpgradeProcedures {
  readonly plan: Procedure<"upgrade.plan">;
  readonly copyAside: Procedure<"upgrade.copyAside">;
  readonly node: Procedure<"upgrade.node">;
  /** What upgrading takes besides on a node that runs etcd. */
  readonly etcdNeeds: (machine: NodeMachine, dataDir: string) => readonly NeedCheck[];
  /** What a control plane node needs to run its old version again. */
  readonly rollBackNeeds: (machine: NodeMachine) => readonly NeedCheck[];
  readonly stateOf: (machine: NodeMachine, tag: string, signal: AbortSignal) => Promise<UpgradeState>;
  /** Ends an upgrade that outlived its runner. */
  readonly abort: (machine: NodeMachine, signal: AbortSignal) => Promise<unknown>;
  /** Puts the copy's files and programs back; what is held down stays down. */
  readonly putBack: (machine: NodeMachine, tag: string, signal: AbortSignal) => Promise<void>;
  /** Removes the copy; says what it did. */
  readonly discard: (machine: NodeMachine, tag: string, signal: AbortSignal) => Promise<string>;
}
