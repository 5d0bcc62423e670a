# Prints the API host in the kubelet's kubeconfig $1, its addresses, and the node's own addresses.
# shellcheck shell=sh

# The kubeconfig's path differs between providers, so fall back to the kubelet's flag.
[ -e "$1" ] || set -- "$(fd_process_flags "$(systemctl show -p MainPID --value kubelet)" | fd_flag kubeconfig)"
server=$(sed -n -e 's|^ *server: *https://||p' -e 's|^ *"ServerURL": *"https://\([^"]*\).*|\1|p' "$1" 2>/dev/null | head -n 1)
case $server in
\[*) host=${server#[}; host=${host%%]*} ;;
*) host=${server%%:*} ;;
esac
[ -n "$host" ] || exit 0
echo "$host"
getent ahosts "$host" 2>/dev/null | while read -r address rest; do echo "$address"; done
ip -o address show 2>/dev/null
exit 0
