// Shell library of a node's undo timer: the operations' own functions, plus a few for waiting and
// logging.

import type { Layout } from "../../../nodes/layouts/layout.ts";
import { SIGNAL_SCRIPT } from "../../../nodes/layouts/processes.ts";
import { UNIT_FUNCTIONS } from "../../../nodes/layouts/timer-units.ts";
import { readScript } from "../../../system/read-script.ts";
import { scanScript } from "../inspect/scan-script.ts";
import { API_FUNCTIONS, kubectlFunction } from "./api-functions.ts";
import { ETCD_FUNCTIONS } from "./etcd-functions.ts";
import { REWIND_FUNCTIONS } from "./rewind-functions.ts";

/** A timer has no login environment. Flatcar keeps kubectl in /opt/bin. */
export const SET_PATH =
  "export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin";

/**
 * Requires `fd_data` and `fd_service`, like a scan. A timer's folder holds `armed` until it fires,
 * `firing` (with the pid) meanwhile, and `fired` or `failed` afterwards; `log` and `firedAt` record
 * what it did and when. Each state change is one rename, so firing and disarming can't both win.
 * `families` is the operation families' shell code.
 */
export function undoTimerFunctions(layout: Layout, families: string): string {
  return readScript(import.meta.url, "functions.sh", {
    SET_PATH,
    SCAN: scanScript(layout),
    SIGNAL_SCRIPT,
    UNIT_FUNCTIONS,
    FAMILIES: families,
    KUBECTL_FUNCTION: kubectlFunction(layout),
    API_FUNCTIONS,
    ETCD_FUNCTIONS,
    REWIND_FUNCTIONS,
    LAYOUT_FUNCTIONS: layout.shell.undoTimer,
  });
}
