import { type Message, say } from "../../text/say.ts";
import type { KubeRole, KubeView } from "../kube/client.ts";

/** One etcd member as seen from outside just now: its process, its ports, and what it says of itself. */
export interface MemberView {
  readonly name: string;
  /** Member id as hex, from the member list; null when it is in no member list that can be read. */
  readonly id: string | null;
  /** The member list was read and does not have it: it was removed, or belongs to another cluster. */
  readonly unlisted?: true;
  readonly clientUrl: string;
  readonly peerUrl: string;
  /** Name of the machine it runs on, null where Firedrill does not get to it; absent where it runs on this one (local target). */
  readonly machine?: string | null;
  readonly running: boolean;
  readonly paused: boolean;
  readonly pid: number | null;
  /** Field 22 of /proc/PID/stat: with the pid, the process's identity. */
  readonly startTime: string | null;
  /** Answered a status call within its deadline. */
  readonly answers: boolean;
  readonly learner: boolean;
  /** Name of the member this one believes to lead; null when it knows none or does not answer. */
  readonly believesLeader: string | null;
  readonly term: number | null;
  readonly raftIndex: number | null;
  readonly revision: number | null;
  readonly dbSizeBytes: number | null;
  readonly version: string | null;
  /** Alarms raised for this member, e.g. NOSPACE, CORRUPT. */
  readonly alarms: readonly string[];
}

/** An entry of etcd's member list that is none of the target's members: it never started, or its machine is unknown. No drill can act on it. */
export interface StrayMember {
  /** Its id, unless it has a name of its own. */
  readonly name: string;
  readonly id: string;
  readonly peerUrl: string;
  /** Null: it never started. */
  readonly clientUrl: string | null;
  readonly learner: boolean;
  readonly answers: boolean;
}

/** One directed peer link a→b through its relay. */
export interface LinkView {
  readonly from: string;
  readonly to: string;
  readonly cut: boolean;
  readonly delayMs: number;
  readonly jitterMs: number;
  /** Bytes a second; 0 is unlimited. */
  readonly rateBytes: number;
  /** Bytes carried since the relay started; null where nothing of ours stands between members that could count. */
  readonly carriedBytes: number | null;
  /** Chunks and connection attempts held back by a cut since the relay started; packets, where it is a packet filter that cuts. */
  readonly blocked: number;
  /** Median time a chunk was held over the last two seconds; null without traffic, and where nothing that could hold one is in its way. */
  readonly heldMs: number | null;
}

/** The machine of a node, or of etcd alone, seen from outside Kubernetes. */
export interface MachineView {
  /** The node's name. */
  readonly name: string;
  /** False for a host of etcd's that is no node; absent for nodes. */
  readonly isNode?: boolean;
  readonly controlPlane: boolean;
  /** "silent": said to run, and does not answer. "gone": there is no such machine any more. */
  readonly power: "running" | "paused" | "stopped" | "gone" | "silent";
  /** Other after every boot: the start time of its first process; null when it cannot be asked. */
  readonly boot: string | null;
  readonly address: string | null;
  /** Of a silent one: why whoever powers it cannot be asked either. */
  readonly why?: string;
  /** Firedrill cannot get into it, so no drill picks it by chance. */
  readonly closed?: true;
  /** Rules of ours in it, by tag, with how many packets they have dropped. */
  readonly cuts: readonly { readonly tag: string; readonly packets: number }[];
}

export interface ClusterView {
  readonly clusterId: string | null;
  /** The leader that a quorum of answering voters agrees on. */
  readonly leader: string | null;
  readonly members: readonly MemberView[];
  /** Absent when there are none. */
  readonly strays?: readonly StrayMember[];
  readonly links: readonly LinkView[];
  /** The Kubernetes layer; null where there is none. */
  readonly kube: KubeView | null;
  /** Machines of nodes; absent where nodes have none (local target). */
  readonly machines?: readonly MachineView[];
  /** Set where one service runs a server: the roles that stop on a node whenever any part of its control plane is stopped. */
  readonly stopsTogether?: readonly (KubeRole | "etcd")[];
  /** Set where only workers are among the machines: the port that they reach the API servers at. */
  readonly hiddenApi?: { readonly port: number };
  /** Nodes that were deleted while Firedrill was on them. They are no longer among machines and components. */
  readonly replaced?: readonly string[];
}

/** Member by name, or undefined. */
export function memberOf(view: ClusterView, name: string): MemberView | undefined {
  return view.members.find((member) => member.name === name);
}

/** Size of the largest member's database; 0 when none answers. */
export function databaseBytes({ members }: Pick<ClusterView, "members">): number {
  return Math.max(0, ...members.map(({ dbSizeBytes }) => dbSizeBytes ?? 0));
}

/** Name of the machine that a member runs on; null where that is not known. */
export function machineOfMember({ machine, name }: Pick<MemberView, "machine" | "name">): string | null {
  return machine === undefined ? name : machine;
}

/** Members that run on a machine. */
export function membersOn({ members }: Pick<ClusterView, "members">, machine: string): readonly MemberView[] {
  return members.filter((member) => machineOfMember(member) === machine);
}

/** Whether etcd's leader runs on a machine. */
export function leadsOn(view: ClusterView, machine: string): boolean {
  return membersOn(view, machine).some(({ name }) => name === view.leader);
}

/** What a member's or a component's process is recognised by: pid and start time, "down" when there is none. */
export function processIdentity(process: Pick<MemberView, "pid" | "startTime"> | undefined): string {
  return process === undefined || process.pid === null ? "down" : `${process.pid}@${process.startTime ?? "?"}`;
}

/**
 * Raft entries a voter may be behind the furthest and still count as caught up. Members are asked at slightly different moments, so
 * under load some hundred entries apart is normal; etcd's leader keeps 5000 entries for slow followers
 * (DefaultSnapshotCatchUpEntries), beyond which one needs a whole snapshot.
 */
export const CAUGHT_UP_ENTRIES = 1000;

/** A machine's power, as in "the machine of cp-1 is …". */
export const POWER_TEXT: Readonly<Record<MachineView["power"], Message>> = {
  running: say`running`,
  paused: say`paused`,
  stopped: say`stopped`,
  gone: say`gone`,
  silent: say`silent`,
};

/** The node of this kubelet, if it was deleted or replaced. */
export function replacedNodeOf({ replaced }: ClusterView, component: string): string | undefined {
  return replaced?.find((node) => component === `kubelet-${node}`);
}
