// The isolation that kept the programs that read a snapshot or backup from live data.
import { z } from "zod";
import { messageText, type Text } from "../../text/say.ts";
import { messageShape } from "./message-shape.ts";

export const isolationShape = z.object({
  /**
   * sandbox: confined by the kernel. user: ran as a user that owns nothing else. inspected: no
   * outside path was reachable. cluster: a fenced copy.
   */
  by: z.enum(["sandbox", "user", "inspected", "cluster"]),
  note: z.string(),
  message: messageShape,
});

export type Isolation = z.output<typeof isolationShape>;

export function isolation(by: Isolation["by"], note: Text): Isolation {
  return { by, note: messageText(note), message: typeof note === "string" ? null : note };
}
