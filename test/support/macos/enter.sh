#!/bin/sh
# enter.sh FOLDER COMMAND...: in a new mount namespace, hides /proc and flock, and replaces ps, lsof and sysctl with those in FOLDER.
set -e
folder=$1
shift
mount -n --bind "$folder/ps" /bin/ps
mount -n --bind "$folder/lsof" /usr/bin/lsof
mount -n --bind "$folder/sysctl" /usr/sbin/sysctl
mount -n --bind /dev/null /usr/bin/flock
mount -n --rbind /proc "$folder/proc"
mount -n -t tmpfs none /proc
exec "$@"
