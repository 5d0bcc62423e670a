// Shell functions for systemd timers that survive a reboot.

import { readScript } from "../../system/read-script.ts";

/** The administrator's unit folder; a unit file here takes precedence over a mask in /run. */
export const UNITS = "/etc/systemd/system";

/**
 * `set_unit UNIT` enables and starts a unit; `drop_unit UNIT` removes it. Each reloads systemd once
 * (up to a second on a busy node): before starting a timer whose name was used before, and after
 * deleting its files, or a dead entry stays listed. `--no-reload` avoids a second reload.
 */
export const UNIT_FUNCTIONS: string = readScript(import.meta.url, "unit-functions.sh", { UNITS });
