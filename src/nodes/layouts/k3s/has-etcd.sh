# Tests whether this server has etcd data, live or set aside.
# shellcheck shell=sh
# shellcheck disable=SC2154 # Set by the code that this is combined with: $fd_data.

fd_has_etcd() {
  for fd_each in "$fd_data/etcd/member" "$fd_data"/.fd-*/member; do [ ! -d "$fd_each" ] || return 0; done
  return 1
}
