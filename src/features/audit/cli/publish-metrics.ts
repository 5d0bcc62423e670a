// Publishes metrics to Prometheus through a Pushgateway or a scrape endpoint.
import { once } from "node:events";
import { createServer } from "node:http";
import type { Io } from "../../../app/io.ts";
import { createError, errorLine, errorText } from "../../../core/errors.ts";
import { webRequest } from "../../../system/web-request.ts";
import { say } from "../../../text/say.ts";
import { bestEffort } from "../../../util/attempt.ts";
import { deadline, sleep } from "../../../util/clock.ts";
import { pathBelow, secretRoot } from "../app/private-link.ts";

const CONTENT_TYPE = { "content-type": "text/plain; version=0.0.4; charset=utf-8" };
const PUSH_MS = 30_000;
/** Reading a large fleet outlasts a scrape timeout and costs one request per cluster. */
const READ_EVERY_MS = 300_000;
const AFTER_FAILURE_MS = 30_000;

/** Replaces the group's metrics. A bare address gets the group job="firedrill". */
export async function pushMetrics(
  gateway: string,
  text: string,
  signal: AbortSignal,
): Promise<void> {
  const url = URL.parse(
    gateway.includes("/metrics/job")
      ? gateway
      : `${gateway.replace(/\/+$/, "")}/metrics/job/firedrill`,
  );
  if (url === null || !/^https?:$/.test(url.protocol))
    throw createError(
      "USAGE",
      say`--push takes a URL`,
      say`for example: --push http://pushgateway:9091`,
    );
  using limit = deadline(say`pushing the metrics`, PUSH_MS, signal);
  const why = await webRequest(url, {
    method: "PUT",
    headers: CONTENT_TYPE,
    body: text,
    signal: limit.signal,
  }).then(({ ok, status }) => (ok ? null : say`status ${`${status}`}`), errorText);
  if (why !== null)
    throw createError(
      "TOOL_FAILED",
      say`could not push the metrics to the Pushgateway at ${url.host}: ${why}`,
      say`check the URL passed to --push`,
    );
}

export interface Listen {
  /** Empty for every interface. Null for loopback, behind a secret link. */
  readonly address: string | null;
  readonly port: number;
}

/**
 * Serves /metrics until interrupted. While `read` fails, it serves the last result, whose aging
 * timestamps trigger the alert.
 */
export async function serveMetrics(
  io: Io,
  { address, port }: Listen,
  read: () => Promise<string>,
): Promise<void> {
  let text: string | null = null;
  const [host, root] = address === null ? ["127.0.0.1", secretRoot()] : [address, "/"];
  const server = createServer(({ url = "" }, response) => {
    if (pathBelow(root, url) !== "metrics") response.writeHead(404).end();
    else if (text === null) response.writeHead(503).end("the bucket has not been read yet\n");
    else response.writeHead(200, CONTENT_TYPE).end(text);
  });
  await once(server.listen(port, host.replace(/^\[|\]$/g, "") || undefined), "listening").catch(
    (error: unknown) => {
      throw createError(
        "PORT_TAKEN",
        say`cannot listen on port ${port}: ${errorText(error)}`,
        say`choose another port with --listen`,
      );
    },
  );
  io.stderr.write(`serving metrics at http://${host || "0.0.0.0"}:${port}${root}metrics\n`);
  while (!io.interrupted.aborted) {
    let pauseMs = READ_EVERY_MS;
    try {
      text = await read();
    } catch (error) {
      io.stderr.write(`warning: ${errorLine(error)}\n`);
      pauseMs = AFTER_FAILURE_MS;
    }
    await bestEffort(sleep(pauseMs, io.interrupted));
  }
  server.close();
  server.closeAllConnections();
}
