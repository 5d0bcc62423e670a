# Prints the metrics of the process named $1. $2: default port, $3: seconds, $4: key pair, $5: kubeconfig.
# shellcheck shell=sh

found=
short=$(printf %.15s "$1")
for each in /proc/[0-9]*; do
  read -r comm 2>/dev/null <"$each/comm" || continue
  [ "$comm" = "$short" ] || continue
  found=$(fd_process_flags "${each##*/}") && [ -n "$found" ] && break
done
[ -n "$found" ] || exit __NOT_RUNNING__
port=$(printf '%s\n' "$found" | fd_flag secure-port)
host=$(printf '%s\n' "$found" | fd_flag bind-address)
case $host in ''|0.0.0.0|::) host=127.0.0.1 ;; *:*) host="[$host]" ;; esac
url="https://$host:${port:-$2}"
if command -v curl >/dev/null; then
  exec curl -sSfk --noproxy '*' --max-time "$3" --cert "$4.crt" --key "$4.key" "$url/metrics"
elif command -v kubectl >/dev/null; then
  exec kubectl --kubeconfig "$5" --insecure-skip-tls-verify --server "$url" --request-timeout "$3s" get --raw /metrics
fi
exit __NO_CLIENT__
