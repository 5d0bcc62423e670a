// The shell that a dead-man on a node is made of: the same functions that the operations run, and a few that wait and write down.

import type { Layout } from "../../../nodes/layouts/layout.ts";
import { SIGNAL_SCRIPT } from "../../../nodes/layouts/processes.ts";
import { scanScript } from "../inspect/scan-script.ts";
import { API_FUNCTIONS, kubectlFunction } from "./api-functions.ts";
import { ETCD_FUNCTIONS } from "./etcd-functions.ts";
import { REWIND_FUNCTIONS } from "./rewind-functions.ts";

/** A timer has no login's environment. Flatcar keeps kubectl in /opt/bin. */
export const SET_PATH = "export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin";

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
  rm -f "${UNITS}/$1.timer" "${UNITS}/$1.service" "/var/lib/systemd/timers/stamp-$1.timer"
  systemctl daemon-reload >/dev/null 2>&1
}`;

/**
 * Wants `fd_data` and `fd_service`, as a scan does. A dead-man's folder holds `armed` until it fires, `firing` (with the pid) meanwhile, and `fired` or `failed` afterwards; `log` is what it did, and
 * `firedAt` when. Each of these names is taken by one rename, so that firing and disarming cannot both win. `families` is the shell that the
 * families of operations bring.
 */
export function undoTimerFunctions(layout: Layout, families: string): string {
  return `
${SET_PATH}
umask 077
dm_failed=0
dm_scan() ( ${scanScript(layout)} )
dm_signal() ( ${SIGNAL_SCRIPT} )
${UNIT_FUNCTIONS}
${families}
${kubectlFunction(layout)}
${API_FUNCTIONS}
${ETCD_FUNCTIONS}
${REWIND_FUNCTIONS}
dm_began=$(date +%s)
dm_seconds() { echo $(($(date +%s) - dm_began)); }
dm_begin() {
  # Already firing: a reboot cut it short, since systemd never runs it twice at once. It starts over, or what it stopped would stay down.
  mv "$fd_dir/armed" "$fd_dir/firing" 2>/dev/null || [ -e "$fd_dir/firing" ] || exit 0
  echo "$$" > "$fd_dir/firing"
  date -u +%Y-%m-%dT%H:%M:%SZ > "$fd_dir/firedAt"
}
dm_did() {
  dm_what=$1
  shift
  if dm_said=$("$@" 2>&1); then dm_how=done; else dm_how=failed; dm_failed=1; fi
  [ "$dm_said" != skipped ] || return 0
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
${layout.shell.undoTimer}`;
}
