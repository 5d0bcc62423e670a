// The only interface to a node's machine. Drills do everything on a node through it; the transport
// (docker, SSH, pod) is an implementation detail.

import type { Text } from "../../text/say.ts";
import type { RelayedPorts } from "../../util/net/relayed.ts";

export interface NodeResult {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly tookMs: number;
}

export type NodePower = "running" | "paused" | "stopped" | "gone";

/** Tools available on a node, detected once. */
export interface NodeTools {
  readonly systemd: boolean;
  /** The packet filter that gets our rules. Null if neither is installed. */
  readonly packetFilter: "iptables" | "nft" | null;
  /**
   * The filter for rules that queue packets. Differs from `packetFilter` if only the other one
   * supports queues.
   */
  readonly holdFilter: "iptables" | "nft" | null;
  /** Missing prerequisites for delaying packets, such as "perl" or "NFQUEUE in iptables". */
  readonly holdLacks: readonly string[];
  readonly crictl: boolean;
}

/** TCP from `client`, which may be a jump host, to `port` on `server`. */
export interface OwnConnection {
  readonly client: string;
  readonly server: string;
  readonly port: number;
  /** If set, the node itself connects to `client`, from a port between `port` and this one. */
  readonly lastPort?: number;
}

/**
 * Access to a machine. Throws TARGET_UNREACHABLE if it is unreachable, paused or stopped; a
 * program's failure is returned as a result.
 */
export interface NodeAccess extends AsyncDisposable {
  /** The Kubernetes node name, or the host's own name if it is not a node. */
  readonly node: string;
  /** Command prefix shown to users: "docker exec drill-worker". */
  readonly via: string;
  /** Set if the first request starts a pod. `closed` is the reason this node can't have one. */
  readonly onDemand?: { readonly presence: () => Presence; readonly closed: Text | null };
  /**
   * Set if requests pass through the Kubernetes API. This script succeeds on the node while they
   * can arrive. Its argument is the caller's pid.
   */
  readonly relayCheck?: string;
  /** Runs a program by its argument array; `input` is its standard input. Default deadline 30 s. */
  readonly exec: (
    argv: readonly string[],
    options: { readonly input?: string | Uint8Array; readonly timeoutMs?: number },
    signal: AbortSignal,
  ) => Promise<NodeResult>;
  /**
   * Runs one of Firedrill's shell scripts. `text` must hold no external input; pass variables as
   * `args` ($1, $2, …). Uses a persistent shell and takes milliseconds, so it suits frequent
   * polling.
   */
  readonly script: (
    text: string,
    args: readonly string[],
    options: { readonly timeoutMs?: number },
    signal: AbortSignal,
  ) => Promise<NodeResult>;
  readonly readFile: (path: string, signal: AbortSignal) => Promise<Buffer>;
  /** Atomic: writes a temporary file and renames it. */
  readonly writeFile: (
    path: string,
    bytes: string | Uint8Array,
    mode: number,
    signal: AbortSignal,
  ) => Promise<void>;
  /** Copies a file from the node to this machine, or back; for snapshots, which may be large. */
  readonly fetchFile: (path: string, localPath: string, signal: AbortSignal) => Promise<void>;
  readonly sendFile: (localPath: string, path: string, signal: AbortSignal) => Promise<void>;
  readonly tools: (signal: AbortSignal) => Promise<NodeTools>;
  /**
   * Firedrill's own connections as the node sees them; empty if it needs no network. A partition
   * that cut them could not be undone.
   */
  readonly ownConnections: (signal: AbortSignal) => Promise<readonly OwnConnection[]>;
  /** Asks the machine's power controller, so it also works when the machine is off. */
  readonly power: (signal: AbortSignal) => Promise<NodePower>;
  /**
   * Whether the machine is definitely off, not just unresponsive. Null if that can't be determined.
   */
  readonly isOff: ((signal: AbortSignal) => Promise<boolean>) | null;
  /** Whether `setPower` can pause the machine. */
  readonly canPause?: boolean;
  /**
   * Idempotent; `kill` is a stop without a shutdown, if there is one. Null if power can't be
   * controlled (SSH without power commands).
   */
  readonly setPower:
    | ((how: "pause" | "unpause" | "stop" | "kill" | "start", signal: AbortSignal) => Promise<void>)
    | null;
}

/** A machine and the facts known without querying it. */
export interface NodeMachine {
  readonly name: string;
  /** False for an etcd host that is not a Kubernetes node. */
  readonly isNode: boolean;
  readonly controlPlane: boolean;
  /** Address that other nodes reach it by. */
  readonly address: string;
  readonly access: NodeAccess;
  /** Set for control plane nodes once the cluster is open. */
  readonly settings?: ControlPlaneSettings;
  /**
   * It didn't answer the first login, so opening its cluster doesn't wait for it again. Later
   * requests do.
   */
  readonly wasSilent?: true;
  /** Set if the runner has no route to `address`, and reaches only these ports. */
  readonly relayed?: RelayedPorts;
}

export interface ControlPlaneSettings {
  /** The kernel's host name, which may differ from the node name. */
  readonly hostName: string;
  /** Null if the API server's arguments don't set it. */
  readonly apiPort: number | null;
  readonly etcdServers: readonly string[];
}

/** "outside": Firedrill has nothing on the node. "replaced": it had, and the node was deleted. */
export type Presence = "outside" | "inside" | "replaced";

export function nodePresence({ access }: NodeMachine): Presence {
  return access.onDemand?.presence() ?? "inside";
}

/** Machines that can be queried without starting a pod. */
export function enteredMachines(machines: readonly NodeMachine[]): readonly NodeMachine[] {
  return machines.filter((machine) => nodePresence(machine) === "inside");
}

/** Workers accessed on demand, in a cluster whose control plane machines are hidden. */
export interface Workers extends AsyncDisposable {
  readonly machines: readonly NodeMachine[];
  /** The API servers, as nodes reach them. */
  readonly api: { readonly addresses: readonly string[]; readonly port: number };
  /** The reason no worker is accessible, and the fix. */
  readonly refusal: Text | null;
  /** Refuses before starting any pod if there are too many nodes. */
  readonly enter: (nodes: readonly string[], signal: AbortSignal) => Promise<void>;
  /** Removes the pods from nodes without a fault. The caller must have claimed the cluster. */
  readonly leave: () => Promise<void>;
}
