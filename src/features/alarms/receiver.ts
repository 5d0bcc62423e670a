// Receives Alertmanager webhooks during a drill and serves the acknowledgement page.
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { createError, errorLine, errorText } from "../../core/errors.ts";
import type { Alerting } from "../../core/records/alarm.ts";
import { markup } from "../../report/html/markup.ts";
import { parseLang } from "../../text/lang.ts";
import { LANGUAGES } from "../../text/languages.ts";
import { type Language, messageText, say } from "../../text/say.ts";
import { readBody } from "../../util/net/http-page.ts";
import { parseFiringAlerts } from "./alertmanager.ts";

const MAX_BYTES = 4 * 1024 ** 2;
const MAX_NAME_LENGTH = 100;

export interface ReceivedAlarm {
  readonly alert: string;
  /** The person who acknowledged it; null until then. */
  readonly by: string | null;
}

export interface ReceiverHandlers {
  /** The labels of one firing alert. */
  readonly onAlert: (labels: Readonly<Record<string, string>>) => void;
  /** False: there is no such alarm to acknowledge. */
  readonly onAcknowledged: (alert: string, by: string) => boolean;
  readonly arrived: () => readonly ReceivedAlarm[];
}

export interface Receiver extends AsyncDisposable {
  readonly url: string;
}

interface Answer {
  readonly status: number;
  readonly body: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Listens until it is disposed of. */
export async function openReceiver(
  { host, port }: NonNullable<Alerting["receiver"]>,
  handlers: ReceiverHandlers,
): Promise<Receiver> {
  const server = createServer((request, response) => {
    void answer(request, handlers)
      .catch((error: unknown): Answer => ({ status: 400, body: errorLine(error) }))
      .then((given) => send(response, given));
  });
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, host, resolve);
  }).catch((error: unknown) => {
    throw createError(
      "PORT_TAKEN",
      say`cannot listen for alarms on "${host}:${port}": ${errorText(error)}`,
      say`set spec.alerting.receiver to a local address and a free port`,
      error,
    );
  });
  const address = server.address() as AddressInfo;
  return {
    url: `http://${address.family === "IPv6" ? `[${address.address}]` : address.address}:${address.port}/`,
    [Symbol.asyncDispose]: async () => {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

async function answer(request: IncomingMessage, handlers: ReceiverHandlers): Promise<Answer> {
  const language =
    LANGUAGES[parseLang((request.headers["accept-language"] ?? "").split(/[,;]/)[0] ?? "") ?? "en"];
  if (request.method === "GET") {
    const policy =
      "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";
    const headers = {
      "Content-Type": "text/html; charset=utf-8",
      "Content-Security-Policy": policy,
    };
    return { status: 200, body: renderPage(handlers.arrived(), language), headers };
  }
  if (request.method !== "POST") return { status: 405, body: "", headers: { Allow: "GET, POST" } };
  if (Number(request.headers["content-length"] ?? 0) > MAX_BYTES)
    return { status: 413, body: messageText(say`The request is too large.`, language) };
  const body = await readBody(request, MAX_BYTES).then(String);
  if (request.url === "/acknowledge") {
    const form = new URLSearchParams(body);
    const by = (form.get("by") ?? "").trim().slice(0, MAX_NAME_LENGTH);
    if (by === "")
      return { status: 400, body: messageText(say`Add your name: by=NAME.`, language) };
    if (!handlers.onAcknowledged(form.get("alert") ?? "", by))
      return { status: 404, body: messageText(say`No such alarm has been raised.`, language) };
    return { status: 303, body: "", headers: { Location: "/" } };
  }
  const firing = parseFiringAlerts(body);
  if (firing === null)
    return {
      status: 400,
      body: messageText(say`This is not an Alertmanager webhook (version 4).`, language),
    };
  for (const labels of firing) handlers.onAlert(labels);
  return { status: 200, body: "" };
}

function send(
  response: ServerResponse,
  { status, body, headers = { "Content-Type": "text/plain; charset=utf-8" } }: Answer,
): void {
  response.writeHead(status, headers).end(body === "" ? "" : `${body}\n`);
}

function renderPage(arrived: readonly ReceivedAlarm[], language: Language): string {
  const form = (
    alert: string,
  ) => markup`<form method="post" action="/acknowledge"><input type="hidden" name="alert" value="${alert}">
<label>${say`Your name`} <input name="by" required maxlength="${MAX_NAME_LENGTH}" autocomplete="name"></label> <button>${say`Acknowledge`}</button></form>`;
  const list = arrived.map(
    ({
      alert,
      by,
    }) => markup`<li><strong>${alert}</strong> ${by === null ? form(alert) : say`acknowledged by ${by}`}</li>
`,
  );
  const alarmList =
    arrived.length === 0
      ? markup`<p>${say`No alarm has arrived yet.`}</p>`
      : markup`<p>${say`Firedrill received these alarms. The drill is waiting for you to acknowledge them.`}</p><ul>${list}</ul>`;
  const html = markup`<!doctype html>
<html lang="${language.lang}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>${say`Alarms of this drill`}</title><style>body{font:1.1rem/1.6 system-ui;max-width:40rem;margin:2rem auto;padding:0 1rem}</style></head>
<body><h1>${say`Alarms of this drill`}</h1>
${alarmList}
</body></html>`;
  return messageText(html.markup, language);
}
