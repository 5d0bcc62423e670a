# Prints the network namespace of each given process, and the remote addresses of its sockets.
# shellcheck shell=sh

require stat sed sort
for pid in "$@"; do
  id=$(stat -L -c %i "/proc/$pid/ns/net" 2>/dev/null) && cd "/proc/$pid/net" || continue
  # shellcheck disable=SC2046 # Word splitting joins the lines.
  echo "$pid $id" $(sed -n 's/^ *[0-9]*: [^ ]* \([^ ]*\) .*/\1/p' tcp tcp6 udp udp6 2>/dev/null | sort -u)
done
true
