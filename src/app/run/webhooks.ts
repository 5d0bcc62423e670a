// Sends notices to the webhooks in the cluster's profile and to FIREDRILL_WEBHOOK_URL. URLs never
// appear in messages, journals or reports.
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import {
  DeliveryError,
  WEBHOOK_FORMATS,
  type Webhook,
  type WebhookFormat,
  type WebhookSource,
} from "../../core/records/notice.ts";
import type { Target } from "../../core/target/target.ts";
import { webhookBody } from "../../report/run/webhook-body.ts";
import { webRequest } from "../../system/web-request.ts";
import { type Language, say } from "../../text/say.ts";
import { bestEffort } from "../../util/attempt.ts";
import { wallNow } from "../../util/clock.ts";
import { savedText } from "../../util/files/decode-text.ts";
import { systemCode } from "../../util/files/write-error.ts";
import type { Io } from "../io.ts";

/** HTTP statuses worth retrying. */
const TRANSIENT: ReadonlySet<number> = new Set([408, 429, 500, 502, 503, 504]);

type WebhookContext = Pick<Io, "cwd" | "env">;

/**
 * All webhooks for a run on this target. Configuration errors surface only on sending, so that they
 * can't block an undo.
 */
export function webhooksFor(
  io: WebhookContext,
  target: Pick<Target, "webhooks">,
  language: Language,
): readonly Webhook[] {
  const sources = [...(target.webhooks ?? []), ...envWebhook(io.env)];
  return sources.map(({ url, format }, index) => ({
    name: `webhook ${index + 1} (${format})`,
    language,
    send: (notice, signal) =>
      post(readWebhookUrl(url, io), webhookBody(notice, parseFormat(format), language), signal),
  }));
}

/** The webhook from the environment, which applies to every target. */
function envWebhook(
  env: Io["env"],
): readonly { readonly url: WebhookSource["url"]; readonly format: string }[] {
  const [file, format = "json"] = [
    env["FIREDRILL_WEBHOOK_URL_FILE"],
    env["FIREDRILL_WEBHOOK_FORMAT"],
  ];
  if (file !== undefined) return [{ format, url: { file } }];
  return env["FIREDRILL_WEBHOOK_URL"] === undefined
    ? []
    : [{ format, url: { variable: "FIREDRILL_WEBHOOK_URL" } }];
}

function parseFormat(asked: string): WebhookFormat {
  const format = WEBHOOK_FORMATS.find((each) => each === asked);
  if (format !== undefined) return format;
  throw new DeliveryError(
    say`FIREDRILL_WEBHOOK_FORMAT "${asked}" is not a format; use ${WEBHOOK_FORMATS.join(", ")}`,
  );
}

function readWebhookUrl(source: WebhookSource["url"], { cwd, env }: WebhookContext): URL {
  const where = "variable" in source ? source.variable : `"${source.file}"`;
  let text: string | undefined;
  try {
    text =
      "variable" in source
        ? env[source.variable]
        : savedText(readFileSync(resolve(cwd, source.file)));
  } catch (error) {
    throw new DeliveryError(
      say`${where} cannot be read (${systemCode(error) ?? "unknown"})`,
      error,
    );
  }
  if (text === undefined) throw new DeliveryError(say`${where} is not set`);
  const url = URL.parse(text.trim());
  if (url === null || !/^https?:$/.test(url.protocol))
    throw new DeliveryError(say`${where} has no URL that begins with https://`);
  return url;
}

/**
 * Only a 2xx response counts as delivered. Following a redirect would send the notice to another
 * recipient.
 */
async function post(url: URL, body: string, signal: AbortSignal): Promise<void> {
  const headers = { "content-type": "application/json" };
  const response = await webRequest(url, { method: "POST", headers, body, signal }).catch(
    (error: unknown) => {
      throw new DeliveryError(
        say`it cannot be reached (${systemCode(error) ?? say`no connection`})`,
        error,
        0,
      );
    },
  );
  await bestEffort(response.body?.cancel());
  if (response.ok) return;
  const retryAfterMs = TRANSIENT.has(response.status)
    ? requestedPauseMs(response.headers.get("retry-after") ?? "")
    : null;
  throw new DeliveryError(
    say`it returned HTTP ${String(response.status)}`,
    undefined,
    retryAfterMs,
  );
}

/** Retry-After holds seconds or a date (RFC 9110, 10.2.3); 0 when it holds neither. */
function requestedPauseMs(header: string): number {
  const ms = /^\d+(\.\d+)?$/.test(header)
    ? Number(header) * 1000
    : Date.parse(header) - wallNow().getTime();
  return ms > 0 ? ms : 0;
}
