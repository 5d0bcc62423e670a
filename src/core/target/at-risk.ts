import type { Message, Text } from "../../text/say.ts";

/** Something that exists only, or mostly, on the nodes that a step takes down. */
export type AtRisk = {
  readonly what: Message;
  readonly name: string;
  /** The amount that is on these nodes. */
  readonly there: Message;
  /** The consequence of losing those nodes. */
  readonly fate: Text;
};
