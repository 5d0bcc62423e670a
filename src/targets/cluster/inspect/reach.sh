# Tests whether host $1 accepts a connection on port $2 within $3 seconds, with any client that the node has.
# shellcheck shell=sh

limit() { if command -v timeout >/dev/null; then timeout -s KILL "$@"; else shift; "$@"; fi; }
whole=${3%%.*}
[ "$whole" = "$3" ] || whole=$((whole + 1))
if command -v bash >/dev/null && command -v timeout >/dev/null; then
  timeout -s KILL "$3" bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$1" "$2" </dev/null
elif command -v nc >/dev/null; then
  limit "$3" nc -z -w "$whole" "$1" "$2" </dev/null
elif command -v perl >/dev/null; then
  limit "$3" perl -MIO::Socket::IP -e 'exit(IO::Socket::IP->new(PeerHost=>$ARGV[0],PeerPort=>$ARGV[1],Timeout=>$ARGV[2]) ? 0 : 1)' "$1" "$2" "$3"
elif command -v curl >/dev/null; then
  case $1 in *:*) host="[$1]" ;; *) host=$1 ;; esac
  curl -s -o /dev/null --connect-timeout "$3" --max-time "$3" -w '%{time_connect}' "telnet://$host:$2" </dev/null | grep -q '[1-9]'
else
  exit __NO_CLIENT__
fi >/dev/null 2>&1
# shellcheck disable=SC2181 # The status is that of whichever client ran.
[ $? = 0 ] || exit 1
