// The live page's server. Updates use a WebSocket: browsers allow six HTTP connections to a host,
// so six tabs with event streams would block Stop.
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { text as readText } from "node:stream/consumers";
import { WebSocketServer } from "ws";
import { readScript } from "../../../system/read-script.ts";
import { sha256 } from "../../../util/digest.ts";
import { randomHex } from "../../../util/random.ts";
import type { Links } from "./protocol.ts";

const CLIENT = readScript(import.meta.url, "client.js");
/** Any port, because an SSH tunnel may use another. */
const LOOPBACK_HOST = /^(127\.0\.0\.1|localhost)(:\d+)?$/;
const MAX_BODY_BYTES = 16_384;
/** A viewer that falls this far behind is dropped, and reconnects. */
const MAX_BACKLOG_BYTES = 2 ** 21;
const HEADERS = {
  "cache-control": "no-store",
  "referrer-policy": "same-origin",
  "x-content-type-options": "nosniff",
  // Styles are inline because the report brings its own when it replaces the page.
  "content-security-policy":
    "default-src 'none'; script-src 'self'; connect-src 'self'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
};

export interface Site {
  readonly page: (canAct: boolean) => string;
  /** Returns the reason for a refusal, or null. */
  readonly act: (body: string) => string | null;
}

export interface LiveServer {
  readonly links: Links;
  /** Sends the regions that changed. An empty update tells pages that the runner is alive. */
  readonly publish: (regions: Readonly<Record<string, string>>) => void;
  /** Sends the final pages by their links, and waits until every viewer has them. */
  readonly finish: (pages: Readonly<Record<string, string>>) => Promise<void>;
}

type Reply = readonly [status: number, body: string, type?: string];

export async function startServer(site: Site): Promise<LiveServer> {
  const tokens = { control: randomHex(16), watch: randomHex(16) };
  const shown: Record<string, string> = {};
  const viewers = new WebSocketServer({ noServer: true, maxPayload: 1024 });
  const server = createServer((request, response) => {
    void respond(request, tokens, site).then(
      ([status, body, type = "plain"]) =>
        response
          .writeHead(status, { ...HEADERS, "content-type": `text/${type}; charset=utf-8` })
          .end(body),
      () => response.destroy(),
    );
  });
  server.on("upgrade", (request, socket, head) => {
    if (admit(request, tokens)?.path !== "events") return void socket.destroy();
    viewers.handleUpgrade(request, socket, head, (viewer) => {
      viewer.on("error", () => viewer.terminate());
      viewer.send(JSON.stringify({ regions: shown }));
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const broadcast = (message: object): void => {
    const text = JSON.stringify(message);
    for (const viewer of viewers.clients)
      if (viewer.bufferedAmount > MAX_BACKLOG_BYTES) viewer.terminate();
      else viewer.send(text);
  };
  return {
    links: { control: `${origin}/${tokens.control}/`, watch: `${origin}/${tokens.watch}/` },
    publish: (regions) => {
      broadcast({
        regions: Object.fromEntries(
          Object.entries(regions).filter(([id, html]) => shown[id] !== html),
        ),
      });
      Object.assign(shown, regions);
    },
    finish: async (pages) => {
      server.close();
      broadcast({ pages });
      const closed = [...viewers.clients].map((viewer) => once(viewer, "close"));
      for (const viewer of viewers.clients) viewer.close();
      await Promise.allSettled(closed);
    },
  };
}

/** Null for a wrong token, and for a request that another site made the browser send. */
function admit(
  { url = "", method, headers }: IncomingMessage,
  tokens: Links,
): { readonly canAct: boolean; readonly path: string } | null {
  const { host = "", origin, upgrade } = headers;
  const isNavigation = method === "GET" && upgrade === undefined && origin === undefined;
  if (!LOOPBACK_HOST.test(host) || !(isNavigation || origin === `http://${host}`)) return null;
  const [, token = "", path = ""] = /^\/(\w+)\/([^?]*)/.exec(url) ?? [];
  // Comparing digests keeps the time of a comparison from revealing the token.
  const matches = (known: string): boolean => sha256(known) === sha256(token);
  return matches(tokens.control) || matches(tokens.watch)
    ? { canAct: matches(tokens.control), path }
    : null;
}

async function respond(request: IncomingMessage, tokens: Links, site: Site): Promise<Reply> {
  const admitted = admit(request, tokens);
  if (admitted === null) return [403, "Open the whole link that firedrill run --web printed."];
  const route = `${request.method} /${admitted.path}`;
  if (route === "GET /") return [200, site.page(admitted.canAct), "html"];
  if (route === "GET /client.js") return [200, CLIENT, "javascript"];
  if (route !== "POST /act") return [404, "Not found."];
  if (!admitted.canAct) return [403, "This link can only watch."];
  if (!(Number(request.headers["content-length"]) <= MAX_BODY_BYTES))
    return [413, "The request is too large."];
  const refusal = site.act(await readText(request));
  return refusal === null ? [200, ""] : [409, refusal];
}
