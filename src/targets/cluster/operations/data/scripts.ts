// What is done to etcd's data on a machine, as POSIX shell functions: also a machine's own dead-man uses them. What moves is `member`, inside the data
// folder, which may be a file system of its own: a mount cannot be renamed. Every change takes its final name by one rename, so that whatever is
// interrupted leaves the old state or the new one, and doing the same again finishes it.
// Inside the folder: .<tag>/member was set or copied aside; .<tag>/part and .<tag>/discarded are unfinished work. etcd leaves such names alone.

import type { Layout } from "../../../../nodes/layouts/layout.ts";
import { OWN } from "../../../../nodes/layouts/own-paths.ts";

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
export const DATA_FUNCTIONS: string = `
fd_live=$fd_data/\${fd_moves:-member}
fd_sync() { sync -f "$1" 2>/dev/null || sync; }
fd_free_kib() { df -Pk "$1" | { read -r fd_line; read -r fd_a fd_b fd_c fd_free fd_rest; echo "$fd_free"; }; }
fd_used_kib() { du -sk "$1" | { read -r fd_used fd_rest; echo "$fd_used"; }; }
# What earlier versions of Firedrill set aside: the whole folder, beside itself.
fd_is_old() { [ -e "$fd_data.$1" ] || [ -e "$fd_data.$1.discarded" ]; }

set_data_aside() {
  fd_aside=$fd_data/.$1
  if [ -e "$fd_aside/member" ]; then
    if [ -e "$fd_live" ]; then echo both; else echo already; fi
    return 0
  fi
  if [ ! -e "$fd_live" ]; then
    [ -d "$fd_data" ] || mkdir -m 700 "$fd_data" || return 1
    echo nothing
    return 0
  fi
  [ -d "$fd_aside" ] || mkdir -m 700 "$fd_aside" || return 1
  mv -T "$fd_live" "$fd_aside/member" && fd_sync "$fd_data" || return 1
  echo renamed
}

# $2: KiB that must stay free beside the copy
copy_data_aside() {
  fd_aside=$fd_data/.$1
  if [ -e "$fd_aside/member" ]; then echo already; return 0; fi
  if [ ! -d "$fd_live" ]; then echo absent; return 0; fi
  rm -rf "$fd_aside" || return 1
  fd_size=$(fd_used_kib "$fd_live") && fd_room=$(fd_free_kib "$fd_data") || return 1
  if [ "$fd_room" -lt "$((fd_size + $2))" ]; then echo "space $fd_room $((fd_size + $2))"; return 0; fi
  mkdir -m 700 "$fd_aside" || return 1
  if ! cp -a "$fd_live" "$fd_aside/part"; then rm -rf "$fd_aside"; return 1; fi
  fd_sync "$fd_aside" && mv -T "$fd_aside/part" "$fd_aside/member" && fd_sync "$fd_aside" || return 1
  echo "copied $fd_size"
}

bring_back_data() {
  rm -rf "$fd_data/${RESTORE_PART}" ${RESTORE_FILES} || return 1
  if fd_is_old "$1"; then bring_back_old_data "$1"; return; fi
  fd_aside=$fd_data/.$1
  if [ ! -e "$fd_aside/member" ]; then
    # Without an aside there is nothing newer to prefer: what was about to be discarded is all there is.
    if [ -e "$fd_aside/discarded" ] && [ ! -e "$fd_live" ]; then mv -T "$fd_aside/discarded" "$fd_live" || return 1; fi
    rm -rf "$fd_aside" || return 1
    echo nothing
    return 0
  fi
  # 1. What is there goes out of the way. Ended here, the next try finds the aside and goes on with 2.
  if [ -e "$fd_live" ]; then rm -rf "$fd_aside/discarded" && mv -T "$fd_live" "$fd_aside/discarded" || return 1; fi
  # 2. The aside takes its place back. Ended here, the next try finds no aside and does 3.
  mv -T "$fd_aside/member" "$fd_live" && fd_sync "$fd_data" || return 1
  # 3. Only now is anything deleted.
  rm -rf "$fd_aside" || return 1
  echo back
}

bring_back_old_data() {
  fd_aside=$fd_data.$1
  rm -rf "$fd_aside.part" || return 1
  if [ ! -e "$fd_aside" ]; then
    if [ ! -e "$fd_data" ]; then mv -T "$fd_aside.discarded" "$fd_data" || return 1
    else rm -rf "$fd_aside.discarded" || return 1; fi
    echo nothing
    return 0
  fi
  if [ -e "$fd_data" ]; then rm -rf "$fd_aside.discarded" && mv -T "$fd_data" "$fd_aside.discarded" || return 1; fi
  mv -T "$fd_aside" "$fd_data" && fd_sync "\${fd_data%/*}" || return 1
  rm -rf "$fd_aside.discarded" || return 1
  echo back
}

discard_data_aside() {
  if [ -e "$fd_data/.$1" ] || [ -e "$fd_data.$1" ]; then fd_did=removed; else fd_did=nothing; fi
  rm -rf "$fd_data/.$1" "$fd_data.$1" "$fd_data.$1.part" "$fd_data.$1.discarded" && fd_sync "$fd_data" || return 1
  echo "$fd_did"
}
`;

