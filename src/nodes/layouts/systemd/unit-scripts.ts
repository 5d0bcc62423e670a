// The shell that holds back, lets go and changes an etcd that is a systemd service: the operations run it, and dead-men on the machine carry it along.
// Everything is a file beside the unit, so that it outlives a reboot as a held manifest does: an etcd that booted beside data that is set aside would
// begin a cluster of its own.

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
export const SERVICE_FUNCTIONS: string = `
hold_unit() {
  fd_units=${UNITS}/$1.d
  if [ -e "$fd_units/${HELD_FILE}" ]; then echo "already held"; return 0; fi
  mkdir -p "$fd_units" || return 1
  if [ ! -e "$fd_units/firedrill-with" ]; then
    for fd_each in $(systemctl show -p RequiredBy -p BoundBy -p ConsistsOf --value "$1"); do
      case $fd_each in *.service) systemctl is-active -q "$fd_each" && echo "$fd_each" ;; esac
    done > "$fd_units/firedrill-with"
  fi
  printf '%s\\n' "# Firedrill holds this service back for a drill. Without this file it can be started again." \\
    "[Unit]" "ConditionPathExists=!$fd_units/${HELD_FILE}" > "$fd_units/${HELD_FILE}" || return 1
  rm -f "$fd_units/${EDITED_FILE}" "$fd_units/${EDITED_ENVIRONMENT}"
  systemctl daemon-reload && echo held
}
stop_unit() {
  hold_unit "$1" || return 1
  if [ "$2" = kill ]; then systemctl kill -s KILL "$1" 2>/dev/null; else systemctl kill -s CONT "$1" 2>/dev/null; fi
  systemctl stop "$1"
}
start_unit() {
  fd_with=$(cat "$fd_units/firedrill-with" 2>/dev/null)
  systemctl daemon-reload || return 1
  systemctl reset-failed "$1" 2>/dev/null
  systemctl start --no-block "$1" $fd_with
}
release_unit() {
  fd_units=${UNITS}/$1.d
  if [ -e "$fd_units/${HELD_FILE}" ] || [ -e "$fd_units/${EDITED_FILE}" ]; then fd_did=released; else fd_did="not held"; fi
  rm -f "$fd_units/${HELD_FILE}" "$fd_units/${EDITED_FILE}" "$fd_units/${EDITED_ENVIRONMENT}"
  start_unit "$1" || return 1
  rm -f "$fd_units/firedrill-with"
  rmdir "$fd_units" 2>/dev/null
  echo "$fd_did"
}
edit_unit() {
  fd_units=${UNITS}/$1.d
  rm -f "$fd_units/${HELD_FILE}"
  start_unit "$1"
}`;

/** `start_unit_with UNIT SETTING=VALUE…` does for a dead-man what edited.ts does for the runner. etcd refuses a setting that is both flag and variable. */
export const START_UNIT_WITH: string = `
start_unit_with() {
  fd_name=$1 fd_units=${UNITS}/$1.d
  shift
  fd_command=$(systemctl show -p ExecStart --value "$fd_name" | sed -n 's/.*argv\\[\\]=\\(.*\\) ; ignore_errors=.*/\\1/p')
  case $fd_command in *-config-file*) echo "$fd_name reads its settings from a file"; return 1 ;; esac
  fd_edited=$fd_command
  for fd_each in "$@"; do
    fd_flag=" --?\${fd_each%%=*}[= ][^ ]+"
    if printf %s "$fd_edited" | grep -qE "$fd_flag"; then fd_edited=$(printf %s "$fd_edited" | sed -E "s|$fd_flag| --$fd_each|")
    else printf 'ETCD_%s="%s"\\n' "$(echo "\${fd_each%%=*}" | tr a-z- A-Z_)" "\${fd_each#*=}"
    fi
  done > "$fd_units/${EDITED_ENVIRONMENT}" || return 1
  {
    printf '[Service]\\nEnvironmentFile=%s\\n' "$fd_units/${EDITED_ENVIRONMENT}"
    [ "$fd_edited" = "$fd_command" ] || printf 'ExecStart=\\nExecStart=%s\\n' "$fd_edited"
  } > "$fd_units/${EDITED_FILE}" && edit_unit "$fd_name"
}`;
