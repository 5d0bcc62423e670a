// WebSockets to an API server, through the agents that carry every other call.
import type { IncomingMessage } from "node:http";
import type { Agent } from "node:https";
import type { WebSocket } from "ws";
import { deferred } from "../../util/deferred.ts";

export interface SocketOptions {
  readonly agent: Agent;
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
}

/** One that is open, or the server's refusal to open one. Rejects with the error of the connection, also when the signal ends it. */
export async function dialSocket(
  url: URL,
  protocol: string,
  { agent, headers }: SocketOptions,
  signal: AbortSignal,
): Promise<WebSocket | IncomingMessage> {
  const { WebSocket } = await import("ws");
  signal.throwIfAborted();
  const answered = deferred<WebSocket | IncomingMessage>();
  const socket = new WebSocket(url, [protocol], { agent, headers: { ...headers, "User-Agent": "firedrill" }, perMessageDeflate: false });
  const stop = (): void => socket.terminate();
  signal.addEventListener("abort", stop, { once: true });
  socket.on("open", () => {
    // What comes before anybody listens would be lost.
    socket.pause();
    answered.resolve(socket);
  });
  socket.on("unexpected-response", (_request, response) => answered.resolve(response));
  socket.on("error", answered.reject);
  try {
    return await answered.promise;
  } finally {
    signal.removeEventListener("abort", stop);
  }
}