/**
 * $1 file, $2 marker. Prints the offset of every occurrence, one a line. Not split at zero bytes (-z): grep then counts no zeros that fill whole
 * blocks, and its offsets are wrong.
 */
export const FIND_MARKER = `
[ -f "$1" ] || { echo absent; exit 0; }
{ LC_ALL=C grep -aboF -e "$2" "$1"; [ $? -le 1 ] || echo broken; } | while read -r line; do echo "\${line%%:*}"; done
`;

/**
 * $1 file, $2 marker, $3 a byte as three octal digits, $4… offsets of the marker. Writes that byte over the last one of the marker at each of them,
 * in place, and syncs the file; nothing is written when the marker is not at every one of them.
 */
export const CHANGE_MARKERS = `
set -e
file=$1 marker=$2 byte=$3
shift 3
for at in "$@"; do
  [ "$(dd if="$file" bs=1 skip="$at" count=\${#marker} status=none)" = "$marker" ] || { echo "the marker is not at $at" >&2; exit 1; }
done
for at in "$@"; do
  printf "\\\\$byte" | dd of="$file" bs=1 seek="$((at + \${#marker} - 1))" count=1 conv=notrunc status=none
done
sync "$file" 2>/dev/null || sync
`;

/** $1 data folder, $2 KiB needed. Makes the folders that a restore works in, when there is room and no data. */
export const PREPARE_RESTORE: string = `${DATA_FOLDER}${DATA_FUNCTIONS}
if [ -e "$fd_live" ]; then echo holds; exit 0; fi
[ -d "$fd_data" ] || mkdir -m 700 "$fd_data" || exit 1
rm -rf "$fd_data/${RESTORE_PART}" ${RESTORE_FILES}
room=$(fd_free_kib "$fd_data") || exit 1
if [ "$room" -lt "$1" ]; then echo "space $room $1"; exit 0; fi
mkdir -p ${OWN} && mkdir -m 700 ${RESTORE_FILES} "$fd_data/${RESTORE_PART}" && echo ready
`;

/** $1 data folder. The restored data takes its place, with the owner and the SELinux label of the folder. */
export const FINISH_RESTORE: string = `${DATA_FOLDER}${DATA_FUNCTIONS}
set -e
part=$fd_data/${RESTORE_PART}
[ -d "$part/member" ] || { echo "the restore made no member folder" >&2; exit 1; }
chown -R "$(stat -c %u:%g "$fd_data")" "$part/member"
[ ! -e /sys/fs/selinux/enforce ] || chcon -R --reference="$fd_data" "$part/member"
fd_sync "$part"
mv -T "$part/member" "$fd_data/member"
fd_sync "$fd_data"
`;

/** $1 data folder. Takes away what a restore worked with, done or not. */
export const CLEAN_RESTORE = `rm -rf "$1/${RESTORE_PART}" ${RESTORE_FILES}`;
