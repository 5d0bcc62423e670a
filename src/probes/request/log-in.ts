// Sends a login, and reads the cookies and the token from its answer. It runs in the probing pod.
import type { IncomingHttpHeaders } from "node:http";
import type { TokenRule } from "../../core/application/team-requests.ts";
import { SAMPLE } from "../../core/probe.ts";
import { wallNow } from "../../util/clock.ts";
import type { Answer, Login, Request } from "./attempt.ts";
import { openSender, type SenderOptions } from "./send.ts";

/** The cookies or token from a login. Never journaled. */
export interface Credentials {
  readonly headers: Request["headers"];
  /** The bare values of the cookies and the token. */
  readonly secrets: readonly string[];
}

/** Node throws on any other character in a header. */
const HEADER_VALUE = /^[\x20-\x7e\x80-\xff]+$/;

/** `credentials` is null if the login failed, or its answer lacks the cookie or token. */
export async function logIn(
  { request, deadlineMs, token }: Login,
  options: SenderOptions,
): Promise<{ readonly answer: Answer; readonly credentials: Credentials | null }> {
  let headers: IncomingHttpHeaders = {};
  const chunks: Buffer[] = [];
  const sender = openSender(request, deadlineMs, {
    ...options,
    onResponse: (response) => {
      headers = response.headers;
      response.on("data", (chunk: Buffer) => chunks.push(chunk));
    },
  });
  const answer = await sender.send().finally(sender.close);
  if (answer.code !== SAMPLE.ok) return { answer, credentials: null };
  return { answer, credentials: readCredentials(headers, Buffer.concat(chunks).toString(), token) };
}

function readCredentials(
  given: IncomingHttpHeaders,
  body: string,
  rule: TokenRule | undefined,
): Credentials | null {
  const cookies = readCookies(given["set-cookie"] ?? []);
  const cookie = [...cookies].map((pair) => pair.join("=")).join("; ");
  const headers = HEADER_VALUE.test(cookie) ? { cookie } : null;
  const secrets = [...cookies.values()];
  if (rule === undefined) return headers && { headers, secrets };
  const found =
    rule.fromHeader === undefined
      ? readField(body, rule.fromField ?? "")
      : given[rule.fromHeader.toLowerCase()];
  if (typeof found !== "string" || !HEADER_VALUE.test(found)) return null;
  const token = found.startsWith(rule.prefix) ? found.slice(rule.prefix.length) : found;
  return {
    headers: { ...headers, [rule.header]: rule.prefix + token },
    secrets: [...secrets, token],
  };
}

/**
 * Returns the cookies that remain set. Their domain, path and Secure flag describe the public
 * address, and not the Service, so they are ignored.
 */
function readCookies(lines: readonly string[]): ReadonlyMap<string, string> {
  const cookies = new Map<string, string>();
  for (const line of lines) {
    const [, name, value = ""] = /^([^=;]+)=([^;]*)/.exec(line) ?? [];
    if (name === undefined) continue;
    if (value.trim() === "" || isExpired(line)) cookies.delete(name.trim());
    else cookies.set(name.trim(), value.trim());
  }
  return cookies;
}

function isExpired(line: string): boolean {
  const [, maxAge] = /;\s*max-age=(-?\d+)/i.exec(line) ?? [];
  if (maxAge !== undefined) return Number(maxAge) <= 0;
  return Date.parse(/;\s*expires=([^;]+)/i.exec(line)?.[1] ?? "") <= wallNow().getTime();
}

function readField(body: string, path: string): unknown {
  try {
    return path
      .split(".")
      .reduce<unknown>(
        (value, key) => (value as Record<string, unknown> | undefined)?.[key],
        JSON.parse(body),
      );
  } catch {
    // The parser's error quotes the body, which may hold the token.
    return undefined;
  }
}
