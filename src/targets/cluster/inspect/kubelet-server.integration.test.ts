import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import { readKubeletServer } from "./kubelet-server.ts";

/** Reads a fake machine made of these files. */
function read(files: Readonly<Record<string, string>>) {
  const root = mkdtempSync(join(tmpdir(), "fd-kubelet-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  const script = async (text: string, args: readonly string[]) => {
    const input = text.replaceAll("/proc/", `${root}/proc/`);
    const stdout = execFileSync("sh", ["-s", ...args], { input, encoding: "utf8" });
    expect(stdout).not.toContain("SECRET");
    return { stdout };
  };
  const machine = { access: { script } } as unknown as NodeMachine;
  const resolve = async () => ["10.0.0.9"];
  const paths = {
    kubeletKubeconfig: join(root, "usual"),
    ...("balancer" in files && { agentBalancer: join(root, "balancer") }),
  };
  return readKubeletServer(machine, paths, resolve, new AbortController().signal);
}

test.each([
  ["    server: https://10.0.0.1:6443\n  # server: https://old\n  token: SECRET", "10.0.0.1"],
  ['{"cluster":{"server":"https://[fd00::1]:6443"},"token":"SECRET"}', "fd00::1"],
  ["  server: 'https://api.example'", "10.0.0.9"],
  ["  server: https://a\n  server: https://b", undefined],
])("%j leads to %s", async (usual, address) => {
  expect((await read({ usual }))?.addresses[0]).toBe(address);
});

test("the running kubelet's own kubeconfig wins", async () => {
  const server = await read({
    usual: "server: https://10.0.0.1:6443",
    "proc/1/comm": "kubelet\n",
    "proc/1/ns/net": "",
    "proc/1/cmdline": "kubelet\0--kubeconfig\0/own\0",
    "proc/1/root/own": "server: https://10.0.0.2:8443",
  });
  expect(server).toEqual({ host: "10.0.0.2", port: 8443, addresses: ["10.0.0.2"] });
});

test.each([
  [["10.0.0.1:6443"], ["10.0.0.1"]],
  [
    ["10.0.0.1:6443", "10.0.0.2:6443"],
    ["10.0.0.1", "10.0.0.2"],
  ],
])("a k3s agent dials the servers that its balancer knows: %j", async (known, addresses) => {
  const balancer = JSON.stringify({ ServerURL: "https://10.0.0.1:6443", ServerAddresses: known });
  const usual = "server: https://127.0.0.1:6444";
  expect(await read({ usual, balancer })).toMatchObject({ addresses });
});
