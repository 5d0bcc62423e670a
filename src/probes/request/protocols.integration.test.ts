import { once } from "node:events";
import * as http2 from "node:http2";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { setImmediate } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { webServer } from "../../../test/support/web-server.ts";
import { SAMPLE } from "../../core/probe.ts";
import { watchCloseRace } from "./attempt.ts";
import { buildRequest } from "./build.ts";
import { describeRequest, type RequestSettings, readRequestTarget } from "./fields.ts";
import { openSender } from "./send.ts";

const { signal } = new AbortController();
const { ok, other, reset } = SAMPLE;

/** Returns a function that sends some requests in turn. */
async function openClient(
  settings: RequestSettings,
  options: Parameters<typeof openSender>[2] = {},
) {
  const request = await buildRequest(settings, { kube: null, shell: undefined }, signal);
  const sender = openSender(request, 20_000, options);
  onTestFinished(sender.close);
  return async (count = 1) => {
    const codes: number[] = [];
    while (codes.length < count) {
      codes.push((await sender.send()).code);
      await setImmediate();
    }
    return codes;
  };
}

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** The next request of its client goes to the kept connection, and is handled by `onReuse`. */
async function warmUpMixed(onReuse: (socket: Socket) => unknown) {
  const sockets: Socket[] = [];
  const server = await webServer(({ socket }, response) => {
    if (sockets.includes(socket)) onReuse(socket);
    else response.end(String(sockets.push(socket)));
  });
  onTestFinished(server[Symbol.dispose]);
  const send = await openClient({ url: `http://${server.host}`, connection: "mixed" });
  expect(await send(3)).toEqual([ok, ok, ok]);
  return { send, kept: sockets[0] };
}

test("a kept connection that is closed just as a request leaves is no failure", async () => {
  const { send, kept } = await warmUpMixed(() => undefined);
  kept?.destroy();
  expect(await send()).toEqual([ok]);
});

test.each([
  ["in its headers", (socket: Socket) => socket.end("HTTP/1.1 200 OK\r\n")],
  ["in its body", (socket: Socket) => socket.end("HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\nin")],
  [
    "while the server works on it",
    async (socket: Socket) => {
      const isRace = watchCloseRace();
      await expect.poll(() => isRace(), { timeout: 20_000 }).toBe(false);
      socket.destroy();
    },
  ],
])("a response on a kept connection that is cut %s is one failure", async (_name, cut) => {
  const { send } = await warmUpMixed(cut);
  expect(await send(4)).toEqual([reset, ok, ok, ok]);
});

test("no request waits behind a kept connection that hangs", async () => {
  const { send } = await warmUpMixed(() => undefined);
  void send();
  expect(await send(3)).toEqual([ok, ok, ok]);
});

test("a source port that is taken is no failure", async () => {
  using server = await webServer((_request, response) => void response.end());
  const ports = [Number(server.host.split(":")[1])];
  const send = await openClient(
    { url: `http://${server.host}` },
    { nextPort: () => ports.pop() ?? 0 },
  );
  expect(await send()).toEqual([ok]);
});

function postgresError(state: string, message: string): string {
  const fields = `SFATAL\0C${state}\0M${message}\0\0`;
  return `E\0\0\0${String.fromCodePoint(4 + fields.length)}${fields}`;
}

