# Asks the DNS server $1 for the name $2, and prints the first address.
# shellcheck shell=sh disable=SC2016 # The inner shell expands its own arguments.

printf 'nameserver %s\noptions timeout:2 attempts:1\n' "$1" >__FOLDER__/resolv.conf
unshare --mount sh -c 'mount --bind __FOLDER__/resolv.conf /etc/resolv.conf && getent -s dns ahostsv4 "$0"' "$2" | awk '{ print $1; exit }'
