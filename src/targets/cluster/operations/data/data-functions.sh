# Sets etcd's data aside and brings it back. Each function is safe to repeat after an interruption.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $fd_data.

fd_live=$fd_data/${fd_moves:-member}
fd_sync() { sync -f "$1" 2>/dev/null || sync; }
# shellcheck disable=SC2034 # Unused names only skip fields.
fd_free_kib() { df -Pk "$1" | { read -r fd_line; read -r fd_a fd_b fd_c fd_free fd_rest; echo "$fd_free"; }; }
# shellcheck disable=SC2034 # Unused names only skip fields.
fd_used_kib() { du -sk "$1" | { read -r fd_used fd_rest; echo "$fd_used"; }; }
# A run that recover undoes may have set the whole data folder aside, next to the original.
fd_is_old() { [ -e "$fd_data.$1" ] || [ -e "$fd_data.$1.discarded" ]; }

# k3s creates its folder before it joins, and founds a cluster unless that folder holds a log.
find_data() {
  set -- "$fd_data"/.fd-*
  if [ -e "$fd_data/member" ] || [ -e "$fd_live/member/wal" ] || [ ! -e "$1" ]; then echo fine; else echo aside; fi
}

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

# TAG DATA FOLDER…: leaves a receipt in DATA, with the time of etcd's last commit below the folders.
# Only the log counts: a late member that starts without a quorum touches other files, and serves nothing.
# Without a receipt a later undo only restarts more, so a failure here doesn't stop this one.
fd_leave_receipt() {
  fd_receipt=$2/__DATA_RECEIPT__$1
  shift 2
  fd_last=$(find "$@" -type f -name '*.wal' -exec ls -t {} + 2>/dev/null | head -n 1)
  [ -z "$fd_last" ] || touch -r "$fd_last" "$fd_receipt" 2>/dev/null || true
}

bring_back_data() {
  rm -rf "$fd_data/__RESTORE_PART__" __RESTORE_FILES__ || return 1
  if fd_is_old "$1"; then bring_back_old_data "$1"; return; fi
  fd_aside=$fd_data/.$1
  if [ ! -e "$fd_aside/member" ]; then
    # Nothing is set aside, so the data that was about to be discarded is the only copy.
    if [ -e "$fd_aside/discarded" ] && [ ! -e "$fd_live" ]; then mv -T "$fd_aside/discarded" "$fd_live" || return 1; fi
    rm -rf "$fd_aside" || return 1
    [ -e "$fd_live/__DATA_RECEIPT__$1" ] || fd_leave_receipt "$1" "$fd_live" "$fd_live"
    echo nothing
    return 0
  fi
  fd_leave_receipt "$1" "$fd_aside/member" "$fd_aside" "$fd_live"
  # 1. Move the current data away. If interrupted here, the next attempt continues with 2.
  if [ -e "$fd_live" ]; then rm -rf "$fd_aside/discarded" && mv -T "$fd_live" "$fd_aside/discarded" || return 1; fi
  # 2. Move the saved data back. If interrupted here, the next attempt continues with 3.
  mv -T "$fd_aside/member" "$fd_live" && fd_sync "$fd_data" || return 1
  # 3. Delete only after the saved data is in place.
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
  mv -T "$fd_aside" "$fd_data" && fd_sync "${fd_data%/*}" || return 1
  rm -rf "$fd_aside.discarded" || return 1
  echo back
}

# FROM TO: renames the data and the keys that are aside under one tag.
retag_aside() {
  if [ -e "__PKI_ASIDES__/$1" ]; then mv -T "__PKI_ASIDES__/$1" "__PKI_ASIDES__/$2" && fd_sync "__PKI_ASIDES__" || return 1; fi
  if [ ! -e "$fd_data/.$1" ]; then echo nothing; return 0; fi
  mv -T "$fd_data/.$1" "$fd_data/.$2" && fd_sync "$fd_data" || return 1
  echo renamed
}

# KEPT TAG [RESTORED]: with a third tag, the data in use is first set aside under that one.
release_data() {
  if [ -e "$fd_data/.$1" ] && [ -n "$3" ]; then set_data_aside "$3" >/dev/null || return 1; fi
  retag_aside "$1" "$2"
}

discard_data_aside() {
  if [ -e "$fd_data/.$1" ] || [ -e "$fd_data.$1" ]; then fd_did=removed; else fd_did=nothing; fi
  rm -rf "$fd_data/.$1" "$fd_data.$1" "$fd_data.$1.part" "$fd_data.$1.discarded" && fd_sync "$fd_data" || return 1
  echo "$fd_did"
}
