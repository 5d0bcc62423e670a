// The shell that moves static pod manifests, written out here once: the operations run it, and dead-men on the node carry it along.
// Everything is a rename within one file system, so bytes, mode and owner stay; a script that is killed in between leaves a state from which
// the same script, or the other one, goes on.

import { SIGNAL_SCRIPT } from "../processes.ts";
import { BESIDE_MANIFESTS, HELD, MANIFESTS, ORIGINAL, RUNTIME_TASKS } from "./paths.ts";

/**
 * `hold_manifest NAME`: takes a manifest away and keeps it. An edited one goes, and the original is what is kept.
 * `release_manifest NAME`: puts the original in its place. `manifest_lost`: neither knows of one of that name.
 */
export const MANIFEST_FUNCTIONS: string = `
manifest_lost() {
  echo "there is no $1 in ${MANIFESTS}, nor is one kept"
  return 3
}
hold_manifest() {
  (umask 077 && mkdir -p ${HELD}) || return 1
  if [ -e "${ORIGINAL}/$1" ]; then
    rm -f "${MANIFESTS}/$1" && mv -f "${ORIGINAL}/$1" "${HELD}/$1" && echo "the original is held" || return 1
  elif [ -e "${MANIFESTS}/$1" ]; then
    mv -f "${MANIFESTS}/$1" "${HELD}/$1" && echo "moved away" || return 1
  elif [ -e "${HELD}/$1" ]; then
    echo "already held"
  else
    manifest_lost "$1"
  fi
}
release_manifest() {
  if [ -e "${ORIGINAL}/$1" ]; then
    mv -f "${ORIGINAL}/$1" "${MANIFESTS}/$1" && rm -f "${HELD}/$1" && echo "the original is back" || return 1
  elif [ -e "${MANIFESTS}/$1" ]; then
    rm -f "${HELD}/$1"
    echo "in place"
  elif [ -e "${HELD}/$1" ]; then
    mv -f "${HELD}/$1" "${MANIFESTS}/$1" && echo "moved back" || return 1
  else
    manifest_lost "$1" || return 3
  fi
  rmdir ${HELD} ${ORIGINAL} 2>/dev/null
  rmdir ${BESIDE_MANIFESTS} 2>/dev/null
  return 0
}`;

/**
 * Goes before a command: process $2, started at $3, is frozen during it and killed after it. Otherwise the kubelet's SIGTERM can come first, the process
 * hands over its lease, and the drill measures a clean stop. It is one script, so that a runner that dies leaves nothing frozen.
 */
export const THEN_KILL: string = `
send_signal() (${SIGNAL_SCRIPT})
then_kill() {
  victim=$1 born=$2
  shift 2
  send_signal "$victim" "$born" STOP >/dev/null
  if "$@"; then ended=0 last=KILL; else ended=$? last=CONT; fi
  send_signal "$victim" "$born" "$last" >/dev/null
  return "$ended"
}
then_kill "$2" "$3" `;

/**
 * `edit_manifest NAME FILE`: the file takes the manifest's place, the original is kept. Until it stands there, no manifest does: the kubelet must
 * not run the original meanwhile.
 */
export const EDIT_FUNCTION: string = `
edit_manifest() {
  (umask 077 && mkdir -p ${ORIGINAL}) || return 1
  if [ ! -e "${ORIGINAL}/$1" ]; then
    if [ -e "${HELD}/$1" ]; then mv "${HELD}/$1" "${ORIGINAL}/$1" || return 1
    else mv "${MANIFESTS}/$1" "${ORIGINAL}/$1" || return 1
    fi
  fi
  rm -f "${HELD}/$1"
  mv -f "$2" "${MANIFESTS}/$1"
}`;

/** `start_pod_with NAME SETTING=VALUE…` does for a dead-man what static-pod-args.ts does for the runner. The flags go last, where they win. */
export const START_POD_WITH: string = `${EDIT_FUNCTION}
start_pod_with() {
  fd_name=$1
  shift
  awk -v settings="$*" '
    inside && item == "" { item = substr($0, 1, index($0, "- ") + 1) }
    inside && index($0, item) != 1 {
      added = split(settings, each, " ")
      for (i = 1; i <= added; i++) print item "--" each[i]
      inside = 0
    }
    !added && /^ *(- )?command: *$/ { inside = 1 }
    { print }
    END { exit !added }' "${HELD}/$fd_name" > "${HELD}/$fd_name.edited" || { rm -f "${HELD}/$fd_name.edited"; return 1; }
  edit_manifest "$fd_name" "${HELD}/$fd_name.edited"
}`;

/**
 * `runtime_busy`: the container runtime began or ended something less than two seconds ago. A kubelet that is ended while it has a sandbox made loses that
 * pod for a minute or two: containerd keeps the sandbox's name until its own 60 s are over, and refuses it to the next kubelet. With a runtime other than
 * containerd nobody can tell, and it is taken for idle.
 */
export const RUNTIME_FUNCTION: string = `
runtime_busy() {
  [ -d "${RUNTIME_TASKS}" ] || return 1
  [ $(($(date +%s) - $(stat -c %Y "${RUNTIME_TASKS}"))) -lt 2 ]
}`;
