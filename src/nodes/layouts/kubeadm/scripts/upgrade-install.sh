# Replaces kubeadm, kubelet and kubectl with those in the folder $1.
# shellcheck shell=sh

for name in kubeadm kubelet kubectl; do
  at=$(command -v $name) || continue
  cp -L "$1/$name" "$at.firedrill" && chmod 755 "$at.firedrill" && mv -f "$at.firedrill" "$at" || exit 1
done
sync
