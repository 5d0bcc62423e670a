// One GET on a connection of its own, with a limit for its time and its size. Follows no redirect and uses no proxy.
import { readFile } from "node:fs/promises";
import { get as getHttp, type IncomingMessage } from "node:http";
import { get as getHttps } from "node:https";
import { say } from "../text/say.ts";
import { deadline } from "./clock.ts";
import { savedBytes, savedText } from "./files/decode-text.ts";
import { formatSize } from "./size.ts";

export interface PageRequest {
  readonly url: URL;
  readonly deadlineMs: number;
  readonly mostBytes?: number;
  /** Holds a bearer token. */
  readonly tokenFile?: string | null;
  /** The authority to trust. */
  readonly caFile?: string | null;
  /** What to trust, and who we are, as PEM. */
  readonly tls?: { readonly ca?: Buffer; readonly cert?: Buffer; readonly key?: Buffer };
}

const MAX_BYTES = 64 * 1024 ** 2;

/** Status and text. Throws a DeadlineError when its time is up, and what the socket says for all else. */
export async function getPage(request: PageRequest, signal?: AbortSignal): Promise<{ readonly status: number; readonly text: string }> {
  const { url, deadlineMs, mostBytes = MAX_BYTES, tokenFile = null, caFile = null } = request;
  const headers = tokenFile === null ? {} : { Authorization: `Bearer ${savedText(await readFile(tokenFile)).trim()}` };
  const tls = { ...request.tls, ...(caFile === null ? {} : { ca: savedBytes(await readFile(caFile)) }) };
  using limit = deadline(say`GET ${url.pathname}`, deadlineMs, signal);
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const options = { signal: limit.signal, agent: false as const, headers };
      const sent = url.protocol === "https:" ? getHttps(url, { ...options, ...tls }, resolve) : getHttp(url, options, resolve);
      sent.on("error", reject);
    });
    return { status: response.statusCode ?? 0, text: await textOf(response, mostBytes) };
  } catch (error) {
    limit.signal.throwIfAborted();
    throw error;
  }
}

/** The text of a page with one of the statuses that are `accepted`. For any other it throws what keeps somebody out, with the cure. */
export async function getText(request: PageRequest, signal: AbortSignal, accepted: readonly number[] = [200]): Promise<string> {
  const { status, text } = await getPage(request, signal);
  if (accepted.includes(status)) return text;
  if (status === 401 || status === 403) throw new Error(`HTTP ${status}: name a tokenFile that is let in`);
  throw new Error(`HTTP ${status}${status >= 300 && status < 400 ? ", a redirect, perhaps to a login" : ""}`);
}

/** A whole body, or an error as soon as it is larger than it may be. */
export async function textOf(body: AsyncIterable<Buffer>, mostBytes: number): Promise<string> {
  const parts: Buffer[] = [];
  let size = 0;
  for await (const part of body) {
    size += part.length;
    if (size > mostBytes) throw new Error(`the answer is larger than ${formatSize(mostBytes)}`);
    parts.push(part);
  }
  return Buffer.concat(parts).toString("utf8");
}
