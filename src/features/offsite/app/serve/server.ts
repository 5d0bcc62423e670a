// Serves reports over HTTP, read-only. They are behind a secret link, or behind the team's login
// proxy.
import { once } from "node:events";
import { createServer, type IncomingMessage, type OutgoingHttpHeaders } from "node:http";
import { type AddressInfo, isIPv6 } from "node:net";
import { extname } from "node:path";
import { unescape as decodePath } from "node:querystring";
import { emit, type Io } from "../../../../app/io.ts";
import { createError, errorAndAdvice, errorText, FiredrillError } from "../../../../core/errors.ts";
import { markup } from "../../../../report/html/markup.ts";
import { htmlPage } from "../../../../report/html/page.ts";
import { sentence } from "../../../../text/layout.ts";
import { type Language, messageText, say, type Text } from "../../../../text/say.ts";
import { deadline } from "../../../../util/clock.ts";
import { sha256 } from "../../../../util/digest.ts";
import { redact } from "../../../../util/redact.ts";
import { pathBelow, secretRoot } from "../../../audit/app/private-link.ts";
import type { PageReader } from "./pages.ts";

export interface ServeOptions {
  readonly address: string;
  /** Zero picks a free port. */
  readonly port: number;
  /**
   * Names that the Host header may have besides loopback's, in lower case and without a port. With
   * none, there is no login proxy, and the link holds a secret.
   */
  readonly hosts: readonly string[];
  readonly language: Language;
}

interface Reply {
  readonly status: number;
  readonly type: string;
  readonly body: Buffer | string;
}

const HTML = "text/html; charset=utf-8";
const TEXT = "text/plain; charset=utf-8";
const TYPES: Readonly<Record<string, string>> = { ".html": HTML, ".json": "application/json" };
/** Without allow-same-origin, links would lose a login proxy's SameSite cookie. */
const POLICY =
  "default-src 'none'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; sandbox allow-same-origin";
const LOOPBACK = /^(localhost|127(\.\d+){3}|::1|\[::1\])$/;
/** Below the 30 s after which many proxies show an error of their own. */
const READ_WITHIN_MS = 25_000;

export function isLoopback(host: string): boolean {
  return LOOPBACK.test(host);
}

/** Serves until interrupted. Throws PORT_TAKEN. */
export async function servePages(
  io: Io,
  readPage: PageReader,
  options: ServeOptions,
  onListening: (url: string) => void,
): Promise<void> {
  const { address, port, hosts, language } = options;
  const root = hosts.length === 0 ? secretRoot() : "/";
  const read = shareReads(readPage, io.interrupted);
  const unavailable = (error: unknown): Reply => {
    const cause = redact(
      messageText(
        sentence(error instanceof FiredrillError ? errorAndAdvice(error) : errorText(error)),
        language,
      ),
    );
    emit(io, { type: "warning", text: cause });
    return errorPage(503, say`The reports can't be read`, cause, language);
  };
  // A login proxy forwards cookies and groups that can exceed the default of 16 KiB.
  const server = createServer({ maxHeaderSize: 65_536 }, (request, response) => {
    void answer(request, root, read, options)
      .catch(unavailable)
      .then((reply) => response.writeHead(reply.status, replyHeaders(reply)).end(reply.body));
  });
  await once(server.listen(port, address), "listening").catch((error: unknown) => {
    throw createError(
      "PORT_TAKEN",
      say`cannot listen on port ${`${port}`}: ${errorText(error)}`,
      say`choose another --port or --address`,
    );
  });
  onListening(
    `http://${isIPv6(address) ? `[${address}]` : address}:${(server.address() as AddressInfo).port}${root}`,
  );
  if (!io.interrupted.aborted) await once(io.interrupted, "abort");
  server.close();
  server.closeAllConnections();
}

type Read = (path: string) => ReturnType<PageReader>;

/**
 * Simultaneous requests for a page share one read. No result is kept, so none can outlive a failing
 * bucket.
 */
function shareReads(readPage: PageReader, signal: AbortSignal): Read {
  const pending = new Map<string, ReturnType<PageReader>>();
  const read: Read = async (path) => {
    using limit = deadline(say`waiting for the bucket`, READ_WITHIN_MS, signal);
    return await readPage(path, limit.signal);
  };
  return (path) => {
    const result = pending.get(path) ?? read(path).finally(() => pending.delete(path));
    pending.set(path, result);
    return result;
  };
}

async function answer(
  { method, url = "/", headers }: IncomingMessage,
  root: string,
  read: Read,
  { hosts, language }: ServeOptions,
): Promise<Reply> {
  if (method !== "GET" && method !== "HEAD") return { status: 405, type: TEXT, body: "" };
  // The kubelet's Host is the pod's address. The pod stays ready while the bucket fails, so that
  // readers see the cause.
  if (pathBelow("/", url) === "healthz") return { status: 200, type: TEXT, body: "ok\n" };
  // Prevents DNS rebinding. The port is ignored because tunnels and proxies change it.
  const host = (headers.host ?? "").toLowerCase().replace(/:\d+$/, "");
  if (!isLoopback(host) && !hosts.includes(host))
    return errorPage(
      403,
      say`Unknown host`,
      say`To reach this server as "${host}", add that host name with --allow-host.`,
      language,
    );
  const path = pathBelow(root, url);
  if (path === null)
    return errorPage(
      403,
      say`Wrong link`,
      say`Open the link that firedrill report serve printed when it started.`,
      language,
    );
  const page = decodePath(path) || "index.html";
  const body = await read(page);
  if (body !== null) return { status: 200, type: TYPES[extname(page)] ?? TEXT, body };
  const advice = say`A run has no report until it ends. If its runner died, run firedrill recover. Symbolic links are not served.`;
  return errorPage(404, say`No such report`, advice, language);
}

function errorPage(status: number, title: Text, text: Text, language: Language): Reply {
  return {
    status,
    type: HTML,
    body: htmlPage(title, markup`<main><h1>${title}</h1>\n<p>${text}</p></main>\n`, language),
  };
}

function replyHeaders({ type, body }: Reply): OutgoingHttpHeaders {
  // A stored page has the style sheet of the version that wrote it. Its own policy is not trusted,
  // since any writer can change it.
  const page = type === HTML ? body.toString() : "";
  const style = page
    .slice(page.indexOf("<style>") + "<style>".length, page.indexOf("</style>"))
    .replaceAll("\r\n", "\n");
  const digest = Buffer.from(sha256(style), "hex").toString("base64");
  return {
    allow: "GET, HEAD",
    "cache-control": "no-store",
    "content-length": Buffer.byteLength(body),
    "content-security-policy": `${POLICY}; style-src 'sha256-${digest}'`,
    "content-type": type,
    "cross-origin-resource-policy": "same-origin",
    "referrer-policy": "no-referrer",
    "x-content-type-options": "nosniff",
  };
}
