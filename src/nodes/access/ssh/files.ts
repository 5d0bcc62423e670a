// Copies files of any size through a dedicated shell, without scp or sftp. Login banners are kept
// out of the data.
import { createHash, type Hash } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { rename, rm } from "node:fs/promises";
import { Transform } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createError, FiredrillError } from "../../../core/errors.ts";
import type { RunningTool } from "../../../system/exec.ts";
import { quote } from "../../../system/shell-session.ts";
import { type Message, say } from "../../../text/say.ts";
import { bestEffort } from "../../../util/attempt.ts";
import { deadline } from "../../../util/clock.ts";
import { randomHex } from "../../../util/random.ts";
import { unlessAborted } from "../../../util/unless-aborted.ts";
import { fileError } from "../file-trouble.ts";
import type { NodeAccess } from "../node-access.ts";

/** Enough for a 2 GiB snapshot (etcd's limit) at 1 MB/s. */
const COPY_MS = 2_100_000;

/** A node and the means to open a raw shell on it. */
export interface CopyChannel {
  readonly node: string;
  readonly shell: (signal: AbortSignal) => Promise<RunningTool>;
  readonly script: NodeAccess["script"];
}

/** Copies a file from the node atomically. */
export async function fetchFile(
  channel: CopyChannel,
  path: string,
  localPath: string,
  signal: AbortSignal,
): Promise<void> {
  const what: Message = say`reading "${path}" on node "${channel.node}"`;
  const part = `${localPath}.${randomHex(4)}.part`;
  try {
    const digest = await runTransfer(
      channel,
      'exec 3<"$2" && printf "\\n%s\\n" "$1" && exec cat <&3',
      path,
      what,
      signal,
      async (shell, body, within) => {
        shell.stdin.end();
        const hash = createHash("sha256");
        await pipeline(body, hashingStream(hash), createWriteStream(part, { mode: 0o600 }), {
          signal: within,
        });
        return hash.digest("hex");
      },
    );
    const there = await channel.script('sha256sum <"$1"', [path], { timeoutMs: COPY_MS }, signal);
    if (!there.stdout.startsWith(digest)) throw mismatchError(what);
    await rename(part, localPath);
  } finally {
    await rm(part, { force: true });
  }
}

/** Copies a file to the node atomically. */
export async function sendFile(
  channel: CopyChannel,
  localPath: string,
  path: string,
  signal: AbortSignal,
): Promise<void> {
  const what: Message = say`writing "${path}" on node "${channel.node}"`;
  const part = `${path}.${randomHex(4)}.part`;
  try {
    const digest = await runTransfer(
      channel,
      'umask 077; exec 3>"$2" && printf "\\n%s\\n" "$1" && exec cat >&3',
      part,
      what,
      signal,
      async (shell, _, within) => {
        const hash = createHash("sha256");
        await pipeline(createReadStream(localPath), hashingStream(hash), shell.stdin, {
          signal: within,
        });
        return hash.digest("hex");
      },
    );
    const moved = await channel.script(
      ACCEPT,
      [part, path, digest],
      { timeoutMs: COPY_MS },
      signal,
    );
    if (moved.exitCode === DIFFERS) throw mismatchError(what);
    if (moved.exitCode !== 0) throw copyFailed(what, moved.stderr);
  } catch (error) {
    const alone = deadline(say`removing what was copied`, 10_000);
    await bestEffort(channel.script('rm -f "$1"', [part], {}, alone.signal));
    alone[Symbol.dispose]();
    throw error;
  }
}

const DIFFERS = 91;
const ACCEPT = `case $(sha256sum <"$1") in "$3 "*) mv -f "$1" "$2" ;; *) exit ${DIFFERS} ;; esac`;

type Transfer = (shell: RunningTool, body: Transform, signal: AbortSignal) => Promise<string>;

/**
 * Runs `line` in a shell with `path` as $2, and calls `copy` once it prints the marker $1. Returns
 * the result of `copy` if the shell exits cleanly.
 */
async function runTransfer(
  channel: CopyChannel,
  line: string,
  path: string,
  what: Message,
  signal: AbortSignal,
  copy: Transfer,
): Promise<string> {
  using budget = deadline(what, COPY_MS, signal);
  const shell = await channel.shell(budget.signal);
  let stderrTail = "";
  shell.stderr.on("data", (chunk: Buffer) => {
    stderrTail = (stderrTail + chunk.toString()).slice(-2048);
  });
  const mark = `fd-${randomHex(8)}`;
  const { body, begun } = afterMark(mark);
  const ended = (async () => {
    const { exitCode, error } = await shell.ended;
    if (error !== null) throw error;
    if (exitCode !== 0) throw copyFailed(what, stderrTail);
  })();
  // It may reject before it is awaited.
  void bestEffort(ended);
  try {
    shell.stdout.pipe(body);
    // The shell reads the full line before running it, so the rest of stdin is file data.
    shell.stdin.write(`set -- ${quote(mark)} ${quote(path)}; ${line}\n`);
    await unlessAborted(Promise.race([begun, ended]), budget.signal);
    const digest = await copy(shell, body, budget.signal).catch(async (error: unknown) => {
      // A broken pipe is only the symptom; the remote error is the cause.
      if (!budget.signal.aborted) await ended;
      throw error;
    });
    await unlessAborted(ended, budget.signal);
    return digest;
  } finally {
    shell.kill();
  }
}

/** Passes through everything after the marker line. */
function afterMark(mark: string): { readonly body: Transform; readonly begun: Promise<void> } {
  const begun = Promise.withResolvers<void>();
  const line = Buffer.from(`\n${mark}\n`);
  let before: Buffer | null = Buffer.alloc(0);
  const body = new Transform({
    transform(chunk: Buffer, _, done) {
      if (before === null) return done(null, chunk);
      before = Buffer.concat([before, chunk]);
      const at = before.indexOf(line);
      if (at === -1) return done();
      const rest = before.subarray(at + line.length);
      before = null;
      begun.resolve();
      done(null, rest);
    },
  });
  return { body, begun: begun.promise };
}

function hashingStream(hash: Hash): Transform {
  return new Transform({
    transform(chunk: Buffer, _, done) {
      hash.update(chunk);
      done(null, chunk);
    },
  });
}

function mismatchError(what: Message): FiredrillError {
  return createError(
    "TOOL_FAILED",
    say`${what} failed: ${say`the copy differs from the original`}`,
    say`the file changed during the copy; try again when nothing is writing to it`,
  );
}

/** Error for a failed file read or write on the node. */
function copyFailed(what: Message, stderr: string): FiredrillError {
  return fileError(what, stderr, say`the connection ended`);
}
