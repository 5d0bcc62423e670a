// What is done to etcd's data on a machine, as POSIX shell functions: also a machine's own dead-man uses them. What moves is `member`, inside the data
// folder, which may be a file system of its own: a mount cannot be renamed. Every change takes its final name by one rename, so that whatever is
// interrupted leaves the old state or the new one, and doing the same again finishes it.
// Inside the folder: .<tag>/member was set or copied aside; .<tag>/part and .<tag>/discarded are unfinished work. etcd leaves such names alone.

import type { Layout } from "../../../../nodes/layouts/layout.ts";
import { OWN } from "../../../../nodes/layouts/own-paths.ts";
import { readScript } from "../../../../system/read-script.ts";

/** Where a restore works until it is whole, below the data folder. */
export const RESTORE_PART = ".firedrill-restore";
/** What a restore needs on the machine while it runs: the snapshot, and a program where it has none. Nobody but root may look inside. */
export const RESTORE_FILES: string = `${OWN}/restore`;

/** What a script begins with to work on a layout's data. */
export function movesOf({ etcd }: Layout): string {
  return `fd_moves=${etcd.liveFolder}\n`;
}

/** Takes the data folder off the arguments of a script. */
export const DATA_FOLDER = "fd_data=$1; shift\n";

/**
 * Functions only, for a script that has set `fd_data`, and `fd_moves` where the layout moves another folder than `member`.
 * Each prints what came of it as its first word and returns other than 0 when a step failed.
 * `mv -T` never moves into a folder that is there.
 */
export const DATA_FUNCTIONS: string = readScript(import.meta.url, "data-functions.sh", { RESTORE_PART, RESTORE_FILES });

/**
 * $1 file, $2 marker. Prints the offset of every occurrence, one a line. Not split at zero bytes (-z): grep then counts no zeros that fill whole
 * blocks, and its offsets are wrong.
 */
export const FIND_MARKER: string = readScript(import.meta.url, "find-marker.sh");

/**
 * $1 file, $2 marker, $3 a byte as three octal digits, $4… offsets of the marker. Writes that byte over the last one of the marker at each of them,
 * in place, and syncs the file; nothing is written when the marker is not at every one of them.
 */
export const CHANGE_MARKERS: string = readScript(import.meta.url, "change-markers.sh");

/** $1 data folder, $2 KiB needed. Makes the folders that a restore works in, when there is room and no data. */
export const PREPARE_RESTORE: string = `${DATA_FOLDER}${DATA_FUNCTIONS}${readScript(import.meta.url, "prepare-restore.sh", { RESTORE_PART, RESTORE_FILES, OWN })}`;

/** $1 data folder. The restored data takes its place, with the owner and the SELinux label of the folder. */
export const FINISH_RESTORE: string = `${DATA_FOLDER}${DATA_FUNCTIONS}${readScript(import.meta.url, "finish-restore.sh", { RESTORE_PART })}`;

/** $1 data folder. Takes away what a restore worked with, done or not. */
export const CLEAN_RESTORE = `rm -rf "$1/${RESTORE_PART}" ${RESTORE_FILES}`;
