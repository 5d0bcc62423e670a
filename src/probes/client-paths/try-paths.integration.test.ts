import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { testPki } from "../../../test/support/fake-apiserver.ts";
import { type Address, PAGE } from "./protocol.ts";
import { type PodSettings, tryPaths } from "./try-paths.ts";

const POD: PodSettings = {
  readCredentials: () => ({ token: "secret", ca: "" }),
  api: { host: "127.0.0.1", port: 1 },
  resolvConf: "search shop.svc.corp.test svc.corp.test corp.test\n",
  resolveSrv: async (name) => (name === "new.svc.corp.test" ? [{}] : []),
};

async function listen(server: Server): Promise<Address> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return { host: "127.0.0.1", port: (server.address() as AddressInfo).port };
}

function listenAndHangUp(): Promise<Address> {
  return listen(createServer().on("connection", (socket) => socket.destroy()));
}

test("only a 401 or a wrong certificate counts against an API server", async () => {
  using pki = await testPki();
  const read = (name: string): string => readFileSync(pki.file(name), "utf8");
  const tls = { cert: read("server.crt"), key: read("server.key") };
  const answering = [200, 403, 401, 503].map((status) =>
    listen(
      createHttpsServer(tls, ({ headers }, response) =>
        response.writeHead(headers.authorization === "Bearer secret" ? status : 500).end(),
      ),
    ),
  );
  const servers = await Promise.all([...answering, listenAndHangUp()]);
  const pod = { ...POD, readCredentials: () => ({ token: "secret", ca: read("ca.crt") }) };
  expect(await tryPaths({ servers }, pod)).toEqual({
    servers: ["ok", "ok", "broken", "unknown", "unknown"],
  });
  expect(
    await tryPaths(
      { servers: servers.slice(0, 1) },
      { ...pod, api: { host: "api.test", port: 1 } },
    ),
  ).toEqual({ servers: ["broken"] });
});

test("the API's Service works only if every connection reaches a server", async () => {
  using pki = await testPki();
  const read = (name: string): string => readFileSync(pki.file(name), "utf8");
  const tls = { cert: read("server.crt"), key: read("server.key") };
  const server = createHttpsServer(tls, (_, response) => response.writeHead(401).end());
  const readCredentials = () => ({ token: "secret", ca: read("ca.crt") });
  const pod = { ...POD, api: await listen(server), readCredentials };
  expect(await tryPaths({ api: true }, pod)).toEqual({ api: "ok" });
  server.once("connection", (socket) => socket.destroy());
  expect(await tryPaths({ api: true }, pod)).toEqual({ api: "broken" });
});

test("a route works only if it leads to the pod's page", async () => {
  const serve = (body: string) => listen(createServer((_, response) => response.end(body)));
  const routes = await Promise.all([serve(PAGE), serve("a proxy's error"), listenAndHangUp()]);
  const replies = await Promise.all(routes.map((route) => tryPaths({ route }, POD)));
  expect(replies.map(({ route }) => route)).toEqual(["ok", "broken", "broken"]);
});

test("a name must resolve in the cluster's domain, at every DNS server", async () => {
  const tryName = async (pod: Partial<PodSettings>) =>
    (await tryPaths({ name: "new.svc" }, { ...POD, ...pod })).name;
  let lookups = 0;
  const failOnce = async () => (++lookups === 5 ? Promise.reject(new Error("no such name")) : [{}]);
  expect(await tryName({})).toBe("ok");
  expect(await tryName({ resolveSrv: failOnce })).toBe("broken");
  expect(await tryName({ resolvConf: "search corp.test\n" })).toBe("unknown");
});
