// The shell that a dead-man on a node is made of: the same functions that the operations run, and a few that wait and write down.

import { MANIFESTS } from "../../layouts/kubeadm/paths.ts";
import { PKI_FUNCTIONS } from "../../layouts/kubeadm/pki-scripts.ts";
import { MANIFEST_FUNCTIONS, RUNTIME_FUNCTION, SIGNAL_SCRIPT } from "../../layouts/kubeadm/static-pod-scripts.ts";
import { additionsOf, HELD_FILE, SERVICE_FUNCTIONS } from "../../layouts/systemd/unit-scripts.ts";
import { SCAN_SCRIPT } from "../look/scan-script.ts";
import { DATA_FUNCTIONS } from "../operations/data/scripts.ts";
import { DELAY_FUNCTIONS } from "../operations/network/delay-scripts.ts";
import { HEAL_FUNCTIONS } from "../operations/network/rules-scripts.ts";
import { ROUTE_FUNCTIONS } from "../operations/routes/scripts.ts";

/** Where systemd looks for units that survive a reboot. */
export const UNITS = "/etc/systemd/system";

/**
 * `set_unit UNIT`, `drop_unit UNIT`: enabled and started, or gone. systemd reads all of its units once each time (up to a second on a busy node): before a
 * timer whose name was there before is started, and after its files have gone, or a dead entry stays in its lists. `--no-reload` saves the second time.
 */
export const UNIT_FUNCTIONS = `
set_unit() {
  systemctl enable --no-reload "$1.timer" 2>&1 && systemctl daemon-reload && systemctl start "$1.timer" 2>&1 && systemctl is-active "$1.timer"
}
drop_unit() {
  [ -e "${UNITS}/$1.timer" ] || return 0
  systemctl disable --no-reload --now "$1.timer" >/dev/null 2>&1
  rm -f "${UNITS}/$1.timer" "${UNITS}/$1.service"
  systemctl daemon-reload >/dev/null 2>&1
}`;

/**
 * Wants `fd_data` and `fd_service`, as a scan does. A dead-man's folder holds `armed` until it fires, `firing` (with the pid) meanwhile, and `fired` or `failed` afterwards; `log` is what it did, and
 * `firedAt` when. Each of these names is taken by one rename, so that firing and disarming cannot both win.
 */
export const DEAD_MAN_FUNCTIONS = `
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export PATH
umask 077
dm_failed=0
dm_scan() ( ${SCAN_SCRIPT} )
dm_signal() ( ${SIGNAL_SCRIPT} )
${UNIT_FUNCTIONS}
${MANIFEST_FUNCTIONS}
${SERVICE_FUNCTIONS}
${RUNTIME_FUNCTION}
${HEAL_FUNCTIONS}
${ROUTE_FUNCTIONS}
${DELAY_FUNCTIONS}
${DATA_FUNCTIONS}
${PKI_FUNCTIONS}
dm_begin() {
  mv "$fd_dir/armed" "$fd_dir/firing" 2>/dev/null || exit 0
  echo "$$" > "$fd_dir/firing"
  date -u +%Y-%m-%dT%H:%M:%SZ > "$fd_dir/firedAt"
}
dm_did() {
  dm_what=$1
  shift
  if dm_said=$("$@" 2>&1); then dm_how=done; else dm_how=failed; dm_failed=1; fi
  dm_said=$(printf '%s\\n' "$dm_said" | tail -n 1)
  printf '%s: %s%s\\n' "$dm_what" "$dm_how" "\${dm_said:+ ($dm_said)}" >> "$fd_dir/log"
}
dm_end() {
  if [ "$dm_failed" = 0 ]; then mv "$fd_dir/firing" "$fd_dir/fired"; else mv "$fd_dir/firing" "$fd_dir/failed"; fi
  drop_unit "$fd_unit"
  exit 0
}
dm_processes() {
  dm_scan | while read -r kind role pid start state; do
    if [ "$kind" = p ] && [ "$role" = "$1" ]; then echo "$pid $start $state"; fi
  done
}
dm_resume() {
  dm_processes "$1" | while read -r pid start state; do
    case $state in T|t) dm_signal "$pid" "$start" CONT >/dev/null && echo "SIGCONT to $pid" ;; esac
  done
}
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
