# Prints the files that a server reads when it starts, and whose time is after its last start.
# $1: its folder `server`, where each start writes the token last; $2: its unit; $3: its usual config file.
# shellcheck shell=sh

[ -e "$1/token" ] || exit 0
{
  # Every server has the same copy of these, and refuses one that is newer than the datastore's.
  for name in cred/passwd cred/ipsec.psk cred/encryption-config.json cred/encryption-state.json tls/service.key \
    tls/server-ca tls/client-ca tls/request-header-ca tls/etcd/server-ca tls/etcd/peer-ca; do
    printf '%s\n' "$1/$name" "$1/$name.crt" "$1/$name.key"
  done
  printf '%s\n' "$3" "$3".d/*.y*ml
  systemctl show -p FragmentPath --value "$2"
  fd_environment_files "$2"
  systemctl show -p ExecStart --value "$2" | sed -n 's/^{ path=\([^ ]*\) .*/\1/p'
} | while IFS= read -r file; do
  [ ! -f "$file" ] || find -H "$file" -newer "$1/token"
done
