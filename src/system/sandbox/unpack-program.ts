// Unpacks zstd and xz through their own programs, which can be confined. Without the program, Node
// unpacks zstd itself, unless its window is too large. Node has no xz.
import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline, type Readable } from "node:stream";
import { createZstdDecompress } from "node:zlib";
import { createError } from "../../core/errors.ts";
import { say } from "../../text/say.ts";
import { outputTail, programFolders, startTool } from "../exec.ts";
import { openSandbox, requireSetUp } from "./sandbox.ts";

/** `--long=31` admits the largest window that zstd writes. */
const ARGUMENTS = { zstd: ["-dcq", "--long=31"], xz: ["-dc"] } as const;
/** The exit code of both programs for bad input. */
const DAMAGED = 1;
const MAX_STDERR_CHARS = 4096;

/**
 * Streams the unpacked bytes. The program runs confined, and gets only pipes. Throws
 * BACKUP_UNREACHABLE when it is missing, and a plain error for damaged input.
 */
export async function* unpackByProgram(
  name: string,
  program: keyof typeof ARGUMENTS,
  openInput: () => Readable,
  signal: AbortSignal,
): AsyncGenerator<Buffer, void, void> {
  if (!programFolders().some((folder) => existsSync(join(folder, program))))
    return yield* unpackInNode(name, program, openInput);
  const folder = await mkdtemp(join(tmpdir(), "firedrill-unpack-"));
  try {
    const sandbox = await openSandbox(folder, signal);
    const { argv } = await sandbox.command(program, ARGUMENTS[program], { trusted: true }, signal);
    const { exitCode, stderr } = yield* filterThrough(argv, openInput(), signal);
    if (exitCode === 0) return;
    requireSetUp(stderr);
    if (exitCode === DAMAGED && !/allocate memory|no space/i.test(stderr)) throw new Error(stderr);
    throw createError(
      "BACKUP_UNREACHABLE",
      say`${program} could not finish unpacking "${name}": ${stderr || say`exit code ${`${exitCode}`}`}`,
      say`unpack the file yourself, and use the unpacked copy`,
    );
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function* filterThrough(
  [file = "", ...args]: readonly string[],
  input: Readable,
  signal: AbortSignal,
): AsyncGenerator<Buffer, { readonly exitCode: number; readonly stderr: string }, void> {
  const tool = await startTool(file, args);
  let stderr = "";
  tool.stderr.on("data", (piece: Buffer) => {
    stderr = (stderr + piece.toString()).slice(-MAX_STDERR_CHARS);
  });
  signal.addEventListener("abort", tool.kill);
  try {
    pipeline(input, tool.stdin, () => undefined);
    yield* tool.stdout as AsyncIterable<Buffer>;
    const { exitCode } = await tool.ended;
    signal.throwIfAborted();
    return { exitCode, stderr: outputTail(stderr).trim() };
  } finally {
    signal.removeEventListener("abort", tool.kill);
    tool.kill();
  }
}

async function* unpackInNode(
  name: string,
  program: string,
  openInput: () => Readable,
): AsyncGenerator<Buffer, void, void> {
  const missing = createError(
    "BACKUP_UNREACHABLE",
    say`"${name}" is compressed with ${program}, which is not installed on this machine`,
    say`install ${program}, or put it on PATH`,
  );
  if (program !== "zstd") throw missing;
  const unpacker = createZstdDecompress();
  let inputBytes = 0;
  const input = openInput().on("data", (piece: Buffer | string) => {
    inputBytes += piece.length;
  });
  try {
    yield* pipeline(input, unpacker, () => undefined) as AsyncIterable<Buffer>;
  } catch (error) {
    throw String(error).includes("too much memory") ? missing : error;
  }
  if (unpacker.bytesWritten < inputBytes || !input.readableEnded) throw missing;
}
