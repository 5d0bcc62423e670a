# Copies, restores and discards the certificates of a k3s or RKE2 server.
# shellcheck shell=sh

copy_pki_files() { cp -a "$1/tls" "$1/cred" "$1/token" "$2/"; }
sweep() {
  [ -d "$2" ] || return 0
  fd_copied=$(stat -c %Z "$2/token") || return 1
  for fd_each in "$1"/tls-[0-9]* "$1"/db/etcd-old-[0-9]*; do
    [ -d "$fd_each" ] && [ ! -e "$fd_each/member" ] && [ "${fd_each##*-}" -ge "$fd_copied" ] 2>/dev/null || continue
    rm -rf "$fd_each" || return 1
  done
}
put_back() { sweep "$1" "$2" && restore_pki "$1" "$2"; }
throw_away() { sweep "$1" "$2" && discard_pki "$1" "$2"; }
