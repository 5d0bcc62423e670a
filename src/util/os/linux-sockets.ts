// Identifies the process at the other end of a local connection, from the kernel's socket table and
// processes' open files.
import { readdirSync, readlinkSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { orUnknown } from "../attempt.ts";
import { shareReads } from "./shared-read.ts";
import type { Dialler, Sockets } from "./types.ts";

export const linuxSockets: Sockets = { isListening, listenerOn, findDialler };

/** State 0A in /proc/net/tcp (include/net/tcp_states.h of Linux). */
const LISTEN = "0A";

interface SocketRow {
  readonly localPort: number;
  readonly remotePort: number;
  readonly listening: boolean;
  /** 0 once no process holds the socket any more. */
  readonly inode: number;
}

/**
 * Listeners may be in either table; connections to 127.0.0.1 are in the first. Reads are shared,
 * because thousands of TIME_WAIT connections make a table megabytes long, and members dial more
 * often when dials are slow. An unreadable table leaves the owner of a socket unknown.
 */
const TABLES = ["tcp", "tcp6"].map((name) =>
  shareReads(async () => (await orUnknown(readFile(`/proc/net/${name}`, "latin1"))) ?? ""),
);

/** The sockets with this local port. Only their rows are parsed. */
async function socketsOnPort(localPort: number): Promise<readonly SocketRow[]> {
  return (await Promise.all(TABLES.map((read) => read()))).flatMap((table) =>
    parsePortRows(table, localPort),
  );
}

/** Rows of a table (proc(5)) with this local port. */
export function parsePortRows(table: string, localPort: number): readonly SocketRow[] {
  const wanted = `:${localPort.toString(16).toUpperCase().padStart(4, "0")} `;
  const rows: SocketRow[] = [];
  for (let at = table.indexOf(wanted); at >= 0; at = table.indexOf(wanted, at + 1)) {
    const end = table.indexOf("\n", at);
    const line = table.slice(table.lastIndexOf("\n", at) + 1, end < 0 ? undefined : end);
    const [, local, remote, state, , , , , , inode] = line.trim().split(/\s+/);
    if (
      local === undefined ||
      remote === undefined ||
      inode === undefined ||
      parseHexPort(local) !== localPort
    )
      continue;
    rows.push({
      localPort,
      remotePort: parseHexPort(remote),
      listening: state === LISTEN,
      inode: Number(inode),
    });
  }
  return rows;
}

function parseHexPort(address: string): number {
  return Number.parseInt(address.slice(address.lastIndexOf(":") + 1), 16);
}

/**
 * The one of `pids` that holds the socket, or null. Synchronous, because a hundred links take 2 ms
 * this way and 4 ms of CPU through the thread pool.
 */
function findSocketHolder(inode: number, pids: readonly number[]): number | null {
  const wanted = `socket:[${inode}]`;
  return pids.find((pid) => openFiles(pid).includes(wanted)) ?? null;
}

/** A process's open files; empty if it is gone or belongs to another user. */
function openFiles(pid: number): readonly string[] {
  const folder = `/proc/${pid}/fd`;
  try {
    return readdirSync(folder).map((file) => readLink(`${folder}/${file}`));
  } catch {
    // The process has exited, or belongs to another user.
    return [];
  }
}

function readLink(path: string): string {
  try {
    return readlinkSync(path);
  } catch {
    // The file was closed after the listing.
    return "";
  }
}

async function findDialler(
  sourcePort: number,
  destinationPort: number,
  pids: readonly number[],
): Promise<Dialler> {
  const row = await findConnection(sourcePort, destinationPort);
  if (row === undefined || row.inode === 0) return { kind: "gone" };
  const pid = findSocketHolder(row.inode, pids);
  return pid === null ? { kind: "other" } : { kind: "pid", pid };
}

/**
 * Reads the second table only if the first has no match, since members dial constantly and a read
 * takes up to 8 ms of CPU.
 */
async function findConnection(
  sourcePort: number,
  destinationPort: number,
): Promise<SocketRow | undefined> {
  for (const read of TABLES) {
    const found = parsePortRows(await read(), sourcePort).find(
      (each) => each.remotePort === destinationPort,
    );
    if (found !== undefined) return found;
  }
  return undefined;
}

async function isListening(port: number): Promise<boolean> {
  return (await socketsOnPort(port)).some((row) => row.listening);
}

async function listenerOn(port: number): Promise<string | null> {
  const row = (await socketsOnPort(port)).find((each) => each.listening);
  if (row === undefined) return null;
  const entries = await orUnknown(readdir("/proc"));
  if (entries === null) return null;
  const pids = entries.filter((name) => /^\d+$/.test(name)).map(Number);
  const pid = findSocketHolder(row.inode, pids);
  if (pid === null) return null;
  const name = await orUnknown(readFile(`/proc/${pid}/comm`, "utf8"));
  return `${name?.trim() ?? "?"} (pid ${pid})`;
}
