// Whether an API server is fit to get connections, as a load balancer before API servers finds out: by asking /readyz over a connection
// of its own each time. A paused server still completes TCP handshakes, so only an answer counts.
import { request } from "node:https";
import { say } from "../../../text/say.ts";
import { deadline, monoMs, sleep } from "../../../util/clock.ts";

/** How often a server is asked, how long it may take to answer, and how many answers in a row change what is thought of it. */
export interface HealthCheck {
  readonly everyMs: number;
  readonly timeoutMs: number;
  /** Failures in a row after which it is down. */
  readonly fall: number;
  /** Successes in a row after which it is up again. */
  readonly rise: number;
}

export interface HealthOptions {
  readonly port: number;
  /** The authority that the server's certificate must be of, PEM. */
  readonly ca: Buffer;
  readonly check: HealthCheck;
  /** Called when a server that counted as healthy no longer does, with the reason of the last failure, or the other way round. */
  readonly changed: (healthy: boolean, why: string) => void;
}

/** Checks a server until disposed. It counts as healthy until the checks say otherwise. */
export function watchHealth(options: HealthOptions): AsyncDisposable {
  const stop = new AbortController();
  const { check } = options;
  let healthy = true;
  /** Results in a row that speak against what is thought now. */
  let against = 0;
  const watch = async (): Promise<void> => {
    while (!stop.signal.aborted) {
      const startedMs = monoMs();
      const why = await failureOf(options, stop.signal);
      if (stop.signal.aborted) return;
      against = (why === null) === healthy ? 0 : against + 1;
      if (against >= (healthy ? check.fall : check.rise)) {
        healthy = !healthy;
        against = 0;
        options.changed(healthy, why ?? "it answers");
      }
      // A check that took its whole time is followed by the next at once: detection is not to wait for another interval.
      await sleep(startedMs + check.everyMs - monoMs(), stop.signal).catch(() => undefined);
    }
  };
  const watching = watch();
  return {
    [Symbol.asyncDispose]: async () => {
      stop.abort();
      await watching;
    },
  };
}

/** One check: null when the server says that it is ready, else why it does not count as healthy. */
async function failureOf({ port, ca, check }: HealthOptions, signal: AbortSignal): Promise<string | null> {
  using limit = deadline(say`the health check`, check.timeoutMs, signal);
  return await new Promise((resolve) => {
    const asked = request({
      host: "127.0.0.1",
      port,
      path: "/readyz",
      // No agent and so neither a connection nor a TLS session that outlives the check.
      agent: false,
      ca,
      rejectUnauthorized: true,
      signal: limit.signal,
    });
    const fail = (error: Error): void => resolve(limit.expired() ? `no answer within ${check.timeoutMs} ms` : error.message);
    asked.on("error", fail);
    asked.on("response", (answer) => {
      answer.on("error", fail);
      answer.on("end", () => resolve(answer.statusCode === 200 ? null : `it answers ${answer.statusCode}`));
      answer.resume();
    });
    asked.end();
  });
}
