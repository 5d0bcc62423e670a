import type { Message, Text } from "../../text/say.ts";

/** Something that a cluster has only, or mostly, on the nodes that a step takes away. */
export type AtRisk = {
  readonly what: Message;
  readonly name: string;
  /** How much of it is on these nodes. */
  readonly there: Message;
  /** What becomes of it. */
  readonly fate: Text;
};
