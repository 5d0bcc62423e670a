// The network between etcd members and between nodes.
import { z } from "zod";
import { member, node, operation, tag } from "./define.ts";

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
  operation("links.set", { role: "fault", data: { links: z.array(linkState) }, permissions: null, part: "etcd-network" }),
  /**
   * On each `node`, drops what comes from and goes to `peers`; only TCP to and from these ports when there are any, and then only connections that the node
   * opened (outgoing) or that were opened to it (incoming) when `opened` says so. Tagged, so that it is found.
   */
  operation("network.cut", {
    role: "fault",
    data: {
      tag,
      opened: z.enum(["outgoing", "incoming"]).optional(),
      cuts: z.array(z.strictObject({ node, peers: z.array(node).min(1), ports: z.array(z.number().int().min(1).max(65_535)) })).min(1),
    },
    permissions: null,
    part: "node-network",
  }),
  operation("network.heal", { role: "undo", data: { tag, nodes: z.array(node).min(1) }, permissions: null }),
] as const;
