import type { Proof } from "../../core/drill.ts";
import { recordField } from "../../core/records/recorded.ts";
import type { Message } from "../../text/say.ts";

/** A proof stating that the fault's effect was not demonstrated. */
export function unproved(because: Message): Proof {
  return { proved: false, ...recordField("because", because) };
}
