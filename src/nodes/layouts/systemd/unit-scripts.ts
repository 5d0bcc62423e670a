// The shell that holds back, lets go and changes an etcd that is a systemd service: the operations run it, and dead-men on the machine carry it along.
// Everything is a file beside the unit, so that it outlives a reboot as a held manifest does: an etcd that booted beside data that is set aside would
// begin a cluster of its own.

import { readScript } from "../../../system/read-script.ts";

/** Where an administrator's additions to units are; a unit file in here goes before one that is masked in /run. */
const UNITS = "/etc/systemd/system";
export const HELD_FILE = "firedrill-held.conf";
export const EDITED_FILE = "firedrill-edited.conf";
/** Variables of an edited start; read after the unit's own files, so that they win. */
export const EDITED_ENVIRONMENT = "firedrill-edited.env";

/** The folder of a unit's additions. */
export function additionsOf(unit: string): string {
  return `${UNITS}/${unit}.d`;
}

/**
 * `hold_unit UNIT`: until it is released, nothing starts it: neither systemd after a SIGKILL, nor a boot, nor a person.
 * `release_unit UNIT`: starts it as it was, and what systemd stopped with it. Done when systemd has begun, since an etcd is ready only with its peers.
 * `edit_unit UNIT`: starts it with the additions that lie beside it.
 */
export const SERVICE_FUNCTIONS: string = readScript(import.meta.url, "service-functions.sh", {
  UNITS,
  HELD_FILE,
  EDITED_FILE,
  EDITED_ENVIRONMENT,
});

/** `start_unit_with UNIT SETTING=VALUE…` does for a dead-man what edited.ts does for the runner. etcd refuses a setting that is both flag and variable. */
export const START_UNIT_WITH: string = readScript(import.meta.url, "start-unit-with.sh", { UNITS, EDITED_ENVIRONMENT, EDITED_FILE });
