// A sandbox built from util-linux only, for machines without bubblewrap.
import { isRoot, type Layout, type Mount, ROOT_CAPABILITIES } from "./layout.ts";

/**
 * Builds the new root over /sys, which none of our programs need, from steps of three arguments each. All mount points are created before any mount,
 * so that none lands in a real folder. The shell stays as PID 1, because changing user would clear the signal that kills it when unshare exits.
 */
const BUILD_ROOT = String.raw`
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
exit`;

/** The unshare prefix for a program's command line. */
export function unshareArgv({ network, readOnly, links, writable, covered, cwd }: Layout): readonly string[] {
  const steps = (name: string, mounts: readonly Mount[]): readonly string[] =>
    mounts.flatMap(({ source, target }) => [name, source, target]);
  const step = (name: string, target = ""): readonly string[] => [name, "", target];
  const isInDev = ({ target }: Mount): boolean => target.startsWith("/dev/");
  const [inDev, elsewhere] = [readOnly.filter(isInDev), readOnly.filter((mount) => !isInDev(mount))];
  const kept = ["-all", ...ROOT_CAPABILITIES.map((name) => `+${name}`)].join(",");
  return [
    ["unshare", ...(isRoot() ? [] : ["--map-root-user"]), "--mount", "--pid", "--ipc", ...(network ? [] : ["--net"]), "--kill-child"],
    ["/bin/sh", "-c", BUILD_ROOT, "unshare"],
    steps("link", links),
    steps("point", network ? [] : [...elsewhere, ...writable]),
    steps("show", elsewhere),
    step("devices"),
    steps("point", [...inDev, ...writable.filter(isInDev)]),
    steps("show", inDev),
    covered.flatMap((socket) => step("cover", socket)),
    step("seal"),
    steps("show", writable),
    network ? [] : step("loopback"),
    step("enter", cwd),
    ["--", "setpriv", "--no-new-privs"],
    // A second user namespace restores an ordinary user's own id and locks the mounts.
    isRoot()
      ? [`--bounding-set=${kept}`, "--inh-caps=-all", "--"]
      : ["--", "unshare", `--map-user=${process.getuid?.()}`, `--map-group=${process.getgid?.()}`, "--"],
  ].flat();
}
