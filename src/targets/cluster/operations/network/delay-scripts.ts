// The shell around the process that holds packets: the operations run it, and dead-men on the node carry the clearing part along.

import { DELAYS } from "../../../../nodes/layouts/own-paths.ts";
import { readScript } from "../../../../system/read-script.ts";
import { HOLDER_PERL } from "./delay-holder.ts";
import { HEAL_FUNCTIONS } from "./rules-scripts.ts";

/**
 * To be put behind HEAL_FUNCTIONS. `clear_delay FROM` takes out the rules of a delay and ends its process; `clear_link FROM` takes out those of a cut of
 * the same link as well. Nothing to clear is fine. The rules go first: what the process lets go as it ends then finds no queue any more.
 */
export const DELAY_FUNCTIONS: string = readScript(import.meta.url, "delay-functions.sh", { DELAYS });

/** Arguments: name, delay ms, jitter ms, bytes a second, seconds to live. Prints the queue's number. One that runs with these very numbers stays. */
export const START_DELAY: string = `${HEAL_FUNCTIONS}${DELAY_FUNCTIONS}${readScript(import.meta.url, "start-delay.sh", { DELAYS, HOLDER_PERL })}`;

/** Arguments: the names of the members whose links into this node are cleared. */
export const CLEAR_DELAYS: string = `${HEAL_FUNCTIONS}${DELAY_FUNCTIONS}${readScript(import.meta.url, "clear-delays.sh")}`;
