// The network between etcd members and between nodes.
import { z } from "zod";
import { type Message, say } from "../../text/say.ts";
import type { ClusterView } from "../target/view.ts";
import { member, node, operation, tag } from "./define.ts";
import { isMachineUp } from "./end-checks.ts";

const linkState = z.strictObject({
  from: member,
  to: member,
  cut: z.boolean(),
  delayMs: z.number().min(0),
  jitterMs: z.number().min(0),
  rateBytes: z.number().min(0),
});
export type LinkState = z.output<typeof linkState>;

export const networkOperations = [
  operation("links.set", {
    role: "fault",
    anyTime: true,
    data: { links: z.array(linkState) },
    permissions: null,
    part: "etcd-network",
    slows: ({ links }) => links.some(({ delayMs, rateBytes }) => delayMs > 0 || rateBytes > 0),
    fault: ({ links }) => {
      const cuts = links.filter(({ cut }) => cut).map(({ from, to }) => [from, to] as const);
      return cuts.length === 0 ? null : { harm: "cutOff", names: [], etcd: true, cuts };
    },
    undone: {
      place: "etcd",
      problems: ({ links }, { view }) =>
        links
          .filter((link) => !isLinkSet(view, link))
          .map(({ from, to }) => say`link ${from}→${to} has not been restored`),
    },
    ended: {
      inView: ({ links }, before, now) => {
        // A link's rules can't be read while a machine is unreachable.
        if (now.machines?.some(({ name }) => !isMachineUp(now, name)) === true) return null;
        const healed = links.find(
          (link) =>
            isLinkSet(before, link) &&
            !isLinkSet(now, link) &&
            isLinkSet(now, { ...link, cut: false, delayMs: 0, rateBytes: 0 }),
        );
        return healed === undefined
          ? null
          : say`something else restored link ${healed.from}→${healed.to}`;
      },
    },
  }),
  /**
   * On each `node`, drops traffic to and from `peers`. With `ports`, drops only TCP on those ports;
   * `opened` narrows that to outgoing or incoming connections. The rules are tagged so that they
   * can be found.
   */
  operation("network.cut", {
    role: "fault",
    data: {
      tag,
      opened: z.enum(["outgoing", "incoming"]).optional(),
      /** Also closes the ports that load balancers use. They are looked up when it runs. */
      closesEntrances: z.literal(true).optional(),
      cuts: z
        .array(
          z.strictObject({
            node,
            peers: z.array(node).min(1),
            ports: z.array(z.number().int().min(1).max(65_535)),
          }),
        )
        .min(1),
    },
    permissions: null,
    part: "node-network",
    disrupts: ({ cuts }) => {
      const nodes = cuts.flatMap((cut) => (cut.ports.length === 0 ? [cut.node] : []));
      return nodes.length === 0 ? null : { type: "node", nodes };
    },
    fault: ({ cuts, opened }) => ({
      harm: "cutOff",
      names: cuts.map((cut) => cut.node),
      cuts: cuts.flatMap((cut) =>
        cut.peers.flatMap((peer) => [
          ...(opened === "incoming" ? [] : [[cut.node, peer] as const]),
          ...(opened === "outgoing" ? [] : [[peer, cut.node] as const]),
        ]),
      ),
    }),
    ended: {
      inView: (op, before, now) => detectRemovedRules(op.cuts, op.tag, before, now),
    },
  }),
  operation("network.heal", {
    role: "undo",
    anyTime: true,
    anyOrder: true,
    data: { tag, nodes: z.array(node).min(1) },
    permissions: null,
    undone: {
      place: "machine",
      problems: (op, { view }) =>
        op.nodes
          .filter((name) => hasRules(view, name, op.tag))
          .map((name) => say`firewall rules tagged ${op.tag} are still on ${name}`),
    },
  }),
] as const;

function isLinkSet(view: ClusterView, wanted: LinkState): boolean {
  const link = view.links.find(({ from, to }) => from === wanted.from && to === wanted.to);
  return (
    link?.cut === wanted.cut &&
    link.delayMs === wanted.delayMs &&
    link.rateBytes === wanted.rateBytes
  );
}

/** Names a node that lost the tagged rules between two views. */
export function detectRemovedRules(
  cuts: readonly { readonly node: string }[],
  tagged: string,
  before: ClusterView,
  now: ClusterView,
): Message | null {
  const healed = cuts.find(
    (cut) =>
      hasRules(before, cut.node, tagged) &&
      isMachineUp(now, cut.node) &&
      !hasRules(now, cut.node, tagged),
  );
  return healed === undefined
    ? null
    : say`something other than this drill removed the packet filter rules on ${healed.node}`;
}

function hasRules(view: ClusterView, machine: string, tagged: string): boolean {
  return (
    view.machines?.find(({ name }) => name === machine)?.cuts.some((cut) => cut.tag === tagged) ===
    true
  );
}
