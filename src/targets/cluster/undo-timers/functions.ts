// The shell that a dead-man on a node is made of: the same functions that the operations run, and a few that wait and write down.

import type { Layout } from "../../../nodes/layouts/layout.ts";
import { SIGNAL_SCRIPT } from "../../../nodes/layouts/processes.ts";
import { readScript } from "../../../system/read-script.ts";
import { scanScript } from "../inspect/scan-script.ts";
import { API_FUNCTIONS, kubectlFunction } from "./api-functions.ts";
import { ETCD_FUNCTIONS } from "./etcd-functions.ts";
import { REWIND_FUNCTIONS } from "./rewind-functions.ts";

/** A timer has no login's environment. Flatcar keeps kubectl in /opt/bin. */
export const SET_PATH = "export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin";

/** Where systemd looks for units that survive a reboot. */
export const UNITS = "/etc/systemd/system";

/**
 * `set_unit UNIT`, `drop_unit UNIT`: enabled and started, or gone. systemd reads all of its units once each time (up to a second on a busy node): before a
 * timer whose name was there before is started, and after its files have gone, or a dead entry stays in its lists. `--no-reload` saves the second time.
 */
export const UNIT_FUNCTIONS: string = readScript(import.meta.url, "unit-functions.sh", { UNITS });

/**
 * Wants `fd_data` and `fd_service`, as a scan does. A dead-man's folder holds `armed` until it fires, `firing` (with the pid) meanwhile, and `fired` or `failed` afterwards; `log` is what it did, and
 * `firedAt` when. Each of these names is taken by one rename, so that firing and disarming cannot both win. `families` is the shell that the
 * families of operations bring.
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
