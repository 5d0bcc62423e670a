// The parameters of the drill `dependency-outage`.
import { z } from "zod";
import { duration } from "../../core/fields.ts";
import { outageFields } from "../../core/operations/dependencies.ts";
import { isNetwork } from "../../util/net/ip.ts";
import { NODE_CHOICES } from "../shared/nodes.ts";

/**
 * The last label must start with a letter, so that a mistyped IP address is not taken for a
 * hostname.
 */
const HOST_NAME = /^([a-z0-9][\w-]*\.)*[a-z][\w-]*\.?$/;
const MAX_DELAY_MS = 10_000;

export function splitAddresses(address: string): readonly string[] {
  return [...new Set(address.toLowerCase().split(/[\s,]+/))].filter((name) => name !== "");
}

export const outageParams = z
  .strictObject({
    address: z
      .string()
      .refine(
        (text) => splitAddresses(text).every((name) => isNetwork(name) || HOST_NAME.test(name)),
        {
          error:
            "write host names, IP addresses or networks such as 10.8.0.0/16, without a scheme or a port",
        },
      )
      .meta({ examples: ["db.example.org"] })
      .describe(
        "The dependency: host names, IP addresses, networks or Services (NAME.NAMESPACE.svc), separated by commas. 0.0.0.0/0 with ports means those ports on any host. The drill is refused while this is empty.",
      ),
    ports: outageFields.ports
      .default([])
      .describe(
        "Only these ports of the dependency. Firedrill connects to the first one to prove the outage.",
      ),
    protocol: outageFields.protocol
      .default("any")
      .describe("Only this protocol. With ports, any means TCP and UDP."),
    how: outageFields.how
      .default("silent")
      .describe(
        "silent: packets are dropped, and clients wait; refused: connections are reset at once; slow: packets are delayed.",
      ),
    direction: outageFields.direction
      .default("both")
      .describe(
        "Which packets to drop or delay: those to the dependency, those from it, or both. With from, requests on open connections arrive but replies don't.",
      ),
    delay: duration()
      .prefault("500ms")
      .describe("With how: slow, the delay in each direction; 10s at most."),
    namespace: z
      .string()
      .min(1)
      .optional()
      .describe("Cut off pods of this namespace, instead of whole nodes."),
    selector: z
      .string()
      .optional()
      .describe("With namespace: only pods that match this label selector."),
    node: z
      .string()
      .min(1)
      .optional()
      .describe(
        `Which nodes: workers (all of them), ${NODE_CHOICES}. Defaults to one; with namespace, to every node that has such pods.`,
      ),
    nodeSelector: z
      .string()
      .min(1)
      .optional()
      .describe("Instead of node: all nodes that match this label selector."),
  })
  .refine(({ how, direction }) => how !== "refused" || direction !== "from", {
    path: ["direction"],
    error: "replies can't be refused: use how: silent, or leave direction out",
  })
  .refine(({ delay }) => !(delay < 1 || delay > MAX_DELAY_MS), {
    path: ["delay"],
    error: "choose a delay from 1ms to 10s",
  })
  .refine(({ namespace, selector }) => selector === undefined || namespace !== undefined, {
    path: ["selector"],
    error: "selector picks pods: add their namespace, or use nodeSelector",
  })
  .refine(({ node, nodeSelector }) => node === undefined || nodeSelector === undefined, {
    path: ["nodeSelector"],
    error: "give either node or nodeSelector",
  });

export type Params = z.output<typeof outageParams>;
