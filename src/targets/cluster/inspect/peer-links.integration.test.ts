import { execFile } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import { peerReader } from "./peer-links.ts";

const script = (text: string, args: readonly string[]) =>
  promisify(execFile)("sh", ["-c", text, "sh", ...args]);
const machine = { access: { script } } as unknown as NodeMachine;

async function listen(state: "open" | "closed"): Promise<string> {
  const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  if (state === "closed") server.close();
  else onTestFinished(() => void server.close());
  return `https://127.0.0.1:${port}`;
}

/** m1's readings of its links to m2 and m3. */
async function read(states: readonly ("open" | "closed")[], text = "") {
  const urls = await Promise.all(states.map(listen));
  const peers = urls.map((peerUrl, at) => ({ name: `m${at + 1}`, id: `0a${at + 1}`, peerUrl }));
  const readPeers = peerReader([{ name: "m1", machine }], async () => [
    { process: "m1", text, why: null },
  ]);
  const readings = await readPeers(peers, 20_000, new AbortController().signal);
  expect(readings.filter(({ from }) => from !== "m1").map(({ connects }) => connects)).toEqual(
    Array(4).fill(null),
  );
  return readings.filter(({ from }) => from === "m1");
}

test("a member's machine dials each peer, and its metrics name the active ones", async () => {
  const page = 'etcd_network_active_peers{Local="a1",Remote="a3"} 1\n';
  expect(await read(["open", "open", "closed"], page)).toMatchObject([
    { to: "m2", connects: true, isActive: false },
    { to: "m3", connects: false, isActive: true },
  ]);
});

test("a machine that reaches only its own member is cut off", async () => {
  expect(await read(["open", "closed", "closed"])).toMatchObject([
    { connects: false, isActive: null },
    { connects: false },
  ]);
});

test("a machine that can't reach its own member either proves nothing", async () => {
  expect(await read(["closed", "closed", "closed"])).toMatchObject([
    { connects: null },
    { connects: null },
  ]);
});
