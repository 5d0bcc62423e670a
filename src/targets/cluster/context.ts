import type { KubeClient } from "../../core/kube.ts";
import { errorOf } from "../../core/recorded.ts";
import type { Connection } from "../../core/target.ts";
import type { ClusterView, LinkView } from "../../core/view.ts";
import { say } from "../../text/say.ts";
import type { NodeMachine } from "../access/node-access.ts";
import type { EtcdClients } from "../etcd/client.ts";
import type { ExpectedMember } from "../etcd/view.ts";
import type { StaticRole } from "../layouts/kubeadm/paths.ts";
import type { EtcdTools } from "../tools/assets.ts";

/** What keeps a process up: stopping it is how the process is stopped. */
export type Service =
  /** `manifest` is a file's name in the kubelet's folder. */
  | { readonly kind: "static-pod"; readonly manifest: string }
  /** `program` is the one it runs, by path. */
  | { readonly kind: "unit"; readonly unit: string; readonly program: string };

/** An etcd member whose machine we get to, as it was found there. */
export interface ClusterMember extends ExpectedMember {
  readonly machine: NodeMachine;
  readonly service: Service;
  /** On the machine; holds `member`. */
  readonly dataDir: string;
}

/** Who is where. Both throw USAGE for a name that stands for nothing. */
export interface Places {
  readonly machineOf: MachineOf;
  readonly memberOf: (member: string) => ClusterMember;
}

/** One process that drills are interested in, as its node counts. */
export interface NodeProcess {
  readonly role: StaticRole | "kubelet";
  readonly pid: number;
  /** Field 22 of /proc/PID/stat. */
  readonly startTime: string;
  /** State T: SIGSTOP. */
  readonly stopped: boolean;
}

/** What one look into a node's machine tells, in one short script. */
export interface NodeScan {
  /** Boot id of the kernel and start time of process 1: other after every boot, of a machine and of a container. */
  readonly boot: string;
  /** Oldest first: two of one role while one of them ends. */
  readonly processes: readonly NodeProcess[];
  /** Static pods whose manifest is in place, and an etcd service that nothing holds back: they may be started at any moment. */
  readonly manifests: readonly StaticRole[];
  /** Static pods whose manifest a drill holds back, and a service that is held. */
  readonly held: readonly StaticRole[];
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
  readonly look: (signal: AbortSignal) => Promise<ClusterView>;
  /** Throws TARGET_UNREACHABLE when the machine cannot be asked. */
  readonly scan: (machine: NodeMachine, signal: AbortSignal) => Promise<NodeScan>;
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
