// Downloads a backup to a file, resuming after interruptions and giving up when no more data
// arrives.
import { open } from "node:fs/promises";
import { createError, FiredrillError } from "../../core/errors.ts";
import { type Message, say } from "../../text/say.ts";
import { sleep } from "../../util/clock.ts";
import { bucketFailureReason } from "../buckets/clients/objects.ts";

export interface Download {
  /** Name used in messages. */
  readonly name: string;
  readonly sizeBytes: number;
  /** Streams the content from this byte on. */
  readonly read: (fromByte: number, signal: AbortSignal) => Promise<AsyncIterable<Uint8Array>>;
  /** Advice to show if the download fails. */
  readonly advice: Message;
}

/** Longest wait for the next byte. */
const SILENT_MS = 60_000;
const TRIES = 5;
const PAUSE_MS = 1_000;

/** Downloads to `file`, readable only by its owner. Throws BACKUP_UNREACHABLE. */
export async function download(
  { name, sizeBytes, read, advice }: Download,
  file: string,
  signal: AbortSignal,
): Promise<void> {
  await using handle = await open(file, "wx", 0o600);
  let done = 0;
  for (let failures = 0; done < sizeBytes;) {
    const before = done;
    try {
      using silence = watchSilence(signal);
      for await (const piece of await read(done, silence.signal)) {
        silence.heard();
        await handle.writeFile(piece);
        done += piece.length;
      }
      if (done < sizeBytes)
        throw createError(
          "DOWNLOAD_FAILED",
          say`the download ended after ${`${done}`} of ${`${sizeBytes}`} bytes`,
        );
    } catch (error) {
      signal.throwIfAborted();
      if (isFinal(error)) throw error;
      failures = done > before ? 1 : failures + 1;
      if (failures >= TRIES)
        throw createError(
          "BACKUP_UNREACHABLE",
          say`"${name}" cannot be fetched: ${bucketFailureReason(error)}`,
          advice,
        );
      await sleep(PAUSE_MS * failures, signal);
    }
  }
}

/** Retrying won't fix a refusal. */
function isFinal(error: unknown): boolean {
  return (
    error instanceof FiredrillError &&
    (error.code === "BACKUP_UNREACHABLE" || error.code === "BUCKET_UNREACHABLE")
  );
}

/** Aborts if no data arrives for too long. */
function watchSilence(
  outer: AbortSignal,
): Disposable & { readonly signal: AbortSignal; readonly heard: () => void } {
  const silent = new AbortController();
  const timer = setTimeout(
    () =>
      silent.abort(
        createError("DOWNLOAD_FAILED", say`no data received for ${`${SILENT_MS / 1000} s`}`),
      ),
    SILENT_MS,
  );
  return {
    signal: AbortSignal.any([outer, silent.signal]),
    heard: () => timer.refresh(),
    [Symbol.dispose]: () => clearTimeout(timer),
  };
}
