# Runs the script $1 in the host's namespaces.
# shellcheck shell=sh

trap 'exit 0' TERM
export FD_ROOT=/proc/$$/root
if command -v nsenter >/dev/null; then enter=nsenter; else enter="busybox nsenter"; fi
$enter -t 1 -m -u -i /bin/sh -c "$1" &
wait $!
