// kubeadm's parts of the scripts that look at a node and of its dead-men. `fd_service` is etcd's systemd unit, empty for a static pod.

import { additionsOf, EDITED_FILE, HELD_FILE, SERVICE_FUNCTIONS, START_UNIT_WITH } from "../systemd/unit-scripts.ts";
import { HELD, MANIFESTS, ORIGINAL, STATIC_PODS } from "./paths.ts";
import { PKI_FUNCTIONS } from "./pki-scripts.ts";
import { MANIFEST_FUNCTIONS, RUNTIME_FUNCTION, START_POD_WITH } from "./static-pod-scripts.ts";

/** The kernel keeps this many characters of a process's name. */
const COMM_CHARS = 15;

const ROLES = [...STATIC_PODS.map(({ role, process }) => ({ role, process })), { role: "kubelet", process: "kubelet" }];

/** Counts as the node's own only what lives in the network of its first process: a pod may run an etcd of its own. */
export const LIST_PROCESSES: string = `for dir in /proc/[0-9]*; do
  name=
  { read -r name < "$dir/comm"; } 2>/dev/null
  case $name in
${ROLES.map(({ role, process }) => `  ${process.slice(0, COMM_CHARS)}) role=${role} ;;`).join("\n")}
  *) continue ;;
  esac
  [ "$dir/ns/net" -ef /proc/1/ns/net ] || continue
  if [ "$role" = etcd ]; then
    ours=
    if [ -n "$fd_service" ]; then
      while read -r line; do
        case $line in *"/$fd_service") ours=yes ;; esac
      done 2>/dev/null < "$dir/cgroup"
    else
      line=
      { read -r line < "$dir/cmdline"; } 2>/dev/null
      case $line in
      *--data-dir="$fd_data"--*|*--data-dir="$fd_data"|*--data-dir"$fd_data"--*|*--data-dir"$fd_data") ours=yes ;;
      esac
    fi
    [ -n "$ours" ] || continue
  fi
  fd_stat "\${dir#/proc/}"
  case $state in
  Z|X|'') ;;
  *) echo "p $role \${dir#/proc/} $start $state" ;;
  esac
done
${STATIC_PODS.map(({ role, manifest }) => `[ -e ${MANIFESTS}/${manifest} ] && echo "m ${role}"\n[ -e ${HELD}/${manifest} ] && echo "h ${role}"`).join("\n")}
if [ -n "$fd_service" ]; then
  if [ -e "${additionsOf("$fd_service")}/${HELD_FILE}" ]; then echo "h etcd"; else echo "m etcd"; fi
fi`;

export const LIST_EDITED: string = `${STATIC_PODS.map(({ role, manifest }) => `[ -e ${ORIGINAL}/${manifest} ] && echo "o ${role}"`).join("\n")}
for file in ${additionsOf("*")}/${EDITED_FILE}; do [ -e "$file" ] && echo "o etcd"; done`;

export const PRINT_MANIFESTS: string = STATIC_PODS.map(
  ({ role, manifest }) => `echo "== manifest ${role}"; cat ${MANIFESTS}/${manifest} 2>/dev/null || cat ${HELD}/${manifest} 2>/dev/null`,
).join("\n");

export const PRINT_PROGRAMS = `echo "== kubelet"; kubelet --version 2>/dev/null
echo "== containerd"; containerd --version 2>/dev/null
echo "== crio"; crio --version 2>/dev/null
echo "== runtime"; containerd config dump 2>/dev/null`;

export const PRINT_ARGUMENTS = `while [ $# -gt 1 ]; do
  echo "== args $1"
  tr '\\000' '\\n' < "/proc/$2/cmdline" 2>/dev/null
  # An etcd may have its settings in its environment, where others keep passwords: these are times and sizes.
  [ "$1" != etcd ] || tr '\\000' '\\n' < "/proc/$2/environ" 2>/dev/null | grep -E '^ETCD_(HEARTBEAT_INTERVAL|ELECTION_TIMEOUT|SNAPSHOT_COUNT|QUOTA_BACKEND_BYTES|AUTO_COMPACTION_[A-Z]*)='
  shift 2
done`;

export const UNDO_TIMER_FUNCTIONS: string = `${MANIFEST_FUNCTIONS}
${SERVICE_FUNCTIONS}
${START_POD_WITH}
${START_UNIT_WITH}
${RUNTIME_FUNCTION}
${PKI_FUNCTIONS}
dm_start_kubelet() { systemctl start kubelet; }
dm_stop() {
  hold_manifest "$1" || return 1
  n=0
  away=0
  # Two seconds without one: see SETTLE_KILLED_MS in static-pods.ts.
  while [ "$away" -lt 4 ]; do
    found=$(dm_processes "$2")
    if [ -z "$found" ]; then
      away=$((away + 1))
      sleep 0.5
      continue
    fi
    away=0
    n=$((n + 1))
    [ "$n" -le 150 ] || { echo "it still runs"; return 1; }
    printf '%s\\n' "$found" | while read -r pid start state; do
      if [ "$3" = kill ]; then dm_signal "$pid" "$start" KILL >/dev/null
      else
        [ "$n" -gt 1 ] || dm_signal "$pid" "$start" TERM >/dev/null
        case $state in T|t) dm_signal "$pid" "$start" CONT >/dev/null ;; esac
      fi
    done
    sleep 0.5
  done
  return 0
}
dm_bring_back() {
  if [ -n "$fd_service" ]; then dm_held=${additionsOf("$fd_service")}/${HELD_FILE}; else dm_held=; fi
  if { [ -n "$dm_held" ] && [ ! -e "$dm_held" ]; } || { [ -z "$dm_held" ] && [ -e "${MANIFESTS}/etcd.yaml" ]; } || [ -n "$(dm_processes etcd)" ]; then
    echo "etcd is not stopped here: its data is not touched"
    return 1
  fi
  bring_back_data "$1"
}
# Why: see nudge() in stuck-kubelet.ts.
dm_nudge() {
  # A service is systemd's to start, and its machine may have a kubelet that nobody wants.
  if [ "$1" = etcd ] && [ -n "$fd_service" ]; then return 0; fi
  if [ "$1" = etcd ]; then
    dm_processes apiserver | while read -r pid start state; do
      case $state in T|t) ;; *) dm_signal "$pid" "$start" KILL >/dev/null ;; esac
    done
  fi
  systemctl restart kubelet >/dev/null 2>&1
}
dm_await() {
  n=0
  due=0
  while [ -z "$(dm_processes "$1")" ]; do
    n=$((n + 1))
    # Half seconds. When: see NUDGE_AFTER_MS in stuck-kubelet.ts.
    case "$1 $n" in
      "etcd 5"|"etcd 30"|"etcd 120") due=$n ;;
      "etcd "*) ;;
      *" 12"|*" 90") due=$n ;;
    esac
    if [ "$due" -gt 0 ] && { [ $((n - due)) -ge 20 ] || ! runtime_busy; }; then
      due=0
      dm_nudge "$1"
    fi
    [ "$n" -le 200 ] || { echo "no process after 100 s"; return 1; }
    sleep 0.5
  done
}`;
