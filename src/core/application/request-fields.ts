// The fields of an HTTP request, shared by the probes `http` and `service` and a suite's requests.

import { z } from "zod";
import { say } from "../../text/say.ts";
import type { Permission } from "../kube/permission.ts";

export const envSource = z.strictObject({ env: z.string().min(1) });
export const secretSource = z.strictObject({
  secret: z.string().regex(/^[a-z0-9-]+\/[a-z0-9.-]+$/, "write NAMESPACE/NAME, such as shop/login"),
  key: z.string().min(1),
});

const SOURCE = "{ env: NAME }, { file: PATH } or { secret: NAMESPACE/NAME, key: KEY }";
const source = z.union([envSource, z.strictObject({ file: z.string().min(1) }), secretSource], {
  error: `write ${SOURCE}`,
});
/** The source of a secret value. */
export type Source = z.output<typeof source>;

/** The fields that may hold secrets. `forms` describes the sources that `from` accepts. */
export function createCredentialFields<T extends Source>(from: z.ZodType<T>, forms: string) {
  return {
    headers: z
      .record(
        z.string().regex(/^[\w-]+$/),
        z.union([z.string(), from], { error: `write a string, or ${forms}` }),
      )
      .optional()
      .describe(
        `Request headers by name. Each value is a string, or ${forms}. They are never written to the journal.`,
      ),
    bearerToken: from.optional().describe(`A bearer token for the Authorization header: ${forms}.`),
    basicAuth: z
      .strictObject({
        user: z.union([z.string(), from]).describe(`A string, or ${forms}.`),
        password: from.describe(`${forms}.`),
      })
      .optional()
      .describe("The user and password for HTTP basic authentication."),
  };
}

export const requestFields = {
  method: z
    .enum(["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"])
    .optional()
    .describe("Without it, GET."),
  ...createCredentialFields(source, SOURCE),
  body: z.string().max(65_536).optional().describe("The body to send with each request."),
  expectText: z
    .string()
    .min(1)
    .optional()
    .describe("Text that must appear in the first MiB of the response."),
  host: z
    .string()
    .regex(/^[\w.-]+(:\d+)?$/, "write a host name, such as shop.example.org")
    .optional()
    .meta({ examples: ["shop.example.org"] })
    .describe("The Host header and the TLS server name, if they differ from the address."),
  ca: source.optional().describe("The CA certificate to trust, in PEM, such as { file: ca.crt }."),
  clientCertificate: z
    .strictObject({
      cert: source.describe("The certificate, such as { file: client.crt }."),
      key: source.describe("Its private key."),
    })
    .optional()
    .describe("A client certificate and its key, in PEM."),
  insecure: z.boolean().optional().describe("Skip verification of the server's certificate."),
  connection: z
    .enum(["new", "kept", "mixed"])
    .optional()
    .describe(
      "new, the default: a connection for each request. kept: connections stay open, and hang when their server's machine dies. mixed: every third request uses a kept connection, which is dropped when it times out.",
    ),
};

/** Whether a value, at any depth of a request's settings, stands for a secret. */
export function isSource(value: unknown): value is Source {
  return source.safeParse(value).success;
}

/** Lists the sources in some values and in everything below them. */
function listSources(values: readonly unknown[]): readonly Source[] {
  return values.flatMap((value) => {
    if (typeof value !== "object" || value === null) return [];
    return isSource(value) ? [value] : listSources(Object.values(value));
  });
}

export function listSourcePermissions(sources: readonly Source[]): readonly Permission[] {
  return sources.flatMap((each): readonly Permission[] => {
    if (!("secret" in each)) return [];
    const [namespace, name] = each.secret.split("/");
    const purpose = say`read a request's credentials`;
    return [{ verbs: ["get"], on: "secrets", namespace, name, purpose }];
  });
}

type Fields = Readonly<Record<string, unknown>>;

interface Credentials {
  readonly headers?: Fields | undefined;
  readonly form?: Fields | undefined;
  readonly json?: Fields | undefined;
  readonly basicAuth?: Fields | undefined;
  readonly clientCertificate?: Fields | undefined;
  readonly bearerToken?: Source | undefined;
  readonly ca?: Source | undefined;
}

/** Lists the sources that one request reads. A map of fields is never a source itself. */
export function listRequestSources(request: Credentials): readonly Source[] {
  const { headers, form, json, basicAuth, clientCertificate, bearerToken, ca } = request;
  const maps = [headers, form, json, basicAuth, clientCertificate];
  return listSources([bearerToken, ca, ...maps.flatMap((each) => Object.values(each ?? {}))]);
}
