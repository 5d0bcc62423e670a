# Ends each given delay, and continues past failures.
# shellcheck shell=sh

fd_all=0
for fd_from in "$@"; do clear_delay "$fd_from" || fd_all=1; done
exit $fd_all
