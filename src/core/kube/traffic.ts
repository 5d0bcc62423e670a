// What a node and its pods talk to, seen from inside their networks.

/** The node's own network. That of a pod goes by the number of its network namespace. */
export const NODE_NETWORK = "node";

export type Endpoint = { readonly address: string; readonly port: number };

export interface NetworkInUse {
  readonly id: string;
  /** `namespace/name`; null for the node's own network, which pods with hostNetwork share. */
  readonly pod: string | null;
  /** The far ends of its sockets, including TCP connections that it closed in the last minute. */
  readonly peers: readonly Endpoint[];
}

export type Dialled = { readonly result: "connected" | "refused" | "silent" | "failed"; readonly ms: number };

export interface TrafficReader {
  /** Addresses of a host name, by the node's resolver. Empty when it finds none. */
  readonly resolve: (node: string, name: string, signal: AbortSignal) => Promise<readonly string[]>;
  readonly networks: (node: string, signal: AbortSignal) => Promise<readonly NetworkInUse[]>;
  /** Opens a TCP connection and closes it without sending anything. */
  readonly dial: (node: string, network: string, to: Endpoint, withinMs: number, signal: AbortSignal) => Promise<Dialled>;
  /** Addresses that carry the kubelet's way to the API, and Firedrill's way to the node. */
  readonly controlAddresses: (node: string, signal: AbortSignal) => Promise<readonly string[]>;
  /** Packets that an outage has caught, for each network in which it is in force. */
  readonly caught: (node: string, tag: string, signal: AbortSignal) => Promise<{ readonly [network: string]: number }>;
}
