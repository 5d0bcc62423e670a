import { SAMPLE, type SampleCode } from "../../core/probe.ts";

/** Node's error codes for "nobody took the connection"; see the table of common system errors in Node's errors page. */
const REFUSED: ReadonlySet<string> = new Set(["ECONNREFUSED", "ECONNRESET", "EPIPE", "EHOSTUNREACH", "ENETUNREACH", "UND_ERR_SOCKET"]);

/** What an error of a socket or of fetch says about the other side. */
export function networkCode(error: unknown): SampleCode {
  for (let each: unknown = error; each instanceof Error; each = each.cause) {
    if ("code" in each && typeof each.code === "string" && REFUSED.has(each.code)) return SAMPLE.refused;
  }
  return SAMPLE.other;
}

/** fetch says only "fetch failed", and a connection that tried several addresses says nothing. */
export function rootCause(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const cause: unknown = error instanceof AggregateError ? error.errors[0] : error.cause;
  return cause === undefined ? error.message : rootCause(cause);
}
