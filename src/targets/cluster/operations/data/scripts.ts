// POSIX shell functions that move etcd's data, also used by undo timers. They move `member` inside
// the data folder, because the folder may be a mount and can't be renamed. Every change ends in one
// rename, so an interruption leaves the old or the new state, and a retry finishes it. Inside the
// folder, .<tag>/member is data set or copied aside; .<tag>/part and .<tag>/discarded are
// unfinished work. etcd ignores such names.

import { DATA_RECEIPT } from "../../../../core/target/restarts.ts";
import type { Layout } from "../../../../nodes/layouts/layout.ts";
import { OWN, PKI_ASIDES } from "../../../../nodes/layouts/own-paths.ts";
import { readScript } from "../../../../system/read-script.ts";

/** Staging folder for a restore, inside the data folder. */
export const RESTORE_PART = ".firedrill-restore";
/** Root-only folder for a running restore: the snapshot, and a tool if the machine has none. */
export const RESTORE_FILES: string = `${OWN}/restore`;

/** Script prefix that sets the layout's live data folder. */
export function liveFolderPrefix({ etcd }: Layout): string {
  return `fd_moves=${etcd.liveFolder}\n`;
}

/** Shifts the data folder off a script's arguments. */
export const DATA_FOLDER = "fd_data=$1; shift\n";

/**
 * Function definitions for a script that has set `fd_data`, and `fd_moves` if the layout's folder
 * isn't `member`. Each prints its outcome as the first word and returns non-zero on failure.
 * `mv -T` never moves into an existing folder.
 */
export const DATA_FUNCTIONS: string = readScript(import.meta.url, "data-functions.sh", {
  RESTORE_PART,
  RESTORE_FILES,
  DATA_RECEIPT,
  PKI_ASIDES,
});

/**
 * $1 file, $2 marker. Prints the offset of every occurrence, one per line. Avoids -z, with which
 * grep skips all-zero blocks and reports wrong offsets.
 */
export const FIND_MARKER: string = readScript(import.meta.url, "find-marker.sh");

/**
 * $1 file, $2 marker, $3 a byte as three octal digits, $4… marker offsets. Overwrites the marker's
 * last byte at each offset and syncs the file. Writes nothing unless the marker is at every offset.
 */
export const CHANGE_MARKERS: string = readScript(import.meta.url, "change-markers.sh");

/** $1 data folder, $2 KiB needed. Creates the restore's folders if there is space and no data. */
export const PREPARE_RESTORE: string =
  DATA_FOLDER +
  DATA_FUNCTIONS +
  readScript(import.meta.url, "prepare-restore.sh", { RESTORE_PART, RESTORE_FILES, OWN });

/**
 * $1 data folder. Moves the restored data into place, with the folder's owner and SELinux label.
 */
export const FINISH_RESTORE: string =
  DATA_FOLDER + DATA_FUNCTIONS + readScript(import.meta.url, "finish-restore.sh", { RESTORE_PART });

/** $1 data folder. Removes a restore's working files, whether or not it finished. */
export const CLEAN_RESTORE = `rm -rf "$1/${RESTORE_PART}" ${RESTORE_FILES}`;
