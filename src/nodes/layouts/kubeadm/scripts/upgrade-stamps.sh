# Prints the name, size and change time of each file that an upgrade changes, below the root $1.
# Content isn't enough: a kubeadm that fails moves the old manifests back, after the new etcd ran.
# shellcheck shell=sh

__LIST__
stamps() (
  cd "$1/" || exit 1
  # shellcheck disable=SC2046 # kubeadm gives these files plain names.
  found=$(TZ=UTC0 find -H $(things "$1") ! -type d -exec stat -c '%n %s %z' {} +) || exit 1
  echo "$found" | LC_ALL=C sort
)
