import { CUTS_MARKER, NFT_TABLE } from "../../../../nodes/layouts/own-paths.ts";
import { readScript } from "../../../../system/read-script.ts";

/**
 * POSIX shell functions, to be put in front of a script; a node's own dead-man uses them too.
 * `list_rules COMMENT` prints every rule with exactly this comment, with its counters. `heal_rules COMMENT` takes them out, by their own text (iptables)
 * or their handle (nft), whichever of the two holds them; nothing to take out is fine. When no rule of ours is left, the marker goes.
 * With a command in `fd_enter`, both work in the network that it enters.
 */
export const HEAL_FUNCTIONS: string = readScript(import.meta.url, "heal-functions.sh", { NFT_TABLE, CUTS_MARKER });
