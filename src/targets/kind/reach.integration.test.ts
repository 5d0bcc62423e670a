import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { type AddressInfo, createServer as createPlainServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer } from "node:tls";
import { expect, onTestFinished, test } from "vitest";
import { fakePrograms } from "../../../test/support/fake-programs.ts";
import type { NodeMachine } from "../../nodes/access/node-access.ts";
import { createPki } from "../local/pki.ts";
import { type KindCluster, reachKind, relayMode } from "./reach.ts";

const { signal } = new AbortController();

async function listen(server: Server): Promise<number> {
  await once(server.unref().listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

async function apiServer(): Promise<{ readonly port: number; readonly ca: Buffer }> {
  const dir = mkdtempSync(join(tmpdir(), "fd-reach-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const pki = await createPki(dir, ["a"]);
  const [cert, key] = [readFileSync(pki.memberCertFile("a")), readFileSync(pki.memberKeyFile("a"))];
  return { port: await listen(createServer({ cert, key })), ca: readFileSync(pki.caFile) };
}

/** A stopped control plane, and a running one whose API server is dialled at `own`. */
function cluster(ca: Buffer, published: number, own: number): KindCluster {
  const names = ["lab-control-plane", "lab-control-plane2"];
  return {
    name: "lab",
    containers: names.map((name, index) => ({
      name,
      id: name,
      role: "control-plane",
      state: index === 0 ? "exited" : "running",
      image: "node",
      network: { name: "kind", id: "elsewhere" },
      address: index === 0 ? "" : "127.0.0.1",
      published: `127.0.0.1:${published}`,
    })),
    machines: names.map((name) => ({
      name,
      isNode: true,
      controlPlane: true,
      address: "127.0.0.1",
      settings: { hostName: name, apiPort: own, etcdServers: [] },
      access: { readFile: async () => ca } as unknown as NodeMachine["access"],
    })),
  };
}

test("the route counts only if this cluster answers at its published port and at a node's own address", async () => {
  const [ours, other] = [await apiServer(), await apiServer()];
  const vpn = await listen(createPlainServer((socket) => socket.destroy()));
  const reach = (published: number, own: number) =>
    reachKind(cluster(ours.ca, published, own), "off", signal);
  expect(await reach(ours.port, ours.port)).toEqual({
    front: `https://127.0.0.1:${ours.port}`,
    relay: null,
  });
  for (const [published, own] of [
    [ours.port, other.port],
    [ours.port, vpn],
    [other.port, ours.port],
  ] as const)
    await expect(reach(published, own)).rejects.toThrow(
      'this machine cannot reach the nodes of kind cluster "lab"',
    );
});

test("a relay is started without a route, and with one only on request", async () => {
  using fake = fakePrograms();
  fake.add("docker", "echo no room >&2; exit 125");
  const [{ ca, port }, other] = [await apiServer(), await apiServer()];
  expect((await reachKind(cluster(ca, port, port), "auto", signal)).relay).toBeNull();
  await expect(reachKind(cluster(ca, port, port), "on", signal)).rejects.toThrow("no room");
  await expect(reachKind(cluster(ca, port, other.port), "auto", signal)).rejects.toThrow("no room");
});

test("FIREDRILL_KIND_RELAY takes three values", () => {
  expect(["", "on", "off"].map((value) => relayMode({ FIREDRILL_KIND_RELAY: value }))).toEqual([
    "auto",
    "on",
    "off",
  ]);
  expect(() => relayMode({ FIREDRILL_KIND_RELAY: "yes" })).toThrow('FIREDRILL_KIND_RELAY is "yes"');
});
