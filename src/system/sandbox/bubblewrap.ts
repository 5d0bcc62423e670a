import { dirname } from "node:path";
import { isRoot, type Layout, ROOT_CAPABILITIES } from "./layout.ts";

/** The command line that goes before a program's. */
export function bubblewrapArgv({ network, readOnly, links, writable, covered, cwd }: Layout): readonly string[] {
  const capabilities = ["--cap-drop", "ALL", ...ROOT_CAPABILITIES.flatMap((name) => ["--cap-add", `CAP_${name.toUpperCase()}`])];
  const isInDev = (target: string): boolean => target.startsWith("/dev/");
  // Left to bubblewrap, the folders above a mount can be closed to all but root.
  const parents = ({ target }: Layout["readOnly"][number]): readonly string[] => (network ? [] : ["--dir", dirname(target)]);
  const bind = (flag: string, mounts: Layout["readOnly"]): readonly string[] =>
    mounts.flatMap((mount) => [...parents(mount), flag, mount.source, mount.target]);
  return [
    ["bwrap", "--die-with-parent", "--new-session", "--unshare-pid", "--unshare-ipc"],
    network ? [] : ["--unshare-net"],
    isRoot() ? capabilities : [],
    links.flatMap(({ source, target }) => ["--symlink", source, target]),
    bind(
      "--ro-bind",
      readOnly.filter(({ target }) => !isInDev(target)),
    ),
    ["--proc", "/proc", "--ro-bind", "/proc/sys", "/proc/sys", "--dev", "/dev"],
    bind(
      "--ro-bind",
      readOnly.filter(({ target }) => isInDev(target)),
    ),
    covered.flatMap((socket) => ["--ro-bind", "/dev/null", socket]),
    bind("--bind", writable),
    ["--remount-ro", "/", "--chdir", cwd, "--"],
  ].flat();
}
