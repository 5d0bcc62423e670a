// The fields `login` and `requests` of a workload in a suite.

import { z } from "zod";
import {
  createCredentialFields,
  envSource,
  requestFields,
  secretSource,
} from "../../core/application/request-fields.ts";
import type { TeamLogin, TeamRequest } from "../../core/application/team-requests.ts";
import type { Path } from "../problem.ts";
import { span, text } from "./fields.ts";

const MAX_REQUESTS = 10;
const MAX_TIMEOUT_MS = 30_000;
const READ = { usualMs: 200, minMs: 50 };
const WRITE = { usualMs: 1000, minMs: 250 };
/** A rarer request could miss a whole drill. */
const MAX_EVERY_MS = 5000;
const READING_METHODS: ReadonlySet<string> = new Set(["GET", "HEAD", "OPTIONS"]);

const SOURCE = "{ env: NAME } or { secret: NAMESPACE/NAME, key: KEY }";
const source = z.union([envSource, secretSource], { error: `write ${SOURCE}` });
const headerName = z.string().regex(/^[\w-]+$/, "write a header's name, such as X-Auth-Token");

const callFields = {
  path: z
    .string()
    .regex(/^\/\S*$/, "write a path that starts with a slash and has no spaces")
    .meta({ description: "The path, with its query.", examples: ["/api/items"] }),
  service: z
    .string()
    .regex(/^(?:[a-z0-9-]+\/)?[a-z0-9-]+(?::[a-z0-9-]+)?$/, "write NAME or NAME:PORT")
    .optional()
    .describe("The Service, as NAME or NAME:PORT. Defaults to the workload's first for HTTP."),
  host: requestFields.host,
  ...createCredentialFields(source, SOURCE),
  body: requestFields.body,
  form: z
    .record(
      z.string(),
      z.union([z.string(), z.number(), z.boolean(), source], {
        error: `write a string, or ${SOURCE}`,
      }),
    )
    .optional()
    .describe(`Instead of body: the fields of a form. A value may be ${SOURCE}.`),
  json: z
    .record(z.string(), z.unknown())
    .optional()
    .describe(`Instead of body: a JSON object. A value at any depth may be ${SOURCE}.`),
  status: z
    .int()
    .min(200)
    .max(499)
    .optional()
    .describe("The expected status. Defaults to any 2xx, and for a login also to any 3xx."),
  expectText: requestFields.expectText,
  redirectsTo: z
    .string()
    .regex(/^\/(?:[^\s?*]+\*?)?$/, "write a path without a query, such as /notes or /notes/*")
    .optional()
    .describe("Expect a redirect to this path. A * at its end stands for any rest."),
  timeout: span()
    .refine((ms) => ms <= MAX_TIMEOUT_MS, { error: "a timeout can be 30s at most" })
    .optional()
    .describe("How long an answer may take. Defaults to the probe's deadline, or 10s for a login."),
};

type Call = z.output<z.ZodObject<typeof callFields>> & { readonly method?: string | undefined };
type Mistake = readonly [path: Path, message: string];

function listCallMistakes(call: Call): readonly Mistake[] {
  const [first, second] = (["body", "form", "json"] as const).filter((key) => key in call);
  const mistakes = Object.entries(call.json ?? {}).flatMap(([key, value]) =>
    listBadSources(value, ["json", key]),
  );
  if (second !== undefined) mistakes.push([[second], `set either ${first} or ${second}, not both`]);
  if (call.redirectsTo !== undefined && !isRedirect(call.status ?? 302))
    mistakes.push([["status"], "with redirectsTo, the status must be a redirect, such as 303"]);
  if (call.method === "HEAD" && call.expectText !== undefined)
    mistakes.push([["expectText"], "the answer to HEAD has no text; use GET"]);
  return mistakes;
}

/** Finds what was meant as a source, and would otherwise be sent as it is written. */
function listBadSources(value: unknown, path: Path): readonly Mistake[] {
  if (typeof value !== "object" || value === null) return [];
  if (!["env", "file", "secret", "key,secret"].includes(Object.keys(value).toSorted().join()))
    return Object.entries(value).flatMap(([key, inner]) =>
      listBadSources(inner, [...path, Array.isArray(value) ? Number(key) : key]),
    );
  return source.safeParse(value).success ? [] : [[path, `write ${SOURCE}`]];
}

