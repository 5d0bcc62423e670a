import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { scratchFolder } from "../../../../test/support/scratch-folder.ts";
import { refuseNodeAsHost } from "./host.ts";

function checkWith(name: string, ids: string): () => void {
  const proc = scratchFolder();
  mkdirSync(join(proc, "700"));
  writeFileSync(
    join(proc, "700/status"),
    `Name:\t${name}\nPid:\t700\nNSpid:\t${ids}\nNSpgid:\t1\n`,
  );
  return () => refuseNodeAsHost(proc);
}

test.each(["kubelet", "k3s-server", "k3s-agent"])(
  "%s makes a node, unless it is in a container",
  (name) => {
    expect(checkWith(name, "700")).toThrow(`is a Kubernetes node (it runs ${name})`);
    expect(checkWith(name, "700\t12")).not.toThrow();
  },
);

test("a machine that runs only kubectl is not a node", () => {
  expect(checkWith("kubectl", "700")).not.toThrow();
});

test("a pod is on a node, although it can't see the kubelet", () => {
  const proc = scratchFolder();
  mkdirSync(join(proc, "self"));
  writeFileSync(join(proc, "self/environ"), "HOME=/\0KUBERNETES_SERVICE_HOST=10.96.0.1\0");
  expect(() => refuseNodeAsHost(proc)).toThrow("it runs Firedrill in a pod");
});
