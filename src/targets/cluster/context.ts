import type { EtcdClients } from "../../clients/etcd/client.ts";
import type { ExpectedMember } from "../../clients/etcd/view.ts";
import { errorOf } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import type { Connection } from "../../core/target/target.ts";
import type { ClusterView, LinkView } from "../../core/target/view.ts";
import { type NodeMachine, type Workers } from "../../nodes/access/node-access.ts";
import type { Service } from "../../nodes/layouts/keeper.ts";
import type { Layout } from "../../nodes/layouts/layout.ts";
import type { ControlPlaneRole, ProcessScan } from "../../nodes/layouts/processes.ts";
import type { EtcdTools } from "../../system/assets/etcd-probe.ts";
import { say } from "../../text/say.ts";

/** An etcd member whose machine we get to, as it was found there. */
export interface ClusterMember extends ExpectedMember {
  readonly machine: NodeMachine;
  readonly service: Service;
  /** On the machine; holds `member`. */
  readonly dataDir: string;
  /** On the machine, as far as its settings name them. */
  readonly tlsFiles?: Readonly<Record<"ca" | "cert" | "key", string | undefined>>;
}

/** A member found on a machine. Without a service it can be asked, but not stopped or started. */
export type FoundMember = Omit<ClusterMember, "service"> & { readonly service: Service | null };

/** A member, with where it runs as far as that is known. */
export type LookedMember = ExpectedMember & Partial<Pick<ClusterMember, "machine" | "service" | "dataDir">>;

/** Who is where. The functions throw USAGE for a name that stands for nothing. */
export interface Places {
  readonly layout: Layout;
  readonly machineOf: MachineOf;
  /** Set where nodes are reached by pod. */
  readonly workers?: Workers | undefined;
  readonly memberOf: (member: string) => ClusterMember;
  readonly members?: readonly ClusterMember[];
}

/** What one look into a node's machine tells, in one short script. */
export interface NodeScan extends ProcessScan {
  /** Boot id of the kernel and start time of process 1: other after every boot, of a machine and of a container. */
  readonly boot: string;
  /** Components that nothing holds down: their keeper may start them at any moment. */
  readonly manifests: readonly ControlPlaneRole[];
  /** Components that a drill holds down. */
  readonly held: readonly ControlPlaneRole[];
  /** Copies of etcd's data that are set aside. */
  readonly dataAsides: readonly { readonly tag: string; readonly path: string }[];
  readonly pkiAsides: readonly string[];
  /** Packet filter rules of ours, summed by tag. Looked for only where a marker says that there may be some. */
  readonly cuts: readonly { readonly tag: string; readonly packets: number }[];
  /** Directed peer links cut into this node: the names of the members cut off from it, with packets dropped. */
  readonly linkCuts: readonly { readonly from: string; readonly packets: number }[];
  /** Directed peer links into this node that are slowed. `heldMs` is null without traffic, and when the process that holds is gone. */
  readonly linkDelays: readonly Omit<LinkView, "to" | "cut" | "blocked">[];
}

/** What the operations on a cluster need. */
export interface ClusterContext extends Places {
  readonly type: "kind" | "cluster";
  readonly name: string;
  /** Control plane nodes first, each group in name order. */
  readonly machines: readonly NodeMachine[];
  readonly members: readonly ClusterMember[];
  readonly clients: EtcdClients;
  /** Null: etcd alone, without any Kubernetes. */
  readonly kube: KubeClient | null;
  /** How members and API servers are reached. Keys by path only. */
  readonly connection: () => Connection;
  readonly readState: (signal: AbortSignal) => Promise<ClusterView>;
  /** Throws TARGET_UNREACHABLE when the machine cannot be asked. */
  readonly scan: (machine: NodeMachine, signal: AbortSignal) => Promise<NodeScan>;
  /** Makes the next look ask for the power of this node again. */
  readonly forgetPower: (node: string) => void;
  /** Private folder on the runner's machine. */
  readonly dir: string;
  readonly snapshotDir: string;
  /** etcd's programs on the runner's machine, found when first needed. */
  readonly tools: (signal: AbortSignal) => Promise<EtcdTools>;
  /** Asks a person; null where there is nobody. */
  readonly prompt: ((text: string, signal: AbortSignal) => Promise<string>) | null;
}

/** Throws TARGET_LACKS_CAPABILITY where there is no Kubernetes. */
export function kubeOf({ kube }: Pick<ClusterContext, "kube">): KubeClient {
  if (kube !== null) return kube;
  throw errorOf(
    "TARGET_LACKS_CAPABILITY",
    say`this cluster is etcd alone, without Kubernetes`,
    say`name a kubeconfig in its profile, if it has one`,
  );
}

/** The machine of a node by name. Throws USAGE when there is none. */
export type MachineOf = (node: string) => NodeMachine;
