import type { Proof } from "../../core/drill.ts";
import { recorded } from "../../core/records/recorded.ts";
import type { Message } from "../../text/say.ts";

/** It is not shown that the fault is in. */
export function unproved(because: Message): Proof {
  return { proved: false, ...recorded("because", because) };
}
