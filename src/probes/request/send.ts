// Sends one request within a deadline. The probing pod runs this too, so it and the protocols import
// only Node and the sample codes.
import { lookup as systemLookup } from "node:dns";
import type { LookupFunction } from "node:net";
import { SAMPLE } from "../../core/probe.ts";
import type { Answer, Attempt, KeptConnection, Request } from "./attempt.ts";
import { sendGreeting } from "./greetings.ts";
import { poolGrpc, sendGrpc } from "./grpc.ts";
import { keepHttp, poolHttp, sendHttp } from "./http.ts";

export interface Sender {
  readonly send: () => Promise<Answer>;
  readonly close: () => void;
}

export interface SenderOptions {
  readonly lookup?: LookupFunction | undefined;
  /** Picks a new connection's source port instead of the kernel. */
  readonly nextPort?: (() => number) | undefined;
  /**
   * Number of kept connections, used round-robin. Applies only if the request keeps connections.
   */
  readonly connections?: number;
  readonly onResponse?: Attempt["onResponse"];
  readonly sessionHeaders?: Attempt["sessionHeaders"];
}

/** With `mixed`, one request in this many uses a kept connection. */
const KEPT_ONE_IN = 3;
const MAX_REPEATS = 6;

export function openSender(
  request: Request,
  deadlineMs: number,
  options: SenderOptions = {},
): Sender {
  const url = new URL(request.url);
  const oneIn = request.connection === "mixed" ? KEPT_ONE_IN : 1;
  const pool = Array.from({ length: Math.ceil((options.connections ?? 1) / oneIn) }, () =>
    keepConnection(request, url),
  );
  const sendOnNew = (attempt: Attempt): void => {
    if (url.protocol.startsWith("http")) sendHttp(request, url, attempt);
    else if (url.protocol.startsWith("grpc")) sendGrpc(request, url, attempt);
    else sendGreeting(url, attempt);
  };
  let sent = 0;
  return {
    close: () => {
      for (const kept of pool) kept?.close();
    },
    send: () =>
      new Promise((answer) => {
        const kept = sent % oneIn === 0 ? pool[(sent / oneIn) % pool.length] : null;
        sent += 1;
        (kept?.send ?? sendOnNew)(beginAttempt(deadlineMs, options, sendOnNew, answer));
      }),
  };
}

/** A greeting belongs to the start of a connection, so it never keeps one. */
function keepConnection(request: Request, url: URL): KeptConnection | null {
  // A kept connection that closes leaves open whether the server took the request, and repeats it.
  if (request.connection === "new" || request.isWrite === true) return null;
  if (url.protocol.startsWith("grpc")) return poolGrpc(request, url);
  if (!url.protocol.startsWith("http")) return null;
  return request.connection === "kept" ? keepHttp(request, url) : poolHttp(request, url);
}

function beginAttempt(
  deadlineMs: number,
  { lookup: resolve = systemLookup, nextPort, onResponse, sessionHeaders }: SenderOptions,
  sendAgain: (attempt: Attempt) => void,
  answer: (answer: Answer) => void,
): Attempt {
  let [isResolving, isSettled, repeats] = [false, false, 0];
  let pause: NodeJS.Timeout | undefined;
  const timer = setTimeout(
    () => attempt.settle(isResolving ? SAMPLE.dns : SAMPLE.deadline),
    deadlineMs,
  );
  const lookup: LookupFunction = (host, wanted, done) => {
    isResolving = true;
    resolve(host, wanted, (error, address, family) => {
      isResolving = false;
      if (error !== null) attempt.settle(SAMPLE.dns, error.code);
      done(error, address, family);
    });
  };
  const attempt: Attempt = {
    source: () => ({ lookup, ...(nextPort && { localPort: nextPort() }) }),
    onResponse,
    sessionHeaders,
    isSettled: () => isSettled,
    release: () => undefined,
    settle: (code, detail = "", more = {}) => {
      if (isSettled) return;
      isSettled = true;
      clearTimeout(timer);
      clearTimeout(pause);
      attempt.release(code === SAMPLE.ok);
      answer({ code, detail, ...more });
    },
    repeat: (afterMs = 0) => {
      if (isSettled || ++repeats > MAX_REPEATS) return false;
      attempt.release(false);
      pause = setTimeout(() => sendAgain(attempt), afterMs);
      return true;
    },
  };
  return attempt;
}
