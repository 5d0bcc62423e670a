# Prints whether the server is held down ("h") or meant to run etcd ("m"). Part of scan.sh.
# shellcheck shell=sh

if [ -e __DROP_INS__/__HELD_FILE__ ]; then
  if fd_has_etcd; then echo "h etcd"; else echo "h apiserver"; fi
elif fd_has_etcd; then echo "m etcd"
fi
