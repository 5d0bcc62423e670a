// The settings of a request, shared by the probes `http` and `service`.

import { z } from "zod";
import {
  listRequestSources,
  listSourcePermissions,
  requestFields,
} from "../../core/application/request-fields.ts";
import type { TokenRule } from "../../core/application/team-requests.ts";
import type { Permission } from "../../core/kube/permission.ts";
import { PROTOCOLS, type RequestTarget } from "../../core/records/customers.ts";
import type { Request } from "./attempt.ts";
import { GRPC_REFUSALS } from "./grpc-refusals.ts";

const shape = z.object({
  ...requestFields,
  url: z.string(),
  status: z.number().optional(),
  form: z.record(z.string(), z.unknown()).optional(),
  json: z.record(z.string(), z.unknown()).optional(),
  redirectsTo: z.string().nullable().optional(),
  /** A steady 4xx before the fault becomes the expected status. */
  anyAnswer: z.boolean().optional(),
  /** Nothing named this page, so any failure before the fault only rules it out. */
  isGuessedPage: z.boolean().optional(),
});
type PlainSettings = z.output<typeof shape>;

/** The settings that only a request from the suite has, and not one that Firedrill chose. */
export interface TeamSettings {
  readonly workload: string;
  readonly isWrite: boolean;
  readonly everyMs: number;
  /** Replaces the probe's deadline. */
  readonly deadlineMs?: number | undefined;
  readonly login?: LoginSettings | undefined;
  /** The answer that it got without the login, before the fault. */
  readonly loggedOut?: Request["loggedOut"];
}

export interface LoginSettings {
  readonly settings: PlainSettings;
  readonly deadlineMs: number;
  readonly token?: TokenRule | undefined;
}

const withTeam = shape.extend({ team: z.custom<TeamSettings>().optional() });
export type RequestSettings = z.output<typeof withTeam>;

export function requestSettings(params: Readonly<Record<string, unknown>>): RequestSettings {
  return withTeam.parse(params);
}

export function secretPermissions(
  params: Readonly<Record<string, unknown>>,
): readonly Permission[] {
  return listSourcePermissions(listRequestSources(z.object(requestFields).parse(params)));
}

const PROTOCOL_NAMES: Readonly<Record<string, string>> = {
  "tcp:": "TCP",
  "postgres:": "PostgreSQL",
  "redis:": "Redis",
  "grpc:": "gRPC",
  "grpcs:": "gRPC",
};

interface TriedRequest {
  readonly url: string;
  readonly method?: string | undefined;
  readonly status?: number | null | undefined;
  readonly anyAnswer?: boolean | undefined;
}

/**
 * Names a request: "GET http://web/healthz", "GET http://api/ (404)" if that status was taken as an
 * answer, "gRPC cart:7070", "Redis cache:6379" or "TCP web:80". Credentials and the query may hold
 * secrets, and are left out.
 */
export function describeRequest(request: TriedRequest): string {
  const { protocol, host, pathname } = new URL(request.url);
  const name = PROTOCOL_NAMES[protocol];
  if (name !== undefined && name !== "gRPC") return `${name} ${host}`;
  const sent =
    name === undefined
      ? `${request.method ?? "GET"} ${protocol}//${host}${pathname}`
      : `${name} ${host}${pathname.replace(/\/$/, "")}`;
  const refusal = findExpectedRefusal(request);
  return refusal === undefined ? sent : `${sent} (${refusal})`;
}

/** Returns a request's protocol, host and page, without credentials or query. */
export function readRequestTarget({ url, method = "GET" }: TriedRequest): RequestTarget {
  const { protocol: scheme, host, pathname } = new URL(url);
  const protocol = PROTOCOLS.find((each) => `${each}:` === scheme) ?? "tcp";
  const isPage = (protocol === "http" || protocol === "https") && method === "GET";
  return { protocol, host, ...(isPage && { pagePath: pathname }) };
}

/** The error that counts as this request's answer, such as "404". */
export function findExpectedRefusal({ url, status, anyAnswer }: TriedRequest): string | undefined {
  const name = PROTOCOL_NAMES[new URL(url).protocol];
  if (name === "gRPC") return GRPC_REFUSALS[String(status)];
  return name === undefined && anyAnswer === true && (status ?? 0) >= 400
    ? String(status)
    : undefined;
}
