# Starts the delay $1 unless it already runs with the same settings, and prints its queue number.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $fd_delay, $fd_jitter, $fd_rate, $fd_queue.

if fd_delay_runs "$1" && [ "$fd_delay $fd_jitter $fd_rate" = "$2 $3 $4" ]; then
  echo "$fd_queue"
  exit 0
fi
clear_delay "$1" || exit 1
(umask 077 && mkdir -p __DELAYS__) || exit 1
exec perl - __DELAYS__ "$@" <<'FD_PERL'
__HOLDER_PERL__
FD_PERL
