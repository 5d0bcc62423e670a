# Resumes the frozen processes of the role $1. Part of the undo script.
# shellcheck shell=sh

dm_resume() {
  dm_processes "$1" | while read -r pid start state; do
    case $state in T|t) dm_signal "$pid" "$start" CONT >/dev/null && echo "SIGCONT to $pid" ;; esac
  done
}
