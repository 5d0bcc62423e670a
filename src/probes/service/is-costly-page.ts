// Finds out whether a probe's own requests could overload a server, which would be a false alarm.
import { retryRead } from "../../core/patient-read.ts";
import { type ProbeSpec, SAMPLE } from "../../core/probe.ts";
import type { Request } from "../request/attempt.ts";
import type { AgentLink } from "./link.ts";
import { tryOnce } from "./try-request.ts";

const TRIES = 3;
/** A page is cheap if it takes less than this share of the time between two requests. */
const MAX_BUSY_SHARE = 0.5;
/** A page that only waits, as for a database, takes no longer beside others. */
const MIN_SLOWDOWN = 2;

/** Whether the page takes long for the probe's rate, and requests for it wait for each other. */
export async function isCostlyPage(
  link: Pick<AgentLink, "ask">,
  request: Request,
  { everyMs, deadlineMs }: Pick<ProbeSpec, "everyMs" | "deadlineMs">,
  signal: AbortSignal,
): Promise<boolean> {
  let fastestMs = Number.POSITIVE_INFINITY;
  for (let tries = 0; tries < TRIES; tries++) {
    const { code, tookMs } = await tryOnce(link, request, deadlineMs, signal);
    if (code !== SAMPLE.ok || tookMs < MAX_BUSY_SHARE * everyMs) return false;
    fastestMs = Math.min(fastestMs, tookMs);
  }
  const usual = { request, deadlineMs };
  const question = { op: "crowd", request, deadlineMs, count: TRIES, usual } as const;
  const { timesMs = [] } = await retryRead(() => link.ask(question, signal), signal);
  return timesMs.length < TRIES || Math.max(...timesMs) >= MIN_SLOWDOWN * fastestMs;
}
