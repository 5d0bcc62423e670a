// Keepalive behaviour of a member channel. A plain HTTP/2 server is enough, since pings are not
// part of etcd's API.
import {
  createServer,
  type Http2Server,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from "node:http2";
import type { AddressInfo } from "node:net";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { connectEtcd, type EtcdClients } from "./client.ts";

const UNIMPLEMENTED = "12";
let server: Http2Server;
let clients: EtcdClients;
let answering: boolean;
let pings: number;
let session: ServerHttp2Session | null;
let called = Promise.withResolvers<null>();

beforeEach(async () => {
  [answering, pings, session, called] = [true, 0, null, Promise.withResolvers<null>()];
  server = createServer();
  server.on("session", (opened) => {
    session = opened;
    opened.on("ping", () => {
      pings += 1;
    });
  });
  server.on("stream", (stream: ServerHttp2Stream) => {
    called.resolve(null);
    stream.on("error", () => undefined);
    if (answering)
      stream.respond(
        { ":status": 200, "content-type": "application/grpc", "grpc-status": UNIMPLEMENTED },
        { endStream: true },
      );
  });
  const listening = Promise.withResolvers<null>();
  server.listen(0, "127.0.0.1", () => listening.resolve(null));
  await listening.promise;
  const { port } = server.address() as AddressInfo;
  clients = connectEtcd({
    members: [{ name: "m1", clientUrl: `http://127.0.0.1:${port}` }],
    tls: null,
    kube: null,
  });
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
});
afterEach(() => {
  vi.useRealTimers();
  clients[Symbol.dispose]();
  session?.destroy();
  server.close();
});

/**
 * Waits for the client to answer a ping, which means that everything it sent earlier has arrived.
 */
async function flushClient(): Promise<void> {
  const answered = Promise.withResolvers<null>();
  session?.ping(() => answered.resolve(null));
  await answered.promise;
}

async function pass(minutes: number): Promise<void> {
  for (let n = 0; n < minutes * 6; n += 1) {
    await vi.advanceTimersByTimeAsync(10_000);
    await flushClient();
  }
}

test("an idle channel does not ping, since etcd would disconnect it (too_many_pings)", async () => {
  await expect(clients.of("m1").status(1000)).rejects.toThrow();
  await pass(2);
  expect(pings).toBe(0);
});

test("a channel pings during a call, to detect a member that vanished silently", async () => {
  answering = false;
  const waiting = clients.of("m1").status(600_000);
  waiting.catch(() => undefined);
  await called.promise;
  await pass(1);
  expect(pings).toBeGreaterThan(1);
});
