// A self-restoring HTTP/2 connection. It reconnects immediately when lost, and every 20 ms while
// the peer refuses.

import { type ClientHttp2Session, connect, type SecureClientSessionOptions } from "node:http2";
import { errorLine } from "../core/errors.ts";
import { say } from "../text/say.ts";
import { bestEffort } from "../util/attempt.ts";
import { deadline, every, monoMs, sleep } from "../util/clock.ts";

/** Short, so that our waiting is not measured as member downtime. */
export const RECONNECT_MS = 20;
/** Restart an unanswered attempt before the kernel's retransmission backoff grows. */
const CONNECT_WITHIN_MS = 3000;
/** Pings detect a peer that vanished silently. */
const PING_EVERY_MS = 10_000;
const PING_WITHIN_MS = 3000;

export interface Link extends Disposable {
  /**
   * The connection, or a string with the reason there is none. Waits only if no attempt has been
   * refused.
   */
  readonly session: () => ClientHttp2Session | Promise<ClientHttp2Session | string> | string;
}

export function openLink(url: string, options: SecureClientSessionOptions): Link {
  const ending = new AbortController();
  let state: ClientHttp2Session | PromiseWithResolvers<ClientHttp2Session | string> | string =
    Promise.withResolvers();
  const settle = (next: ClientHttp2Session | string): void => {
    if (typeof state === "object" && "promise" in state) state.resolve(next);
    state = next;
  };

  /** One connection, from the first attempt to its end. */
  const keep = async (): Promise<void> => {
    const session = connect(url, options);
    using attempt = deadline(say`connecting`, CONNECT_WITHIN_MS, ending.signal);
    const over = Promise.withResolvers<string>();
    let why = "the connection was closed";
    session.on("error", (error) => {
      why = errorLine(error);
    });
    session.once("close", () => over.resolve(why));
    // Calls in flight are still answered, but new ones need a new connection.
    session.once("goaway", () => over.resolve("the member is going away"));
    session.once("connect", () => {
      attempt[Symbol.dispose]();
      settle(session);
    });
    attempt.signal.addEventListener("abort", () => session.destroy(), { once: true });
    using _pings = every(PING_EVERY_MS, () => ping(session));
    const ended = await over.promise;
    session.close();
    if (state === session) {
      state = Promise.withResolvers();
      return;
    }
    if (attempt.expired()) {
      // A timeout is not a refusal, so callers wait.
      if (typeof state === "string") state = Promise.withResolvers();
      return;
    }
    settle(ended);
    await sleep(RECONNECT_MS, ending.signal);
  };
  void (async () => {
    while (!ending.signal.aborted) {
      const startedMs = monoMs();
      await bestEffort(keep());
      // A peer that hangs up as soon as it has accepted must not be dialled in a tight loop.
      const restMs = startedMs + RECONNECT_MS - monoMs();
      if (restMs > 0) await bestEffort(sleep(restMs, ending.signal));
    }
  })();
  return {
    session: () => (typeof state === "object" && "promise" in state ? state.promise : state),
    [Symbol.dispose]: () => {
      ending.abort(new Error("the probes have stopped"));
      if (typeof state === "object" && !("promise" in state)) state.destroy();
      settle("the probes have stopped");
    },
  };
}

function ping(session: ClientHttp2Session): void {
  if (session.closed || session.destroyed) return;
  const limit = deadline(say`a ping`, PING_WITHIN_MS);
  limit.signal.addEventListener("abort", () => session.destroy(), { once: true });
  session.ping(() => limit[Symbol.dispose]());
}
