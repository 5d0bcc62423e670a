# Builds the sandbox's root from triples of arguments, then runs the command that follows "--".
# shellcheck shell=sh

set -eu
trap 'echo "unshare: the sandbox could not be set up" >&2' EXIT
path=$PATH PATH=$PATH:/usr/sbin:/sbin root=/sys mask=$(umask)
umask 022
# SIOCSIFFLAGS with IFF_UP and IFF_LOOPBACK, for images without network tools.
raise='socket(S, 2, 2, 0); $flags = pack("a16 s x22", "lo", 9); ioctl(S, 0x8914, $flags) or exit 1'
point() { if [ -d "$1" ]; then mkdir -p "$root$2"; else mkdir -p "$(dirname "$root$2")" && : >> "$root$2"; fi; }
mount -n -t tmpfs -o mode=755 sandbox $root
mkdir $root/proc $root/dev
while [ "$1" != -- ]; do
  case $1 in
    point) point "$2" "$3" ;;
    link) ln -s "$2" "$root$3" ;;
    show) mount -n --rbind "$2" "$root$3" ;;
    devices)
      mount -n -t tmpfs -o mode=755 sandbox $root/dev
      for name in null zero random urandom; do : > $root/dev/$name; mount -n --bind /dev/$name $root/dev/$name; done
      ln -s /proc/self/fd $root/dev/fd; ln -s fd/0 $root/dev/stdin; ln -s fd/1 $root/dev/stdout; ln -s fd/2 $root/dev/stderr ;;
    cover) mount -n --bind /dev/null "$root$3" 2>/dev/null || [ ! -S "$root$3" ] ;;
    seal)
      mounts=$(sed -n 's/\\/\\0/g; s|^[^ ]* [^ ]* [^ ]* [^ ]* \(/sys\(/[^ ]*\)\{0,1\}\) rw.*|\1|p' /proc/self/mountinfo)
      mount -n -t proc proc $root/proc
      for name in sys sysrq-trigger; do [ ! -e $root/proc/$name ] || mount -n --bind -o ro $root/proc/$name $root/proc/$name; done
      printf '%b\n' "$mounts" | while IFS= read -r each; do
        # shellcheck disable=SC2254 # $root is a fixed path.
        case $each in $root/proc | $root/proc/* | $root/dev/null | $root/dev/zero | $root/dev/*random) continue ;; esac
        mount -n -o remount,bind,ro "$each" 2>/dev/null || ! mountpoint -q "$each" || exit 1
      done ;;
    loopback) { ip link set lo up || ifconfig lo up || perl -e "$raise"; } 2>/dev/null || true ;;
    enter) cd $root; pivot_root . .; umount -n -l .; cd "$3" ;;
  esac
  shift 3
done
shift
trap - EXIT
umask "$mask"
PATH=$path
"$@"
exit
