// Reads a request's target from its label, which is all that journals up to 0.6 hold.
// Frozen: it follows the labels of those versions, and not today's.
import type { ProbePlaced, RequestTarget } from "../core/records/customers.ts";

/** "GET https://web:8443/healthz", "gRPC cart:7070 (UNIMPLEMENTED)" or "TCP web:80". */
const LABEL = /^(\S+) (?:(\w+):\/\/)?([^/ ]+)(\S*)/;

const PROTOCOLS: ReadonlyMap<string, RequestTarget["protocol"]> = new Map([
  ["TCP", "tcp"],
  ["PostgreSQL", "postgres"],
  ["Redis", "redis"],
  ["gRPC", "grpc"],
]);

/** Returns a journaled probe with its request's target, taken from the label if it has none. */
export function withRequestTarget(
  placed: Omit<ProbePlaced, keyof RequestTarget> & Partial<RequestTarget>,
): ProbePlaced {
  const { protocol, host } = placed;
  return protocol === undefined || host === undefined
    ? { ...placed, ...parseLabel(placed.request) }
    : { ...placed, protocol, host };
}

function parseLabel(label: string): RequestTarget {
  const [, word = "", scheme, host = "", path = ""] = LABEL.exec(label) ?? [];
  return {
    protocol: PROTOCOLS.get(word) ?? (scheme === "https" ? "https" : "http"),
    host,
    ...(word === "GET" && { pagePath: path }),
  };
}
