// Disposable processes of this run: they end when we do, also by SIGKILL.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";

/**
 * Runs a program that is killed as soon as file 3 closes, be it by us or because we died, even by SIGKILL. Any shell can do it; the kernel's own way
 * (`setpriv --pdeathsig`) takes util-linux 2.33, which RHEL 8 and BusyBox do not have.
 */
const TIED_TO_US = `
trap '' INT
exec 4<&0
"$@" <&4 3<&- 4<&- &
program=$!
exec 4<&- </dev/null
trap 'kill -9 "$program"; wait "$program"; kill -9 0' TERM
{ read -r _ <&3; kill "$$"; } >/dev/null 2>&1 &
watcher=$!
exec 3<&-
wait "$program"
code=$?
kill -9 "$watcher" 2>/dev/null
exit "$code"`;
/** Where the child's end of that pipe is. */
const TIE = 3;

/** Start it detached, with a pipe as file 3: it kills its whole process group. */
export function tiedArgv(argv: readonly string[]): readonly string[] {
  return ["/bin/sh", "-c", TIED_TO_US, "sh", ...argv];
}

export interface TiedCommand {
  readonly argv: readonly string[];
  /** Added to our own environment; an undefined value takes a variable away. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly owner?: { readonly uid: number; readonly gid: number } | undefined;
}

/** Starts a program whose output goes to the file `log`. */
export function startTied({ argv, env, owner }: TiedCommand, cwd: string, log: string): ChildProcess {
  const out = openSync(log, "a", 0o600);
  try {
    const [shell = "", ...args] = tiedArgv(argv);
    return spawn(shell, args, { cwd, env: { ...process.env, ...env }, ...owner, stdio: ["ignore", out, out, "pipe"], detached: true });
  } finally {
    closeSync(out);
  }
}

export function hasEnded(child: ChildProcess): boolean {
  return child.pid === undefined || child.exitCode !== null || child.signalCode !== null;
}

/** Nothing in it is worth a clean stop. */
export async function stopTied(child: ChildProcess): Promise<void> {
  const gone = hasEnded(child) ? null : once(child, "exit");
  child.stdio[TIE]?.destroy();
  await gone;
}

/** A port of 127.0.0.1 that nobody listened on just now. */
export async function freePort(): Promise<number> {
  const server = createServer();
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, "close");
  return port;
}
