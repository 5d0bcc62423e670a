// The scripts that look at a k3s or RKE2 node, and that stop and start its service. `fd_data` is `server/db`.

import { additionsOf, EDITED_FILE, HELD_FILE, SERVICE_FUNCTIONS } from "../systemd/unit-scripts.ts";
import type { Flavour } from "./flavour.ts";

/** A server without etcd uses SQLite, another database or other servers' etcd. */
const HAS_ETCD = `fd_has_etcd() {
  for fd_each in "$fd_data/etcd/member" "$fd_data"/.fd-*/member; do [ ! -d "$fd_each" ] || return 0; done
  return 1
}`;

export function listProcesses({ listProcesses: list, serverUnit }: Flavour): string {
  return `${HAS_ETCD}
${list}
if [ -e ${additionsOf(serverUnit)}/${HELD_FILE} ]; then
  if fd_has_etcd; then echo "h etcd"; else echo "h apiserver"; fi
elif fd_has_etcd; then echo "m etcd"
fi`;
}

export function listEdited({ serverUnit }: Flavour): string {
  return `[ ! -e ${additionsOf(serverUnit)}/${EDITED_FILE} ] || echo "o etcd"`;
}

/** Prints the settings that etcd was last started with, as arguments. Of the two sets of certificates it prints the clients'. */
export function printEtcdArguments({ dataDir }: Flavour): string {
  return `for file in ${dataDir}/server/db/.fd-*/member/config ${dataDir}/server/db/etcd/config; do
  [ -e "$file" ] && [ -d "\${file%/*}/member" ] || continue
  sed -n -e '/^client-transport-security:/,/^[a-z]/s/^ *//' -e 's/^\\([a-z-]*\\): "*\\([^"]*\\)"*$/--\\1=\\2/p' "$file"
  break
done`;
}

/**
 * `stop_service HOW` and `release_service` act on the server's unit, or the agent's where there is no server. Only the main process gets a signal: the shims
 * of all containers are in the same control group, and must outlive it as they do in a real crash.
 *
 * `start_server_with TYPE RESTART ARGUMENTS` adds to the unit's own command, which it copies as written so that quotes and variables keep their meaning. That
 * command may hold the cluster's token, so it stays on the node. `keep_running` drops the addition without a restart.
 */
export function serviceFunctions({ serverUnit, agentUnit, beforeOtherData }: Flavour): string {
  const additions = additionsOf(serverUnit);
  return `${SERVICE_FUNCTIONS}
own_unit() {
  for fd_each in ${serverUnit} ${agentUnit}; do [ ! -e "${additionsOf("$fd_each")}/${HELD_FILE}" ] || { echo "$fd_each"; return; }; done
  for fd_each in ${serverUnit} ${agentUnit}; do
    case $(systemctl is-active "$fd_each") in active|activating|deactivating) echo "$fd_each"; return ;; esac
  done
  for fd_each in ${serverUnit} ${agentUnit}; do ! systemctl is-enabled -q "$fd_each" 2>/dev/null || { echo "$fd_each"; return; }; done
  echo "neither ${serverUnit} nor ${agentUnit} is active or enabled" >&2
  return 1
}
stop_service() {
  fd_own_unit=$(own_unit) && hold_unit "$fd_own_unit" || return 1
  fd_main=$(systemctl show -p MainPID --value "$fd_own_unit")
  if [ "\${fd_main:-0}" = 0 ]; then :
  elif [ "$1" = kill ]; then kill -s KILL "$fd_main" 2>/dev/null
  else kill -s CONT "$fd_main" 2>/dev/null
  fi
  systemctl stop "$fd_own_unit"
}
release_service() { fd_own_unit=$(own_unit) && release_unit "$fd_own_unit"; }
start_server_with() {
  [ -e ${additions}/${HELD_FILE} ] || { echo "${serverUnit} is not held down" >&2; return 1; }
  fd_command=$(systemctl cat ${serverUnit} | sed -e '/^[[:space:]]*[#;]/d' | sed -e ':a' -e '/\\\\$/{N;s/\\\\\\n/ /;ba' -e '}' | sed -n 's/^ExecStart=//p' | tail -n 1)
  [ -n "$fd_command" ] || { echo "${serverUnit} has no ExecStart" >&2; return 1; }
  ${beforeOtherData}
  fd_type=$1 fd_restart=$2
  shift 2
  printf '[Service]\\nType=%s\\nRestart=%s\\nExecStart=\\nExecStart=%s %s\\n' "$fd_type" "$fd_restart" "$fd_command" "$*" > ${additions}/${EDITED_FILE} &&
    edit_unit ${serverUnit}
}
keep_running() {
  rm -f ${additions}/${EDITED_FILE} ${additions}/firedrill-with
  rmdir ${additions} 2>/dev/null
  systemctl daemon-reload
}`;
}

/** A dead-man's functions, but for `bring_back_pki`. */
export function undoTimerFunctions(flavour: Flavour): string {
  return `${serviceFunctions(flavour)}
dm_stop() {
  stop_service "$2" || return 1
  n=0
  while found=$(dm_processes "$1"); [ -n "$found" ]; do
    n=$((n + 1))
    [ "$n" -le 150 ] || { echo "it still runs"; return 1; }
    printf '%s\\n' "$found" | while read -r pid start state; do
      if [ "$2" = kill ]; then dm_signal "$pid" "$start" KILL; else dm_signal "$pid" "$start" TERM; dm_signal "$pid" "$start" CONT; fi
    done >/dev/null
    sleep 0.5
  done
}
dm_bring_back() {
  if [ ! -e ${additionsOf(flavour.serverUnit)}/${HELD_FILE} ] || [ -n "$(dm_processes etcd)" ]; then
    echo "etcd is not stopped here: its data is not touched"
    return 1
  fi
  bring_back_data "$1"
}
dm_await() {
  n=0
  while [ -z "$(dm_processes "$1")" ]; do
    n=$((n + 1))
    [ "$n" -le 360 ] || { echo "no process after 180 s"; return 1; }
    sleep 0.5
  done
}`;
}
