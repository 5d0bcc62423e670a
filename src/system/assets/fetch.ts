// Downloads a file with a pinned digest and turns it into a folder of programs. Nothing is unpacked
// or run before the digest is verified, so no mirror, proxy or transfer error can substitute
// another file.
import { createHash } from "node:crypto";
import { createWriteStream } from "node:fs";
import { mkdir, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { Readable, Transform } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { ReadableStream } from "node:stream/web";
import { createError, errorText, FiredrillError } from "../../core/errors.ts";
import { say, type Text } from "../../text/say.ts";
import { DeadlineError, deadline, every, monoMs } from "../../util/clock.ts";
import { randomHex } from "../../util/random.ts";
import { formatSize } from "../../util/size.ts";
import { webRequest } from "../web-request.ts";

/** A release file and its destination. */
export interface PinnedFile {
  /** Display name for progress messages, such as "etcd". */
  readonly what: string;
  readonly version: string;
  /** The URL prefix: the project's own server, or a mirror. */
  readonly base: string;
  readonly path: string;
  readonly algorithm: "sha256" | "sha512";
  readonly digest: string;
  /** A larger response cannot be the expected file. */
  readonly maxBytes: number;
  readonly overallMs: number;
  /** Longest time without a byte of the body. */
  readonly stallMs: number;
  /**
   * The destination, replaced if it exists. Work happens next to it, so that one rename puts it in
   * place.
   */
  readonly folder: string;
  readonly onProgress: (what: Text) => void;
}

/** Unpacks the verified file into a folder below `work`, and returns its path. */
export type Unpack = (file: string, work: string, signal: AbortSignal) => Promise<string>;

const CONNECT_MS = 5000;
const MAX_HOPS = 5;
const STALL_CHECK_MS = 1000;
const ALGORITHM_NAMES = { sha256: "SHA-256", sha512: "SHA-512" } as const;

/**
 * Downloads, verifies and unpacks a file, and returns the folder. Throws TOOL_FAILED if it is
 * unavailable, DOWNLOAD_FAILED on a digest mismatch, or a DeadlineError. Leaves nothing behind on
 * failure.
 */
export async function fetchPinned(
  pinned: PinnedFile,
  unpack: Unpack,
  signal: AbortSignal,
): Promise<string> {
  const { what, version, folder, onProgress } = pinned;
  const url = `${pinned.base.replace(/\/+$/, "")}/${pinned.path}`;
  const cache = dirname(folder);
  await mkdir(cache, { recursive: true });
  const work = join(cache, `.part-${randomHex(6)}`);
  await mkdir(work, { mode: 0o700 });
  using overall = deadline(say`fetching ${url}`, pinned.overallMs, signal);
  try {
    onProgress(say`downloading ${`${what} ${version}`} from ${pinned.base}`);
    const file = join(work, "release");
    const got = await download(url, file, pinned, overall.signal);
    if (got.digest !== pinned.digest) {
      const name = ALGORITHM_NAMES[pinned.algorithm];
      throw createError(
        "DOWNLOAD_FAILED",
        say`the ${name} checksum of "${url}" is "${got.digest}", but the pinned checksum is "${pinned.digest}"`,
        say`the file was changed in transit: check the mirror or proxy, or install ${what} yourself`,
      );
    }
    onProgress(say`unpacking ${`${what} ${version}`} (${formatSize(got.sizeBytes)})`);
    const made = await unpack(file, work, overall.signal);
    // An existing folder is either broken or was just created by another run. Ours is verified, so
    // replace it.
    await rm(folder, { recursive: true, force: true });
    await rename(made, folder);
    return folder;
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

async function download(
  url: string,
  file: string,
  pinned: PinnedFile,
  signal: AbortSignal,
): Promise<{ readonly digest: string; readonly sizeBytes: number }> {
  const stalled = new AbortController();
  const any = AbortSignal.any([signal, stalled.signal]);
  try {
    const body = await open(url, any);
    const hash = createHash(pinned.algorithm);
    let sizeBytes = 0;
    let lastMs = monoMs();
    const counted = new Transform({
      transform(chunk: Buffer, _encoding, done) {
        lastMs = monoMs();
        sizeBytes += chunk.length;
        hash.update(chunk);
        done(
          sizeBytes > pinned.maxBytes
            ? new Error(`the answer is larger than ${formatSize(pinned.maxBytes)}`)
            : null,
          chunk,
        );
      },
    });
    using _stallCheck = every(Math.min(STALL_CHECK_MS, pinned.stallMs), () => {
      if (monoMs() - lastMs >= pinned.stallMs)
        stalled.abort(new DeadlineError(say`waiting for more of ${url}`, pinned.stallMs));
    });
    await pipeline(Readable.fromWeb(body), counted, createWriteStream(file, { mode: 0o600 }), {
      signal: any,
    });
    return { digest: hash.digest("hex"), sizeBytes };
  } catch (error) {
    any.throwIfAborted();
    if (error instanceof FiredrillError || error instanceof DeadlineError) throw error;
    throw createError(
      "TOOL_FAILED",
      say`"${url}" could not be fetched: ${errorText(error)}`,
      undefined,
      error,
    );
  }
}

/**
 * Follows redirects manually, to give each connection its own short deadline and to refuse a
 * downgrade from https to http.
 */
async function open(first: string, signal: AbortSignal): Promise<ReadableStream<Uint8Array>> {
  let url = new URL(first);
  for (let hop = 0; hop < MAX_HOPS; hop += 1) {
    // The deadline is for the headers only; the body that follows them runs under the overall
    // signal.
    const answer = await headers(url, signal);
    const location = answer.headers.get("location");
    if (answer.status >= 300 && answer.status < 400 && location !== null) {
      await answer.body?.cancel();
      const next = new URL(location, url);
      if (url.protocol === "https:" && next.protocol !== "https:")
        throw new Error(`it leads away from https, to "${next.origin}"`);
      url = next;
      continue;
    }
    if (answer.ok && answer.body !== null) return answer.body as ReadableStream<Uint8Array>;
    await answer.body?.cancel();
    throw new Error(`the server answered ${answer.status}`);
  }
  throw new Error(`more than ${MAX_HOPS} redirects`);
}

async function headers(url: URL, signal: AbortSignal): Promise<Response> {
  using connect = deadline(say`connecting to ${url.host}`, CONNECT_MS);
  return await webRequest(url, { signal: AbortSignal.any([signal, connect.signal]) });
}
