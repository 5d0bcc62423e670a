// Resolves a request's credentials from the environment, files and Secrets, and describes its
// failures.
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { createSecureContext } from "node:tls";
import { isSource, type Source } from "../../core/application/request-fields.ts";
import { createError, errorSummary } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import type { KubeObject } from "../../core/kube/objects.ts";
import { SAMPLE } from "../../core/probe.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import type { ProbeSetup } from "../protocol.ts";
import type { Answer, Request } from "./attempt.ts";
import { describeRequest, type RequestSettings, type TeamSettings } from "./fields.ts";

export interface Sources {
  readonly kube: Pick<KubeClient, "get"> | null;
  readonly shell: ProbeSetup["shell"];
}

export async function buildRequest(
  settings: RequestSettings,
  sources: Sources,
  signal: AbortSignal,
): Promise<Request> {
  const {
    url,
    method = "GET",
    status = null,
    expectText,
    host,
    bearerToken,
    basicAuth,
    clientCertificate,
  } = settings;
  const read = async (from: Source | string): Promise<string> =>
    typeof from === "string" ? from : readSource(from, sources, signal);
  const headers: Record<string, string> = { "user-agent": "firedrill", accept: "*/*" };
  const { body, type } = await buildBody(settings, read);
  if (type !== undefined) headers["content-type"] = type;
  for (const [name, value] of Object.entries(settings.headers ?? {}))
    headers[name.toLowerCase()] = await read(value);
  if (host !== undefined) headers["host"] = host;
  if (bearerToken !== undefined) headers["authorization"] = `Bearer ${await read(bearerToken)}`;
  if (basicAuth !== undefined)
    headers["authorization"] =
      `Basic ${Buffer.from(`${await read(basicAuth.user)}:${await read(basicAuth.password)}`).toString("base64")}`;
  if (body !== undefined) headers["content-length"] = String(Buffer.byteLength(body));
  const [broken] =
    Object.entries(headers).find(([, value]) => /[^\t\x20-\x7e\x80-\xff]/.test(value)) ?? [];
  if (broken !== undefined)
    throw createError(
      "GUARD_REFUSED",
      say`the header "${broken}" holds a line break or another character that HTTP forbids`,
      say`remove it`,
    );
  const tls = {
    ...(settings.ca !== undefined && { ca: await read(settings.ca) }),
    ...(clientCertificate !== undefined && {
      cert: await read(clientCertificate.cert),
      key: await read(clientCertificate.key),
    }),
    rejectUnauthorized: settings.insecure !== true,
  };
  try {
    createSecureContext(tls);
  } catch (error) {
    throw createError(
      "GUARD_REFUSED",
      say`the client certificate can't be used: ${errorSummary(error)}`,
      say`provide the certificate and its matching key in PEM format`,
    );
  }
  return {
    url,
    method,
    headers,
    body,
    status,
    expectText,
    tls,
    connection: settings.connection ?? "new",
    redirectsTo: settings.redirectsTo,
    ...(settings.team && (await buildTeamFields(settings.team, sources, signal))),
  };
}

async function buildTeamFields(
  { workload, isWrite, login, loggedOut }: TeamSettings,
  sources: Sources,
  signal: AbortSignal,
): Promise<Pick<Request, "isWrite" | "login" | "loggedOut">> {
  if (login === undefined) return { isWrite };
  const { settings, ...rest } = login;
  const request = await buildRequest(settings, sources, signal);
  return { isWrite, loggedOut, login: { ...rest, id: workload, request } };
}

/** Encodes a form or JSON body after its secrets were read, so that they may hold any character. */
async function buildBody(
  { body, form, json }: RequestSettings,
  read: (from: Source) => Promise<string>,
): Promise<{ readonly body: string | undefined; readonly type?: string }> {
  const fillFields = (fields: object): Promise<[string, unknown][]> =>
    Promise.all(
      Object.entries(fields).map(
        async ([name, value]): Promise<[string, unknown]> => [name, await fill(value)],
      ),
    );
  const fill = async (value: unknown): Promise<unknown> => {
    if (typeof value !== "object" || value === null) return value;
    if (isSource(value)) return read(value);
    return Array.isArray(value)
      ? Promise.all(value.map(fill))
      : Object.fromEntries(await fillFields(value));
  };
  if (json !== undefined)
    return {
      body: JSON.stringify(Object.fromEntries(await fillFields(json))),
      type: "application/json",
    };
  if (form === undefined) return { body };
  const fields = new URLSearchParams();
  for (const [name, value] of await fillFields(form)) fields.append(name, String(value));
  return { body: fields.toString(), type: "application/x-www-form-urlencoded" };
}

/**
 * Trimmed, since files and pasted values end with a line break, and may begin with a byte order
 * mark.
 */
export async function readSource(
  from: Source,
  { kube, shell }: Sources,
  signal: AbortSignal,
): Promise<string> {
  if ("env" in from) {
    const value = shell?.env[from.env]?.trim() ?? "";
    if (value === "")
      throw createError(
        "GUARD_REFUSED",
        say`the variable "${from.env}" is empty or not set`,
        say`export the environment variable before the run`,
      );
    return value;
  }
  if ("file" in from) {
    const text = await readFile(resolve(shell?.surroundings.folder ?? "", from.file), "utf8").catch(
      (error: unknown) => {
        throw createError(
          "GUARD_REFUSED",
          say`"${from.file}" can't be read: ${errorSummary(error)}`,
          say`correct the path`,
        );
      },
    );
    return text.trim();
  }
  if (kube === null)
    throw createError(
      "GUARD_REFUSED",
      say`a Secret can be read only when the target is a Kubernetes cluster`,
      say`use env or file`,
    );
  const [namespace = "", name = ""] = from.secret.split("/");
  const secret = await kube.get<KubeObject & { data?: Record<string, string> }>(
    "secrets",
    name,
    { namespace },
    signal,
  );
  const value = secret?.data?.[from.key];
  if (typeof value !== "string")
    throw createError(
      "GUARD_REFUSED",
      say`the Secret "${from.secret}" is missing, or lacks the key "${from.key}"`,
      say`check the values of "secret" and "key"`,
    );
  return Buffer.from(value, "base64").toString().trim();
}

export function describeFailure(
  request: Request,
  { code, detail }: Answer,
  deadlineMs: number,
): Text {
  const label = describeRequest(request);
  if (code === SAMPLE.deadline)
    return say`${label} got no answer within ${formatDuration(deadlineMs)}`;
  if (code === SAMPLE.dns)
    return say`${label}: the host name could not be resolved (${detail || say`timed out`})`;
  if (code === SAMPLE.wrongBody) return say`${label} returned a page without the expected text`;
  if (code === SAMPLE.loggedOut) return say`${label} returned ${detail}, as if it had no login`;
  if (code < SAMPLE.otherStatus) return `${label}: ${detail}`;
  const { status, redirectsTo } = request;
  if (typeof redirectsTo === "string")
    return say`${label} returned ${detail}, but not the expected redirect to ${redirectsTo}`;
  const expected = status ?? (redirectsTo === null ? "200–299" : "200–399");
  return say`${label} returned ${detail} instead of ${String(expected)}`;
}
