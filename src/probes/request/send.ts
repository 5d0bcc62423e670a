// Sends one HTTP or TCP request within a deadline. The probing pod runs this too, so it imports
// only Node and the sample codes.
import { lookup as systemLookup } from "node:dns";
import * as http from "node:http";
import * as https from "node:https";
import { connect, isIP, type LookupFunction } from "node:net";
import { SAMPLE, type SampleCode, statusCode } from "../../core/probe.ts";

/** A request with its credentials filled in. Never journaled. */
export interface Request {
  /** http, https, or tcp://HOST:PORT for a bare connection. */
  readonly url: string;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
  /** Null accepts 200 to 399, like a readiness probe. */
  readonly status: number | null;
  readonly expectText?: string | undefined;
  readonly tls: {
    readonly ca?: string | undefined;
    readonly cert?: string | undefined;
    readonly key?: string | undefined;
    readonly rejectUnauthorized: boolean;
  };
  readonly connection: "new" | "kept" | "mixed";
}

export interface Answer {
  readonly code: SampleCode;
  /** The status, or the system's error. */
  readonly detail: string;
}

export interface Sender {
  readonly send: () => Promise<Answer>;
  readonly close: () => void;
}

interface SenderOptions {
  readonly lookup?: LookupFunction | undefined;
  /** Picks a new connection's source port instead of the kernel. */
  readonly nextPort?: (() => number) | undefined;
  /**
   * Number of kept connections, used round-robin. Applies only if the request keeps connections.
   */
  readonly connections?: number;
  readonly onResponse?: ((response: http.IncomingMessage) => void) | undefined;
}

interface Attempt extends Pick<SenderOptions, "onResponse"> {
  readonly source: { readonly localPort?: number };
  readonly settle: (code: SampleCode, detail?: string) => void;
  readonly isSettled: () => boolean;
  readonly lookup: LookupFunction;
  /** Runs when the attempt has its answer, or its deadline has passed. */
  release: () => void;
}

const MAX_BODY_BYTES = 1024 ** 2;
const ENDLESS_TYPES = /stream=|event-stream|stream\+json|ndjson|jsonl|json-seq|x-mixed-replace/;
const REFUSED = /^(ECONNREFUSED|EHOSTUNREACH|ENETUNREACH)$/;
const RESET = /^(ECONNRESET|EPIPE)$/;
const TLS = /CERT|TLS|SSL|EPROTO|UNABLE_TO_/;

export function openSender(
  request: Request,
  deadlineMs: number,
  options: SenderOptions = {},
): Sender {
  const { lookup: resolve = systemLookup, nextPort, connections = 1 } = options;
  const url = new URL(request.url);
  const pool = Array.from({ length: request.connection === "kept" ? connections : 0 }, () =>
    keepConnection(request, url),
  );
  let sent = 0;
  return {
    close: () => {
      for (const kept of pool) kept.close();
    },
    send: () =>
      new Promise((answer) => {
        let [isResolving, isSettled] = [false, false];
        const timer = setTimeout(
          () => attempt.settle(isResolving ? SAMPLE.dns : SAMPLE.deadline),
          deadlineMs,
        );
        const attempt: Attempt = {
          source: nextPort === undefined ? {} : { localPort: nextPort() },
          onResponse: options.onResponse,
          isSettled: () => isSettled,
          release: () => undefined,
          settle: (code, detail = "") => {
            if (isSettled) return;
            isSettled = true;
            clearTimeout(timer);
            attempt.release();
            answer({ code, detail });
          },
          lookup: (host, wanted, done) => {
            isResolving = true;
            resolve(host, wanted, (error, address, family) => {
              isResolving = false;
              if (error !== null) attempt.settle(SAMPLE.dns, error.code);
              done(error, address, family);
            });
          },
        };
        const kept = pool[sent++ % pool.length];
        if (url.protocol === "tcp:") openConnection(url, attempt);
        else if (kept !== undefined) kept.enqueue(attempt);
        else {
          const call = exchange(request, url, false, attempt).on("error", (error) =>
            fail(attempt, error),
          );
          attempt.release = () => call.destroy();
        }
      }),
  };
}

function hostName(url: URL): string {
  return url.hostname.replace(/^\[|\]$/g, "");
}

