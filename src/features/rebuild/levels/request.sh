# Calls this node's own API server with the kubeconfig $1: gets the path $2, or posts $3 to it. Prints the body, and the status on a last line.
# shellcheck shell=sh

umask 077
mkdir -p __FOLDER__/api
cd __FOLDER__/api || exit 1
[ -s "$1" ] || { echo "$1 does not exist" >&2; exit 1; }
if ! cmp -s "$1" kubeconfig; then
  cp "$1" kubeconfig
  for part in certificate-authority client-certificate client-key; do awk -v key="$part-data:" '$1 == key { print $2; exit }' kubeconfig | base64 -d >"$part"; done
fi
printf %s "$3" | curl -sS --noproxy '*' --max-time 50 --cacert certificate-authority --cert client-certificate --key client-key -w '\n%{http_code}' \
  -H 'Content-Type: application/json' ${3:+--data-binary @-} --resolve "kubernetes:6443:$4" "https://kubernetes:6443$2"
