// HTTP requests, on new and on kept connections.
import * as http from "node:http";
import * as https from "node:https";
import { SAMPLE, statusCode } from "../../core/probe.ts";
import {
  type Attempt,
  fail,
  type KeptConnection,
  RESET,
  type Request,
  tlsOptions,
  watchCloseRace,
} from "./attempt.ts";

const MAX_BODY_BYTES = 1024 ** 2;
const ENDLESS_TYPES = /stream=|event-stream|stream\+json|ndjson|jsonl|json-seq|x-mixed-replace/;

export function sendHttp(request: Request, url: URL, attempt: Attempt): void {
  const call = exchange(request, url, false, attempt).on("error", (error) => fail(attempt, error));
  attempt.release = () => call.destroy();
}

/**
 * A connection in the pool of a client with timeouts. It is dropped after a failure, and while it
 * is busy a request takes a new one.
 */
export function poolHttp(request: Request, url: URL): KeptConnection {
  const agent = createAgent(url);
  let isBusy = false;
  return {
    close: () => agent.destroy(),
    send: (attempt) => {
      if (isBusy) return sendHttp(request, url, attempt);
      isBusy = true;
      const call = exchange(request, url, agent, attempt);
      const isRace = watchCloseRace();
      let readBefore = 0;
      attempt.release = (isOk) => {
        if (!isOk) call.destroy();
      };
      call.on("socket", ({ bytesRead }) => {
        readBefore = bytesRead;
      });
      call.on("error", (error) => {
        const wasIdle =
          call.reusedSocket && (call.socket?.bytesRead ?? 0) <= readBefore && isRace(error);
        if (!(wasIdle && attempt.repeat())) fail(attempt, error);
      });
      call.on("close", () => {
        isBusy = false;
      });
      return undefined;
    },
  };
}

/**
 * A connection that outlives deadlines, like that of a client without timeouts. Requests queue
 * behind one that hangs.
 */
export function keepHttp(request: Request, url: URL): KeptConnection {
  const agent = createAgent(url);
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
    send: (attempt) => {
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

function createAgent({ protocol }: URL): http.Agent {
  return new (protocol === "https:" ? https.Agent : http.Agent)({ keepAlive: true, maxSockets: 1 });
}

function exchange(
  request: Request,
  url: URL,
  agent: http.Agent | false,
  attempt: Attempt,
): http.ClientRequest {
  const { method, body, expectText } = request;
  const headers = { ...request.headers, ...attempt.sessionHeaders?.() };
  const settings = { method, headers, agent, ...attempt.source(), ...tlsOptions(request, url) };
  const call = (url.protocol === "https:" ? https : http).request(url, settings, (response) => {
    attempt.onResponse?.(response);
    const { statusCode: given = 0 } = response;
    response.on("error", (error) => fail(attempt, error)).resume();
    if (!isExpected(request, given, response.headers.location))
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

function isExpected(
  { url, status, redirectsTo }: Request,
  given: number,
  location: string | undefined,
): boolean {
  if (status === null ? given < 200 || given >= 400 : given !== status) return false;
  if (redirectsTo === undefined) return true;
  const isRedirect = given >= 300 && given < 400;
  if (redirectsTo === null) return !isRedirect;
  if (!isRedirect || location === undefined || !URL.canParse(location, url)) return false;
  const { pathname } = new URL(location, url);
  return redirectsTo.endsWith("*")
    ? pathname.startsWith(redirectsTo.slice(0, -1))
    : pathname === redirectsTo;
}
