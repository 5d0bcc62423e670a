// Types and helpers for one request of an `http` or `service` probe, shared by the code of every
// protocol.
import type { IncomingMessage } from "node:http";
import { isIP, type LookupFunction } from "node:net";
import type { ConnectionOptions } from "node:tls";
import type { TokenRule } from "../../core/application/team-requests.ts";
import { SAMPLE, type SampleCode } from "../../core/probe.ts";

/** A request with its credentials filled in. Never journaled. */
export interface Request {
  /** http, https, grpc, grpcs, postgres, redis, or tcp://HOST:PORT for a bare connection. */
  readonly url: string;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
  /** Null accepts 200 to 399, like a readiness probe. For gRPC it is a gRPC status. */
  readonly status: number | null;
  readonly expectText?: string | undefined;
  readonly tls: {
    readonly ca?: string | undefined;
    readonly cert?: string | undefined;
    readonly key?: string | undefined;
    readonly rejectUnauthorized: boolean;
  };
  readonly connection: "new" | "kept" | "mixed";
  /** The path of the only redirect that is an answer, perhaps with a final *. Null if none is. */
  readonly redirectsTo?: string | null | undefined;
  /** It changes data, so it is never sent again once the server may have seen it. */
  readonly isWrite?: boolean | undefined;
  /** The login whose session it uses. */
  readonly login?: Login | undefined;
  /** The answer that it gets without that session. */
  readonly loggedOut?: Pick<Answer, "code" | "detail"> | undefined;
}

export interface Login {
  /** Requests with the same id share a session. */
  readonly id: string;
  readonly request: Request;
  readonly deadlineMs: number;
  readonly token?: TokenRule | undefined;
}

export interface Answer {
  readonly code: SampleCode;
  /** The status, or the system's error. */
  readonly detail: string;
  /** The server said in its own protocol that it can't serve now. */
  readonly isUnavailable?: boolean;
  /** The status of a gRPC call that the server rejected. */
  readonly grpcStatus?: number;
}

export interface Attempt {
  /** The options of a new connection. Each call takes another source port. */
  readonly source: () => { readonly lookup: LookupFunction; readonly localPort?: number };
  /** The headers of the session at this moment. They replace the request's own. */
  readonly sessionHeaders?: (() => Request["headers"]) | undefined;
  readonly onResponse: ((response: IncomingMessage) => void) | undefined;
  readonly settle: (
    code: SampleCode,
    detail?: string,
    more?: Omit<Answer, "code" | "detail">,
  ) => void;
  readonly isSettled: () => boolean;
  /** Sends the request again within the same deadline. False if it was repeated too often. */
  readonly repeat: (afterMs?: number) => boolean;
  /** Runs when the attempt has its answer, is repeated, or has passed its deadline. */
  release: (isOk: boolean) => void;
}

export interface KeptConnection {
  readonly send: (attempt: Attempt) => void;
  readonly close: () => void;
}

const REFUSED = /^(ECONNREFUSED|EHOSTUNREACH|ENETUNREACH)$/;
export const RESET = /^(ECONNRESET|EPIPE)$/;
const TLS = /CERT|TLS|SSL|EPROTO|UNABLE_TO_/;
/** The source ports have come round to one that an older connection still holds. */
const PORT_TAKEN = /^(EADDRINUSE|EADDRNOTAVAIL)$/;
/** A connection that ends this soon after a request was closed before the server saw that. */
const RACE_MS = 50;

export function hostName(url: URL): string {
  return url.hostname.replace(/^\[|\]$/g, "");
}

export function tlsOptions({ headers, tls }: Request, url: URL): ConnectionOptions {
  const name = headers["host"]?.replace(/:\d+$/, "") ?? hostName(url);
  return { ...tls, ...(isIP(name) === 0 && { servername: name }) };
}

/**
 * Returns a test of whether a kept connection ended before the server took the request that is
 * being sent. A server's kernel resets a connection that is closed with a request unread.
 */
export function watchCloseRace(): (error?: NodeJS.ErrnoException) => boolean {
  let isEarly = true;
  const end = (): void => {
    isEarly = false;
  };
  // The immediates let the request leave first, and let a stalled process read what has arrived.
  setImmediate(() => setTimeout(() => setImmediate(end), RACE_MS));
  return (error) => isEarly || (error?.syscall !== undefined && RESET.test(error.code ?? ""));
}

export function fail(attempt: Attempt, error: NodeJS.ErrnoException): void {
  const cause = (
    error instanceof AggregateError ? error.errors[0] : error
  ) as NodeJS.ErrnoException;
  const name = cause.code ?? "";
  // Nothing was sent without a connection, so even a write may try another port.
  const isUnsent = cause.syscall !== "read" && cause.syscall !== "write";
  if (PORT_TAKEN.test(name) && isUnsent && attempt.repeat()) return;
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
