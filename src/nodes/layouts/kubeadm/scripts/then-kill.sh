# Freezes a process and runs a command. Kills the process if the command succeeds, and resumes it otherwise.
# shellcheck shell=sh

send_signal() (__SIGNAL_SCRIPT__)
then_kill() {
  victim=$1 born=$2
  shift 2
  send_signal "$victim" "$born" STOP >/dev/null
  if "$@"; then ended=0 last=KILL; else ended=$? last=CONT; fi
  send_signal "$victim" "$born" "$last" >/dev/null
  return "$ended"
}
