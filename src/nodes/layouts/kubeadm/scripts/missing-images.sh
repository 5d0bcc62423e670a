# Prints the images of the given manifests that containerd doesn't have.
# shellcheck shell=sh

command -v ctr >/dev/null || exit 0
there=$(ctr --namespace k8s.io images ls -q) || exit 0
sed -n 's/^ *\(- \)\{0,1\}image: *["'"'"']\{0,1\}\([^"'"'"' ]*\).*/\2/p' "$@" 2>/dev/null | sort -u | while read -r image; do
  case $image in *@*) continue ;; *.*/*:*) ;; *) continue ;; esac
  printf '%s\n' "$there" | grep -qxF -e "$image" || echo "$image"
done
