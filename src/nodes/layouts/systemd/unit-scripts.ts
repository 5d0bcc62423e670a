// Shell functions that hold, release and edit an etcd systemd service, shared by operations and
// undo timers. All state is in drop-in files, so it survives a reboot like a held manifest: an etcd
// that booted with its data set aside would start a new cluster.

import { readScript } from "../../../system/read-script.ts";
import { FLAG_FUNCTIONS } from "../flags.ts";
import { UNITS } from "../timer-units.ts";

export const HELD_FILE = "firedrill-held.conf";
export const EDITED_FILE = "firedrill-edited.conf";
/** Variables of an edited start; read after the unit's own files, so that they win. */
export const EDITED_ENVIRONMENT = "firedrill-edited.env";

export function dropInDir(unit: string): string {
  return `${UNITS}/${unit}.d`;
}

/**
 * `hold_unit UNIT` blocks every start until release: after a SIGKILL, at boot or by hand.
 * `release_unit UNIT` starts it unchanged, with the units that stopped with it. It doesn't wait,
 * because etcd is ready only with its peers. `edit_unit UNIT` starts it with its drop-ins.
 */
export const SERVICE_FUNCTIONS: string = readScript(import.meta.url, "service-functions.sh", {
  UNITS,
  HELD_FILE,
  EDITED_FILE,
  EDITED_ENVIRONMENT,
});

/**
 * `start_unit_with UNIT SETTING=VALUE…` is the undo timer's equivalent of edited.ts. etcd refuses a
 * setting that is both flag and variable.
 */
export const START_UNIT_WITH: string =
  FLAG_FUNCTIONS +
  readScript(import.meta.url, "start-unit-with.sh", {
    UNITS,
    EDITED_ENVIRONMENT,
    EDITED_FILE,
  });

/** Prints the flag `--config-file=PATH` if the etcd of the unit $1 would start with one. */
export const PRINT_CONFIG_FILE: string = `${FLAG_FUNCTIONS}fd_etcd_unit_flags "$1" | sed -n '/^--config-file=/p'`;
