# Prints the API addresses in the running kubelet's kubeconfig, or else in the file $1. The rest of
# that file may hold a key, and stays on the node.
# shellcheck shell=sh

file=$1
for dir in /proc/[0-9]*; do
  name=
  { read -r name < "$dir/comm"; } 2>/dev/null
  [ "$name" = kubelet ] && [ "$dir/ns/net" -ef /proc/1/ns/net ] || continue
  given=$(fd_process_flags "${dir##*/}" | fd_flag kubeconfig)
  [ -z "$given" ] || file=$dir/root$given
done
sed 's/#.*//' "$file" | tr -d "\"'" | grep -oE '(^|[ ,{])server: *https?://[^ ,}]+' | sed 's/^.\{0,1\}server: *//'