function isRedirect(status: number): boolean {
  return status >= 300 && status < 400;
}

function report(mistakes: readonly Mistake[], context: z.RefinementCtx): void {
  for (const [path, message] of mistakes)
    context.addIssue({ code: "custom", path: [...path], message });
}

const writtenRequest = z.strictObject({
  method: requestFields.method.describe("Defaults to POST if it has a body, and else to GET."),
  ...callFields,
  writes: z
    .boolean()
    .optional()
    .describe("Whether it changes data. Defaults to true, except for GET, HEAD and OPTIONS."),
  every: span()
    .optional()
    .describe("How often to send it. Defaults to 1s if it writes, and else to 200ms."),
});

function toRequest(written: z.output<typeof writtenRequest>): TeamRequest {
  const { writes, every, timeout, ...call } = written;
  const hasBody = (call.body ?? call.form ?? call.json) !== undefined;
  const method = call.method ?? (hasBody ? "POST" : "GET");
  const isWrite = writes ?? !READING_METHODS.has(method);
  const everyMs = every ?? (isWrite ? WRITE : READ).usualMs;
  return { ...call, method, isWrite, everyMs, timeoutMs: timeout };
}

function listRequestMistakes(written: z.output<typeof writtenRequest>): readonly Mistake[] {
  const { method, isWrite, everyMs, status = 200, redirectsTo } = toRequest(written);
  const mistakes = [...listCallMistakes(written)];
  const { minMs } = isWrite ? WRITE : READ;
  if (everyMs < minMs || everyMs > MAX_EVERY_MS)
    mistakes.push([["every"], `this request can be sent every ${minMs}ms to 5s`]);
  if (!isWrite && method !== "POST" && !READING_METHODS.has(method))
    mistakes.push([["writes"], `a ${method} request always counts as a write`]);
  if (isRedirect(status) && redirectsTo === undefined)
    mistakes.push([["status"], "a redirect may lead to a login page; add redirectsTo: /PATH"]);
  return mistakes;
}

const token = z
  .strictObject({
    fromField: text()
      .optional()
      .meta({ description: "The field of the JSON answer.", examples: ["data.token"] }),
    fromHeader: headerName.optional().describe("Instead of fromField: the answer's header."),
    header: headerName.optional().describe("The header to send it in. Defaults to Authorization."),
    prefix: z
      .string()
      .regex(/^[ -~]*$/, "write a prefix in plain ASCII")
      .optional()
      .describe('The text before the token. Defaults to "Bearer " in Authorization.'),
  })
  .refine(({ fromField, fromHeader }) => (fromField === undefined) !== (fromHeader === undefined), {
    error: "a token needs either fromField or fromHeader",
  });

const writtenLogin = z.strictObject({
  method: z.enum(["GET", "POST"]).default("POST").describe("The method."),
  ...callFields,
  token: token
    .optional()
    .describe("Where the answer has a token. Without it, the answer must set a cookie."),
});

function toLogin({ timeout, token: rule, ...call }: z.output<typeof writtenLogin>): TeamLogin {
  const header = rule?.header?.toLowerCase() ?? "authorization";
  const prefix = rule?.prefix ?? (header === "authorization" ? "Bearer " : "");
  return { ...call, timeoutMs: timeout, token: rule && { ...rule, header, prefix } };
}

export const teamRequestFields = {
  login: writtenLogin
    .superRefine((written, context) => report(listCallMistakes(written), context))
    .transform(toLogin)
    .optional()
    .describe("One request whose cookies or token the workload's requests use."),
  requests: z
    .array(
      writtenRequest
        .superRefine((written, context) => report(listRequestMistakes(written), context))
        .transform(toRequest),
    )
    .min(1)
    .max(MAX_REQUESTS)
    .optional()
    .describe("Your own requests. They are sent during each drill, and count towards its row."),
};
