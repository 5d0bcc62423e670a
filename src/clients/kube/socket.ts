// WebSockets to an API server, over the same agents as all other calls.
import type { IncomingMessage } from "node:http";
import type { Agent } from "node:https";
import type { WebSocket } from "ws";

export interface SocketOptions {
  readonly agent: Agent;
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
}

/**
 * Returns an open socket, or the server's response if it refuses the upgrade. Rejects with the
 * connection error, also on abort.
 */
export async function dialSocket(
  url: URL,
  protocol: string,
  { agent, headers }: SocketOptions,
  signal: AbortSignal,
): Promise<WebSocket | IncomingMessage> {
  const { WebSocket } = await import("ws");
  signal.throwIfAborted();
  const answered = Promise.withResolvers<WebSocket | IncomingMessage>();
  const socket = new WebSocket(url, [protocol], {
    agent,
    headers: { ...headers, "User-Agent": "firedrill" },
    perMessageDeflate: false,
  });
  const stop = (): void => socket.terminate();
  signal.addEventListener("abort", stop, { once: true });
  socket.on("open", () => {
    // Messages that arrive before a listener is attached would be lost.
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
