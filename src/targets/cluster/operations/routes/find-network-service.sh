# Prints the active network service and its invocation id.
# shellcheck shell=sh

# shellcheck disable=SC2043 # The placeholder expands to a list or a glob.
for unit in __NETWORK_SERVICES__; do
  [ "$(systemctl is-active "$unit" 2>/dev/null)" = active ] || continue
  start=$(systemctl show -p InvocationID "$unit")
  echo "$unit ${start#*=}"
  break
done
true
