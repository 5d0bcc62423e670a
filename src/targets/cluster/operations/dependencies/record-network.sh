# Records the network $2 for the outage $1 before anything changes there, so that the undo finds it.
# shellcheck shell=sh

open_network "$2" || { echo "the pod is gone" >&2; exit 1; }
(umask 077 && mkdir -p "__OUTAGES__/$1" && : > "__OUTAGES__/$1/$2.net") || exit 1
