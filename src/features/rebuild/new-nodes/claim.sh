# Marks a new node with the tag $1, and records what it has, so that the script $2 can delete everything else. The remaining arguments are the paths
# of the kit's files.
# shellcheck shell=sh disable=SC2094 # "addresses" and "tables" are also subcommands.

set -e
for tool in bash curl nft ip unshare getent openssl shred tar timeout flock; do
  command -v "$tool" >/dev/null || { echo "$tool is not installed" >&2; exit 1; }
done
tag=$1 wipe=$2
shift 2
mkdir -m 700 __FOLDER__
cd __FOLDER__
mkdir kit bin
for path in "$@"; do echo "$path"; readlink -m "$path"; done | sort -u >keys
while IFS= read -r path; do [ ! -f "$path" ] || echo "$path"; done <keys | tar -cPf replaced.tar -T -
printf '%s\n' "$wipe" >wipe.sh
sh wipe.sh list >before
ls /sys/class/net >links
sh wipe.sh addresses >addresses
nft list tables >tables
ip -4 route show >routes
if command -v iptables-save >/dev/null; then iptables-save; fi >iptables
echo "$tag" >tag
sync tag before wipe.sh keys replaced.tar links routes addresses tables iptables
