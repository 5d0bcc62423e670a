# Sets $fd_enter to a command prefix that enters the network namespace with the inode $1.
# shellcheck shell=sh

open_network() {
  fd_enter=
  [ "$1" != __NODE_NETWORK__ ] || return 0
  # shellcheck disable=SC2034 # Callers read what this sets.
  fd_enter='nsenter --net=/proc/self/fd/8'
  for fd_path in $(stat -L -c '%i %n' /run/netns/* /proc/[0-9]*/ns/net 2>/dev/null | sed -n "s/^$1 //p"); do
    command exec 8<"$fd_path" && [ "$(stat -L -c %i /proc/self/fd/8)" = "$1" ] && return 0
  done
  return 1
}
