# Sources a block as if it were typed into the same terminal as the earlier ones: variables, functions, aliases and the folder carry over.
# shellcheck shell=bash
# shellcheck disable=SC1090 # The files are written at run time.

fd_file=$1 fd_options=$2 fd_cwd=$3 fd_interpreter=$4 fd_background=$5 fd_state=${1%/*}/state
set --
for fd_name in $(compgen -v); do printf -v "fd_was_$fd_name" '=%s' "${!fd_name}"; done
# Only changes are saved, so the environment's secrets stay off the disk.
fd_save() {
  set +eux
  local IFS=$' \t\n'
  for fd_name in $(compgen -v); do
    case $fd_name in fd_* | BASH* | EPOCH* | RANDOM | SRANDOM | SECONDS | LINENO | FUNCNAME | PIPESTATUS | DIRSTACK | SHELLOPTS | PWD | _) continue ;; esac
    fd_was=fd_was_$fd_name
    [ "${!fd_was}" = "=${!fd_name}" ] || declare -p "$fd_name"
  done
  for fd_name in "${!fd_was_@}"; do declare -p "${fd_name#fd_was_}" >/dev/null 2>&1 || echo "unset ${fd_name#fd_was_}"; done
  umask -p
  shopt -po pipefail noclobber
  declare -f
  alias -p
  printf 'cd %q || exit\n' "${fd_back:-$PWD}"
}
shopt -s expand_aliases
[ ! -e "$fd_state" ] || . "$fd_state"
[ -z "$fd_cwd" ] || { fd_back=$PWD; cd "$fd_cwd" || exit; }
# shellcheck disable=SC2086 # An interpreter may have arguments.
[ -z "$fd_interpreter" ] || exec $fd_interpreter "$fd_file"
[ -n "$fd_background" ] || trap 'fd_save >| "$fd_state"' EXIT
# The line is noted before each command, so that it is also known for one that hangs.
trap '[ "${BASH_SOURCE[0]-}" != "$fd_file" ] || echo "$LINENO" >| "$fd_file.line"' DEBUG
set -T "$fd_options"
. "$fd_file"
# The block may have replaced the trap.
[ -n "$fd_background" ] || fd_save >| "$fd_state"