test.each([
  ["postgres", "R\0\0\0\x08\0\0\0\x03", ok],
  ["postgres", postgresError("28000", "no pg_hba.conf entry"), ok],
  ["postgres", postgresError("08P01", "no such database: postgres"), ok],
  ["postgres", postgresError("57P03", "the database system is starting up"), other],
  ["postgres", postgresError("53300", "sorry, too many clients already"), other],
  ["postgres", postgresError("08P01", "no more connections allowed"), other],
  ["postgres", postgresError("08P01", "server login has been failing, try again later"), other],
  ["postgres", postgresError("08P01", "query_wait_timeout"), other],
  ["postgres", postgresError("XX000", "pgpool is not accepting any new connections"), other],
  ["postgres", "ERROR\r\n", other],
  ["redis", "+PONG\r\n", ok],
  ["redis", "-NOAUTH Authentication required.\r\n", ok],
  ["redis", "-LOADING\r\n", other],
  ["redis", "-MASTERDOWN\r\n", other],
  ["redis", "", reset],
])("%s that answers %j has code %i", async (scheme, reply, code) => {
  const host = await listen(createServer((socket) => socket.on("data", () => socket.end(reply))));
  const send = await openClient({ url: `${scheme}://${host}` });
  expect(await send()).toEqual([code]);
});

/** The last answer repeats. A number is a gRPC status. */
async function grpcServer(answers: readonly (string | number)[]) {
  const sessions: http2.Http2Session[] = [];
  let calls = 0;
  const server = http2.createServer((_request, response) => {
    const answer = answers[calls++] ?? answers.at(-1);
    response.addTrailers({ "grpc-status": typeof answer === "number" ? answer : 0 });
    response.end(Buffer.from([0, 0, 0, 0, 2, 8, answer === "SERVING" ? 1 : 2]));
  });
  server.on("session", (session) => sessions.push(session));
  return { url: `grpc://${await listen(server)}/shop.Cart`, sessions };
}

test.each([
  [["SERVING"], undefined, ok],
  [["NOT_SERVING", "SERVING"], 0, ok],
  [["NOT_SERVING"], 0, other],
  [[12], undefined, ok],
  [[16], 16, ok],
  [[12], 0, other],
  [[14], undefined, other],
])("gRPC that answers %j, after status %s at first, has code %i", async (answers, status, code) => {
  const { url } = await grpcServer(answers);
  const send = await openClient({ url, status });
  expect(await send()).toEqual([code]);
});

test("gRPC gets a service's name as it was before the URL escaped it", async () => {
  let message = "";
  const server = http2.createServer((request, response) => {
    request.on("data", (chunk) => {
      message += chunk;
    });
    request.on("end", () => response.end());
  });
  const send = await openClient({ url: `grpc://${await listen(server)}/shop%2Fcart` });
  await send();
  expect(message).toBe("\0\0\0\0\x0b\x0a\x09shop/cart");
});

test.each(["close", "destroy"] as const)("a server may %s an idle gRPC connection", async (end) => {
  const { url, sessions } = await grpcServer(["SERVING"]);
  const send = await openClient({ url, connection: "mixed" });
  await send(6);
  expect(sessions).toHaveLength(5);
  sessions[0]?.[end]();
  expect(await send(4)).toEqual([ok, ok, ok, ok]);
});

test.each([
  [{ url: "postgres://app:secret@db:5432/shop" }, "PostgreSQL db:5432"],
  [{ url: "redis://cache:6379" }, "Redis cache:6379"],
  [{ url: "grpcs://cart:7070/shop.Cart", status: 0 }, "gRPC cart:7070/shop.Cart"],
  [{ url: "grpc://cart:7070/", status: 12 }, "gRPC cart:7070 (UNIMPLEMENTED)"],
  [{ url: "http://api/", status: 404 }, "GET http://api/"],
])("%j is called %s", (settings, label) => {
  expect(describeRequest(settings)).toBe(label);
});

test.each([
  [{ url: "postgres://app:secret@db:5432/shop" }, { protocol: "postgres", host: "db:5432" }],
  [{ url: "grpc://cart:7070/shop.Cart" }, { protocol: "grpc", host: "cart:7070" }],
  [{ url: "https://api/a?key=1" }, { protocol: "https", host: "api", pagePath: "/a" }],
  [
    { url: "http://api/a", method: "POST" },
    { protocol: "http", host: "api" },
  ],
])("%j has the target %j", (settings, target) => {
  expect(readRequestTarget(settings)).toEqual(target);
});
