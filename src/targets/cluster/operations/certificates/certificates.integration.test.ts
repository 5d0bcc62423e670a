import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { operationsOn } from "../../../../../test/support/cluster-places.ts";
import { fakeNode } from "../../../../../test/support/fake-node.ts";
import {
  PKI_BRING_BACK,
  PKI_COPY_ASIDE,
  PKI_DISCARD,
  PKI_RENEW,
} from "../../../../nodes/layouts/kubeadm/pki-scripts.ts";
import { runTool } from "../../../../system/exec.ts";

const signal = new AbortController().signal;
let root = "";
let from = "";
let aside = "";

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "fd-pki-"));
  from = join(root, "kubernetes");
  aside = join(root, "own", "pki", "fd-ab12-1");
  mkdirSync(join(from, "pki", "etcd"), { recursive: true });
  mkdirSync(join(from, "manifests"));
  write("pki/ca.key", "ca key", 0o600);
  write("pki/etcd/server.crt", "server", 0o644);
  write("admin.conf", "admin", 0o600);
  write("manifests/etcd.yaml", "manifest", 0o600);
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

function write(file: string, text: string, mode: number): void {
  writeFileSync(join(from, file), text);
  chmodSync(join(from, file), mode);
}

const read = (file: string): readonly [string, number] => [
  readFileSync(join(from, file), "utf8"),
  statSync(join(from, file)).mode & 0o777,
];

async function sh(script: string): Promise<string> {
  return (
    await runTool("sh", ["-c", script, "sh", from, aside], { timeoutMs: 10_000 }, signal)
  ).stdout.trim();
}

test("the copy is private and complete, and restoring it returns bytes and modes and removes it", async () => {
  expect(await sh(PKI_COPY_ASIDE)).toBe("copied 3 files");
  expect(statSync(aside).mode & 0o777).toBe(0o700);
  expect(statSync(join(root, "own", "pki")).mode & 0o777).toBe(0o700);
  write("pki/etcd/server.crt", "renewed", 0o600);
  write("admin.conf", "renewed", 0o644);
  const untouched = lstatSync(join(from, "pki/ca.key")).ino;
  expect(await sh(PKI_BRING_BACK)).toBe("put back 2 files");
  expect(read("pki/etcd/server.crt")).toEqual(["server", 0o644]);
  expect(read("admin.conf")).toEqual(["admin", 0o600]);
  expect(lstatSync(join(from, "pki/ca.key")).ino).toBe(untouched);
  expect(readdirSync(join(from, "pki")).toSorted()).toEqual(["ca.key", "etcd"]);
  expect(readdirSync(join(root, "own", "pki"))).toEqual([".back-fd-ab12-1"]);
  expect(await sh(PKI_BRING_BACK)).toBe("nothing: nothing was aside");
});

test("a second copy under the same tag does not replace the first", async () => {
  await sh(PKI_COPY_ASIDE);
  write("admin.conf", "renewed", 0o600);
  expect(await sh(PKI_COPY_ASIDE)).toBe("already aside");
  await sh(PKI_BRING_BACK);
  expect(read("admin.conf")).toEqual(["admin", 0o600]);
});

test("an interrupted copy is removed, never restored", async () => {
  const part = join(root, "own", "pki", ".part-fd-ab12-1");
  mkdirSync(part, { recursive: true });
  writeFileSync(join(part, "admin.conf"), "half");
  expect(await sh(PKI_BRING_BACK)).toBe("nothing: nothing was aside");
  expect(read("admin.conf")).toEqual(["admin", 0o600]);
  expect(existsSync(part)).toBe(false);
});

test("a running renewal is killed before the restore", async () => {
  await sh(PKI_COPY_ASIDE);
  const kubeadm = join(root, "kubeadm");
  writeFileSync(
    kubeadm,
    `#!/bin/sh\nwhile :; do printf renewed > "${from}/admin.conf"; sleep 0.02; done\n`,
    { mode: 0o755 },
  );
  const argv = [
    "-c",
    PKI_RENEW,
    "sh",
    join(root, "own", "pki", ".renewal"),
    kubeadm,
    "certs",
    "renew",
    "all",
  ];
  const renewing = runTool("sh", argv, { timeoutMs: 10_000, allowFailure: true }, signal);
  await expect.poll(() => read("admin.conf")[0]).toBe("renewed");
  expect(await sh(PKI_BRING_BACK)).toBe("put back 1 files");
  expect((await renewing).exitCode).not.toBe(0);
  expect(read("admin.conf")).toEqual(["admin", 0o600]);
  expect(readdirSync(join(root, "own", "pki"))).toEqual([".back-fd-ab12-1"]);
});

test("an interrupted restore resumes", async () => {
  await sh(PKI_COPY_ASIDE);
  write("admin.conf", "renewed", 0o600);
  // As if it had died between making the copy's list and the first rename.
  writeFileSync(join(aside, ".list"), "stale\n");
  writeFileSync(join(from, "admin.conf.firedrill"), "half");
  expect(await sh(PKI_BRING_BACK)).toBe("put back 1 files");
  expect(read("admin.conf")).toEqual(["admin", 0o600]);
  expect(existsSync(join(from, "admin.conf.firedrill"))).toBe(false);
  expect(existsSync(join(from, ".list"))).toBe(false);
});

test("a file with only a changed mode is restored", async () => {
  await sh(PKI_COPY_ASIDE);
  chmodSync(join(from, "pki/ca.key"), 0o644);
  expect(await sh(PKI_BRING_BACK)).toBe("put back 1 files");
  expect(read("pki/ca.key")).toEqual(["ca key", 0o600]);
});

test("a deleted file is restored", async () => {
  await sh(PKI_COPY_ASIDE);
  rmSync(join(from, "pki", "etcd"), { recursive: true });
  await sh(PKI_BRING_BACK);
  expect(read("pki/etcd/server.crt")).toEqual(["server", 0o644]);
});

test("a failed copy throws and leaves no copy behind", async () => {
  rmSync(join(from, "pki"), { recursive: true });
  await expect(sh(PKI_COPY_ASIDE)).rejects.toMatchObject({ code: "TOOL_FAILED" });
  expect(existsSync(aside)).toBe(false);
});

test("discarding removes complete and partial copies", async () => {
  await sh(PKI_COPY_ASIDE);
  mkdirSync(join(root, "own", "pki", ".gone-fd-ab12-1"));
  expect(await sh(PKI_DISCARD)).toBe("removed");
  expect(readdirSync(join(root, "own", "pki"))).toEqual([]);
  expect(await sh(PKI_DISCARD)).toBe("nothing: nothing was aside");
});

test("describing names the node and the exact command", () => {
  expect(operationsOn([fakeNode("n1")]).describe({ op: "pki.renew", node: "n1" })).toBe(
    "fake exec n1 kubeadm certs renew all",
  );
});
