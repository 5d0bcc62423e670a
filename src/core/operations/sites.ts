// Cutting a whole site off. `network.heal` undoes it.
import { z } from "zod";
import { say } from "../../text/say.ts";
import { node, operation, tag } from "./define.ts";
import { detectRemovedRules } from "./network.ts";

export const siteOperations = [
  /**
   * Drops, before any address translation, all traffic with `peers`, and what arrives for
   * `entrances`.
   */
  operation("uplink.cut", {
    role: "fault",
    // The other site may have been promoted, and the cut keeps customers from writing to both.
    neverEarly: true,
    data: {
      tag,
      node,
      site: z.string().min(1),
      peers: z.array(z.string().min(1)),
      entrances: z.array(
        z.strictObject({ address: z.string().min(1), ports: z.array(z.int().min(1).max(65_535)) }),
      ),
    },
    permissions: null,
    part: null,
    batch: () => "",
    fault: ({ site, entrances }) =>
      entrances.length === 0
        ? say`site "${site}" lost contact with the other site`
        : say`site "${site}" was cut off`,
    ended: { inView: (op, before, now) => detectRemovedRules([op], op.tag, before, now) },
  }),
] as const;
