// A step's blast radius: as figures, which a plan's digest covers, and in words.

import { quorumSize } from "../etcd/quorum.ts";
import type { KubeRole } from "../kube/client.ts";

interface ClusterImpact {
  readonly kind: "cluster";
  readonly voters: {
    readonly total: number;
    readonly down: number;
    /** These still reach a quorum, but not the leader. */
    readonly cutOff: number;
    readonly downBefore: number;
  };
  readonly components: readonly {
    readonly role: KubeRole;
    readonly down: number;
    readonly total: number;
  }[];
  readonly nodes: number;
  /** Null if the nodes only stop taking new pods. */
  readonly nodesState: "down" | "cut off" | null;
}

export type Impact =
  | ClusterImpact
  | { readonly kind: "site"; readonly site: string }
  | { readonly kind: "no-cluster" };

/**
 * `served` is the number of voting members that still work, counting the other faults that are in.
 * Without it, these are the words that `src/stored` digests.
 */
export function describeImpact(impact: Impact, served?: number): string {
  if (impact.kind === "no-cluster") return "no cluster";
  if (impact.kind === "site") return `the whole site "${impact.site}"`;
  const { voters, components, nodes, nodesState } = impact;
  const parts = [
    ...describeQuorum(voters, served),
    ...components.map(({ role, down, total }) => `${down} of ${total} ${ROLE_WORDS[role]} down`),
  ];
  if (nodes > 0)
    parts.push(`${nodes === 1 ? "1 node" : `${nodes} nodes`} ${nodesState ?? "without new pods"}`);
  return parts.length > 0 ? parts.join("; ") : "no member without service";
}

type Voters = ClusterImpact["voters"];

function describeQuorum(voters: Voters, served = Infinity): readonly string[] {
  const { total, down, cutOff, downBefore } = voters;
  const quorum = quorumSize(total);
  const others = total - served - down - cutOff;
  const isAlone = others <= downBefore && (cutOff === 0 || served >= quorum);
  if (isAlone || down + cutOff === 0) return describeOwnVotes(voters);
  const parts = [
    down > 0 && `${down} of ${total} voting members down`,
    cutOff > 0 && `${cutOff} of ${total} voting members cut off from the leader`,
    others > 0 && `${others} more already out of service`,
    `${served} left`,
    `quorum (${quorum}) ${served >= quorum ? "kept" : "LOST"}`,
  ];
  return [parts.filter((part) => part !== false).join(", ")];
}

function describeOwnVotes({ total, down, cutOff, downBefore }: Voters): readonly string[] {
  const besides = downBefore === 0 ? "" : ` and ${downBefore} down already`;
  const left = total - down - downBefore;
  const quorum = quorumSize(total);
  const parts: string[] = [];
  if (down > 0)
    parts.push(
      `${down} of ${total} voting members down${besides}, ${left} left, quorum (${quorum}) ${left >= quorum ? "kept" : "LOST"}`,
    );
  if (cutOff > 0)
    parts.push(
      `${cutOff} of ${total} voting members cut off from the leader, quorum (${quorum}) kept`,
    );
  return parts;
}

const ROLE_WORDS: Readonly<Record<KubeRole, string>> = {
  apiserver: "API servers",
  "controller-manager": "controller managers",
  scheduler: "schedulers",
  kubelet: "kubelets",
};
