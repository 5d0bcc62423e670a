// The command lines of ssh. What a user's own configuration says about a host (address, keys, jump hosts) is left to it.
import type { SshNodeOptions } from "./options.ts";

/**
 * A shell as root. Every login shell reads these words alike. sudo speaks English here, whatever locale came with the login, so that its refusals
 * can be told apart.
 */
const ROOT_SHELL = `exec /bin/sh -c 'test "$(id -u)" = 0 && exec /bin/sh; LC_ALL=C exec sudo -n /bin/sh'`;

/** The smallest line of sudoers that allows it. `""`: without any argument. A shell as root can do everything, whatever else a line may say. */
export function sudoersLine(user: string): string {
  return `${user} ALL=(root) NOPASSWD: /bin/sh ""`;
}

/** sudo's own PATH lacks places where Kubernetes' programs are, and a user's locale would change what programs print. */
export const SHELL_SETUP = `fd_uid=$(id -u)
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin:/var/lib/rancher/rke2/bin
LC_ALL=C
export PATH LC_ALL
`;

/** What every ssh of ours is told, whatever the configuration says: it asks nothing, forwards nothing, and runs nothing but our shell. */
const PLAIN = ["-T", "-x", ...settings("BatchMode=yes", "ClearAllForwardings=yes", "RequestTTY=no", "LogLevel=ERROR")];

export type Way = Pick<SshNodeOptions, "host" | "user" | "options">;

/** Logs in and keeps the connection for others at `path`, as long as its own shell lives. */
export function loginArgs(way: Way, path: string): readonly string[] {
  return [
    ...PLAIN,
    ...settings("RemoteCommand=none", "PermitLocalCommand=no"),
    ...settings("ControlMaster=yes", "ControlPersist=no", `ControlPath=${path}`),
    ...userArgs(way),
    // The first of two settings counts: these are for whoever has none of his own among the options.
    ...settings("ConnectTimeout=10", "ServerAliveInterval=5", "ServerAliveCountMax=3"),
    "--",
    way.host,
    ROOT_SHELL,
  ];
}

/**
 * One more shell over the connection at `path`. Where that is gone, ssh would quietly log in once more: it gets no configuration to find the host by,
 * and a way there that ends at once.
 */
export function shellArgs(way: Way, path: string): readonly string[] {
  return [
    "-F",
    "/dev/null",
    ...PLAIN,
    ...settings("ControlMaster=no", `ControlPath=${path}`, "ProxyCommand=false"),
    "--",
    way.host,
    ROOT_SHELL,
  ];
}

/** The command line for people: "ssh -F ssh_config -l ops cp-1 sudo". */
export function viaSsh(way: Way): string {
  return ["ssh", ...userArgs(way), way.host, "sudo"].join(" ");
}

/** Prints the settings that are in force for a host, and connects to nothing. */
export function settingsArgs(way: Way): readonly string[] {
  return ["-G", ...userArgs(way), "--", way.host];
}

function userArgs({ user, options }: Way): readonly string[] {
  return [...options, ...(user === null ? [] : ["-l", user])];
}

function settings(...all: readonly string[]): readonly string[] {
  return all.flatMap((setting) => ["-o", setting]);
}
