# Tests whether a container started or stopped in the last two seconds.
# shellcheck shell=sh

runtime_busy() {
  [ -d "__RUNTIME_TASKS__" ] || return 1
  [ $(($(date +%s) - $(stat -c %Y "__RUNTIME_TASKS__"))) -lt 2 ]
}
