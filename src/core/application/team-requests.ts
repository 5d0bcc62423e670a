// The requests that a team lists for a workload in its suite, and the login before them.

import { listRequestSources, type Source } from "./request-fields.ts";

/** The fields that a request and a login share. */
export interface TeamCall {
  /** "NAME" or "NAMESPACE/NAME", with an optional ":PORT". */
  readonly service?: string | undefined;
  readonly method: "GET" | "HEAD" | "POST" | "PUT" | "PATCH" | "DELETE" | "OPTIONS";
  readonly path: string;
  readonly host?: string | undefined;
  readonly headers?: Record<string, string | Source> | undefined;
  readonly bearerToken?: Source | undefined;
  readonly basicAuth?: { readonly user: string | Source; readonly password: Source } | undefined;
  readonly body?: string | undefined;
  /** Each value of these two may be a source, in `json` at any depth. */
  readonly form?: Readonly<Record<string, unknown>> | undefined;
  readonly json?: Readonly<Record<string, unknown>> | undefined;
  readonly status?: number | undefined;
  readonly expectText?: string | undefined;
  readonly redirectsTo?: string | undefined;
  readonly timeoutMs?: number | undefined;
}

export interface TeamRequest extends TeamCall {
  readonly isWrite: boolean;
  readonly everyMs: number;
}

/** The token's place in a login's answer, and in later requests. One `from` field is set. */
export interface TokenRule {
  /** The keys of a JSON body, joined by dots. */
  readonly fromField?: string | undefined;
  readonly fromHeader?: string | undefined;
  readonly header: string;
  readonly prefix: string;
}

export interface TeamLogin extends TeamCall {
  readonly token?: TokenRule | undefined;
}

export interface TeamRequests {
  readonly login?: TeamLogin | undefined;
  readonly requests?: readonly TeamRequest[] | undefined;
}

/** Lists the variables and Secrets that the requests of these workloads read. */
export function listTeamSources(
  workloads: Readonly<Record<string, TeamRequests>> = {},
): readonly Source[] {
  return Object.values(workloads)
    .flatMap(({ login, requests = [] }) => [...(login ? [login] : []), ...requests])
    .flatMap(listRequestSources);
}

/** The most writes that the workloads' requests send in a span of time. */
export function countMaxWrites(
  workloads: Readonly<Record<string, TeamRequests>> | undefined,
  durationMs: number,
): number {
  return Object.values(workloads ?? {})
    .flatMap(({ requests = [] }) => requests.filter(({ isWrite }) => isWrite))
    .reduce((sum, { everyMs }) => sum + Math.ceil(durationMs / everyMs), 0);
}
