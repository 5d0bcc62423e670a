import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { startServer } from "./server.ts";

async function serve() {
  const acts: string[] = [];
  const server = await startServer({
    page: String,
    act: (body) => (acts.push(body) > 1 ? "too late" : null),
  });
  onTestFinished(() => server.finish({}));
  return { ...server, ...server.links, acts, origin: new URL(server.links.control).origin };
}

async function status(
  url: string,
  headers: Record<string, string> = {},
  body?: string,
): Promise<number | undefined> {
  const sent = request(url, {
    method: body === undefined ? "GET" : "POST",
    headers,
    agent: false,
  }).end(body);
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  return response.resume().statusCode;
}

test("only a POST from the page itself, with the first link, changes anything", async () => {
  const { control, watch, origin, acts } = await serve();
  const refused = [
    status(`${origin}/`),
    status(`${origin}/${"0".repeat(32)}/`),
    status(control, { host: "other.test" }),
    status(`${control}act`, { host: "other.test", origin: "http://other.test" }, "no"),
    status(`${control}act`, { origin: "http://other.test" }, "no"),
    status(`${control}act`, {}, "no"),
    status(`${watch}act`, { origin }, "no"),
  ];
  expect(await Promise.all(refused)).toEqual(refused.map(() => 403));
  expect([
    await status(`${control}act`),
    await status(`${control}act`, { origin }, "x".repeat(17_000)),
  ]).toEqual([404, 413]);
  expect([await status(watch), await status(watch, { host: "localhost:8080" })]).toEqual([
    200, 200,
  ]);
  expect([
    await status(`${control}act`, { origin }, "a"),
    await status(`${control}act`, { origin }, "b"),
  ]).toEqual([200, 409]);
  expect(acts).toEqual(["a", "b"]);
});

test("a viewer gets the whole page, then what changes, then the report; another site gets nothing", async () => {
  const { watch, origin, publish, finish } = await serve();
  const connect = (from: string) =>
    new WebSocket(new URL(`${watch}events`), [], {
      headers: { origin: from },
      perMessageDeflate: false,
    });
  await expect(once(connect("http://other.test"), "open")).rejects.toThrow();
  publish({ a: "1", b: "1" });
  const received: unknown[] = [];
  await once(
    connect(origin).on("message", (data) => received.push(JSON.parse(data.toString()))),
    "open",
  );
  publish({ a: "1", b: "2" });
  await finish({ "": "report" });
  expect(received).toEqual([
    { regions: { a: "1", b: "1" } },
    { regions: { b: "2" } },
    { pages: { "": "report" } },
  ]);
});
