# Deletes a copy from its node: keys, processes, files, and the seal last. With "keys", only the keys; "list" and "addresses" print what the node has.
# With "due", it acts only once the lease has ended. It is appended to the distribution's node functions and unit-functions.sh.
# shellcheck shell=sh

export LC_ALL=C PATH="$PATH:/usr/local/bin"
cd __FOLDER__ || exit 0
folders='/etc/kubernetes /etc/rancher /etc/cni /etc/containerd/certs.d /root/.kube /run/k3s /run/flannel /var/lib/cni /var/lib/etcd /var/lib/kubelet
/var/lib/rancher /var/log/pods /var/log/containers /etc/systemd/system/k3s.service.d'
# shellcheck disable=SC2086 # A list of folders.
list_files() { find $folders -xdev 2>/dev/null | sort; }
list_new() { list_files | comm -13 before -; }
list_pods() { grep -ls kubepods /proc/[0-9]*/cgroup | cut -d/ -f3; }
list_mounts() { findmnt -rn -o TARGET | grep -E '^(/var/lib/kubelet/|/run/k3s/|/run/netns/cni-|/var/lib/rancher/k3s/agent/containerd/)' | sort -r; }
list_addresses() { ip -o address show scope global | awk '{ print $4, "dev", $2 }'; }
# Addresses from DHCP or a router are not the copy's. A virtual address may expire too, but it is a /32 or a secondary one.
list_new_addresses() {
  ip -o address show scope global | grep -vE 'inet6.* (temporary|mngtmpaddr)' |
    awk '!($3 == "inet" && / dynamic / && !/ secondary / && $4 !~ /[/]32$/) { print $4, "dev", $2 }' | grep -vxFf addresses
}
shred_keys() {
  { cat keys; find kit join api -type f; list_new | grep -E '^/etc/(kubernetes|rancher)/|^/var/lib/rancher/k3s/server/(tls/|cred/|token)'; } 2>/dev/null |
    while IFS= read -r file; do [ ! -f "$file" ] || [ -L "$file" ] || shred -u -n 1 "$file"; done
  rm -f snapshot.db
}

case ${1:-} in
list) list_files; exit 0 ;;
addresses) list_addresses; exit 0 ;;
keys) shred_keys; exit 0 ;;
due) [ "$(stat -c %Y lease)" -lt "$(date +%s)" ] || exit 0 ;;
esac

exec 9<wipe.sh
flock 9
[ -e tag ] || exit 0
sort -c before || exit 1
# A step of the procedure may have outlived its runner.
grep -lsz '^JOIN_FILE=__FOLDER__/join$' /proc/[0-9]*/environ | cut -d/ -f3 | xargs -r kill -KILL 2>/dev/null
shred_keys
stop_cluster >/dev/null 2>&1
for _ in 1 2 3 4 5 6 7 8 9 10; do
  [ -z "$(list_pods)" ] || { list_pods | xargs -r kill -KILL 2>/dev/null; sleep 1; }
done
list_mounts | xargs -r -n 1 umount -l 2>/dev/null
if [ -n "$(list_pods)$(list_mounts)" ] || systemctl is-active -q kubelet k3s k3s-agent; then
  echo "the copy has not stopped, so this machine stays sealed" >&2
  exit 1
fi
list_new | tr '\n' '\0' | xargs -0 -r rm -rf --one-file-system || exit 1
tar -xPf replaced.tar || exit 1
for link in /sys/class/net/*; do grep -qxF "${link##*/}" links || ip link delete "${link##*/}" 2>/dev/null; done
# A killed kube-vip or keepalived leaves production's virtual address behind, and the machine would answer for it.
list_new_addresses | xargs -r -L 1 ip address delete 2>/dev/null
[ -z "$(list_new_addresses)" ] || { echo "this machine stays sealed, because it still has $(list_new_addresses)" >&2; exit 1; }
nft list tables | grep -vxFf tables | grep -E 'kube-proxy|calico|flannel' | xargs -r -L 1 nft delete
# shellcheck disable=SC2086 # The words of a route.
ip -4 route show | grep -vxFf routes | grep -vE '^default|proto (kernel|dhcp)' | while read -r route; do ip route delete $route 2>/dev/null; done
{ for table in filter nat mangle raw; do printf '*%s\nCOMMIT\n' "$table"; done; cat iptables; } | iptables-restore 2>/dev/null
hosts=$(grep -v ' # firedrill-rebuild$' /etc/hosts) && printf '%s\n' "$hosts" >/etc/hosts
rm -f /etc/systemd/system/*.service.d/firedrill-seal.conf
systemctl daemon-reload
for family in netdev inet; do ! nft list table "$family" firedrill_seal >/dev/null 2>&1 || nft delete table "$family" firedrill_seal || exit 1; done
drop_unit firedrill-wipe
rm -rf __FOLDER__