function openConnection(url: URL, attempt: Attempt): void {
  const socket = connect({
    host: hostName(url),
    port: Number(url.port),
    lookup: attempt.lookup,
    ...attempt.source,
  });
  attempt.release = () => socket.destroy();
  socket
    .on("connect", () => attempt.settle(SAMPLE.ok))
    .on("error", (error) => fail(attempt, error));
}

/**
 * A connection that outlives deadlines, like that of a client without timeouts. Requests queue
 * behind one that hangs.
 */
function keepConnection(
  request: Request,
  url: URL,
): { readonly enqueue: (attempt: Attempt) => void; readonly close: () => void } {
  const agent = new (url.protocol === "https:" ? https.Agent : http.Agent)({
    keepAlive: true,
    maxSockets: 1,
  });
  const waiting = new Set<Attempt>();
  let isBusy = false;
  const begin = (attempt: Attempt): void => {
    isBusy = true;
    let isRepeated = false;
    const call = exchange(request, url, agent, attempt);
    attempt.release = () => {
      if (call.socket?.connecting !== false) call.destroy();
    };
    call.on("error", (error: NodeJS.ErrnoException) => {
      // A server may close an idle connection just as it is reused. Real clients then retry
      // read-only requests.
      isRepeated =
        call.reusedSocket &&
        RESET.test(error.code ?? "") &&
        ["GET", "HEAD"].includes(request.method);
      if (!isRepeated) fail(attempt, error);
    });
    call.on("close", () => {
      isBusy = false;
      const [next] = isRepeated && !attempt.isSettled() ? [attempt] : waiting;
      if (next === undefined) return;
      waiting.delete(next);
      begin(next);
    });
  };
  return {
    enqueue: (attempt) => {
      if (!isBusy) return begin(attempt);
      waiting.add(attempt);
      attempt.release = () => waiting.delete(attempt);
      return undefined;
    },
    close: () => {
      waiting.clear();
      agent.destroy();
    },
  };
}

function exchange(
  request: Request,
  url: URL,
  agent: http.Agent | false,
  attempt: Attempt,
): http.ClientRequest {
  const { method, headers, body, status, expectText, tls } = request;
  const name = headers["host"]?.replace(/:\d+$/, "") ?? hostName(url);
  const settings = {
    method,
    headers,
    agent,
    lookup: attempt.lookup,
    ...attempt.source,
    ...tls,
    ...(isIP(name) === 0 && { servername: name }),
  };
  const call = (url.protocol === "https:" ? https : http).request(url, settings, (response) => {
    attempt.onResponse?.(response);
    const { statusCode: given = 0 } = response;
    response.on("error", (error) => fail(attempt, error)).resume();
    if (status === null ? given < 200 || given >= 400 : given !== status)
      return attempt.settle(statusCode(given), String(given));
    let [tail, bytes, hasText] = [Buffer.alloc(0), 0, expectText === undefined];
    const judge = (): void => attempt.settle(hasText ? SAMPLE.ok : SAMPLE.wrongBody, String(given));
    const cutShort = (): void => {
      judge();
      call.destroy();
    };
    // A page that stalls or breaks off after its headers has failed, but a stream never ends.
    const isEndless = ENDLESS_TYPES.test(response.headers["content-type"] ?? "");
    response.on("end", judge).on("data", (chunk: Buffer) => {
      bytes += chunk.length;
      if (expectText !== undefined && !hasText) {
        tail = Buffer.concat([tail.subarray(-Buffer.byteLength(expectText)), chunk]);
        hasText = tail.includes(expectText);
      }
      if (bytes > MAX_BODY_BYTES || (isEndless && hasText)) cutShort();
    });
    return isEndless && hasText ? cutShort() : undefined;
  });
  return call.end(body);
}

function fail(attempt: Attempt, error: NodeJS.ErrnoException): void {
  const cause = (
    error instanceof AggregateError ? error.errors[0] : error
  ) as NodeJS.ErrnoException;
  const name = cause.code ?? "";
  const kinds = [
    [REFUSED, SAMPLE.refused],
    [RESET, SAMPLE.reset],
    [TLS, SAMPLE.tls],
    [/^ETIMEDOUT$/, SAMPLE.deadline],
  ] as const;
  attempt.settle(
    kinds.find(([pattern]) => pattern.test(name))?.[1] ?? SAMPLE.other,
    cause.message.slice(0, 200),
  );
}
