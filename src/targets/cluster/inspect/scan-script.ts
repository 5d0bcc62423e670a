// What is run on a node several times a second to see what is there. POSIX sh without external programs, unless there are packet filter rules of
// ours: a fork costs more than all the rest.

import type { Layout } from "../../../nodes/layouts/layout.ts";
import { CUTS_MARKER, DELAYS, NFT_TABLE, PKI_ASIDES } from "../../../nodes/layouts/own-paths.ts";
import { readScript } from "../../../system/read-script.ts";

/**
 * Wants `fd_data`, etcd's data folder, and `fd_service`, its keeper's `shellName`. Prints a line for each thing found: `b BOOT-ID START` of process 1,
 * `p`, `m` and `h` as `Layout.shell.processes` says,
 * `d FOLDER` data set aside, `k TAG` pki copied aside, `r RULE` a rule of ours, `x WHY` for what could not be read,
 * `l FROM DELAY JITTER RATE PROCESS HELD BYTES` a slow link with the state of its process.
 */
export function scanScript(layout: Layout): string {
  return readScript(import.meta.url, "scan.sh", { LIST_PROCESSES: layout.shell.processes, PKI_ASIDES, DELAYS, CUTS_MARKER, NFT_TABLE });
}
