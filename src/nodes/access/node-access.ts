// The one way to a node's machine. Everything that a drill does on a node goes through here; how a node is reached (docker, SSH, pod) is the
// implementation's business and nobody else's.

import type { Text } from "../../text/say.ts";

export interface NodeResult {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly tookMs: number;
}

export type NodePower = "running" | "paused" | "stopped" | "gone";

/** What the programs on a node offer, found once. */
export interface NodeTools {
  readonly systemd: boolean;
  /** Which of them takes our rules on this node. Null: neither is there. */
  readonly packetFilter: "iptables" | "nft" | null;
  /** Which takes those that hand packets to a queue; another one where only that has queues. */
  readonly holdFilter: "iptables" | "nft" | null;
  /** What is missing to hold packets for a while, by name: "perl", "NFQUEUE in iptables". Empty: nothing is. */
  readonly holdLacks: readonly string[];
  readonly crictl: boolean;
}

/** TCP from `client`, which may be a jump host, to `port` on `server`. */
export interface OwnConnection {
  readonly client: string;
  readonly server: string;
  readonly port: number;
  /** With it, the node itself connects to `client`, from any of its ports between `port` and this one. */
  readonly lastPort?: number;
}

/** A machine. Throws TARGET_UNREACHABLE when it cannot be reached, also when it is paused or stopped; a program that fails is data. */
export interface NodeAccess extends AsyncDisposable {
  /** Name of the node in Kubernetes; of a host that is no node, its own. */
  readonly node: string;
  /** In front of a command line, for people: "docker exec drill-worker". */
  readonly via: string;
  /** Set where the first question starts a pod. `closed` says why this node cannot have one. */
  readonly onDemand?: { readonly presence: () => Presence; readonly closed: Text | null };
  /** Runs a program by its argument array; `input` is its standard input. Default deadline 30 s. */
  readonly exec: (
    argv: readonly string[],
    options: { readonly input?: string | Uint8Array; readonly timeoutMs?: number },
    signal: AbortSignal,
  ) => Promise<NodeResult>;
  /**
   * Runs one of our own shell scripts, written out in the source: `text` holds no input of anybody's, what varies comes as `args` ($1, $2, …).
   * Goes through a shell that stays open, so that it takes milliseconds: for what is asked several times a second.
   */
  readonly script: (
    text: string,
    args: readonly string[],
    options: { readonly timeoutMs?: number },
    signal: AbortSignal,
  ) => Promise<NodeResult>;
  readonly readFile: (path: string, signal: AbortSignal) => Promise<Buffer>;
  /** Whole or not at all (written beside it and renamed). */
  readonly writeFile: (path: string, bytes: string | Uint8Array, mode: number, signal: AbortSignal) => Promise<void>;
  /** Copies a file from the node to this machine, or back; for snapshots, which may be large. */
  readonly fetchFile: (path: string, localPath: string, signal: AbortSignal) => Promise<void>;
  readonly sendFile: (localPath: string, path: string, signal: AbortSignal) => Promise<void>;
  readonly tools: (signal: AbortSignal) => Promise<NodeTools>;
  /** Our own way in, as addresses that the node sees; none where no network is needed. A cut that took these would take away its undo. */
  readonly ownConnections: (signal: AbortSignal) => Promise<readonly OwnConnection[]>;
  /** Asked of whoever powers the machine, so that it also answers for one that is off. */
  readonly power: (signal: AbortSignal) => Promise<NodePower>;
  /** Whether the machine is off for certain: silence does not count. Null where nobody can tell. */
  readonly isOff: ((signal: AbortSignal) => Promise<boolean>) | null;
  /** Whether `setPower` can pause the machine. */
  readonly canPause?: boolean;
  /** Does nothing when that is how it is. Null where nobody can (SSH without commands for it). */
  readonly setPower: ((how: "pause" | "unpause" | "stop" | "start", signal: AbortSignal) => Promise<void>) | null;
}

/** A machine and what is known of it without asking it. */
export interface NodeMachine {
  readonly name: string;
  /** False for a host of etcd's that Kubernetes does not list. */
  readonly isNode: boolean;
  readonly controlPlane: boolean;
  /** Address that other nodes reach it by. */
  readonly address: string;
  readonly access: NodeAccess;
  /** Of a control plane node, once its cluster is open. */
  readonly settings?: ControlPlaneSettings;
  /** It didn't answer the first login, so opening its cluster doesn't wait for it again. Later requests do. */
  readonly wasSilent?: true;
}

export interface ControlPlaneSettings {
  /** The kernel's, which may differ from the node's name. */
  readonly hostName: string;
  /** Null: the API server's arguments name none. */
  readonly apiPort: number | null;
  readonly etcdServers: readonly string[];
}

/** "outside": Firedrill has nothing on the node. "replaced": it had, and the node was deleted. */
export type Presence = "outside" | "inside" | "replaced";

export function presenceOn({ access }: NodeMachine): Presence {
  return access.onDemand?.presence() ?? "inside";
}

/** For questions to all machines, which must not start a pod on each. */
export function entered(machines: readonly NodeMachine[]): readonly NodeMachine[] {
  return machines.filter((machine) => presenceOn(machine) === "inside");
}

/** Workers that are entered on demand, under a control plane whose machines are hidden. */
export interface Workers extends AsyncDisposable {
  readonly machines: readonly NodeMachine[];
  /** The API servers, as nodes reach them. */
  readonly api: { readonly addresses: readonly string[]; readonly port: number };
  /** Why none can be entered, and the cure. */
  readonly refusal: Text | null;
  /** Refuses before it starts any pod if they are too many. */
  readonly enter: (nodes: readonly string[], signal: AbortSignal) => Promise<void>;
  /** For whoever has claimed the cluster: removes the pods from nodes without a fault. */
  readonly leave: () => Promise<void>;
}
