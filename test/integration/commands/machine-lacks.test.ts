// Each command names all that a bare machine lacks in its first attempt.
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { runCli } from "../../../src/cli/main.ts";
import { snapshotFormatVersion } from "../../../src/operations/etcd/snapshot/format-version.ts";
import { fakePrograms } from "../../support/fake-programs.ts";
import { startOneEtcd, toolsOnPath } from "../../support/one-etcd.ts";
import { captureIo } from "../../support/run-cli.ts";
import { pathWithOnly } from "../../support/sandboxes.ts";

vi.mock("../../../src/operations/etcd/snapshot/format-version.ts", { spy: true });
vi.mock("../../../src/features/backups/database/scratch-postgres.ts", async (original) => {
  const real =
    await original<typeof import("../../../src/features/backups/database/scratch-postgres.ts")>();
  return {
    ...real,
    postgresFolder: (_major: unknown, signal: AbortSignal) => real.postgresFolder("1", signal),
  };
});

let cwd = "";
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "fd-lacks-"));
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.mocked(snapshotFormatVersion).mockReset();
  rmSync(cwd, { recursive: true });
});

async function firedrill(args: readonly string[], env = {}) {
  const { io, ran } = captureIo(cwd, {
    env: { FIREDRILL_OFFLINE: "1", XDG_CACHE_HOME: join(cwd, "cache"), ...env },
  });
  const { code, out, err } = ran(await runCli(args, io));
  // The summary, without the progress lines before it.
  return {
    code,
    text: `${out.replace(/^[\s\S]*\n\n(?=\S (ERROR|REFUSED|PASSED))/, "")}${err}`.replaceAll(
      /\s+/g,
      " ",
    ),
  };
}

/** No namespaces, and a user who can write to the home folder. */
function forbidSandboxes(): void {
  vi.stubEnv("PATH", pathWithOnly("neither", cwd));
  chmodSync(cwd, 0o755);
  writeFileSync(join(cwd, "only-neither", "find"), "#!/bin/sh\necho /home/ada\n", { mode: 0o755 });
}

test.each([
  [["up", "--with", "kubernetes"]],
  [["run", "--target", "local", "kubernetes/apiserver-crash"]],
])("%j names etcd, Kubernetes and kwok", async (args) => {
  const { code, text } = await firedrill(args);
  expect(text).toMatch(/1\. etcd is not .* 2\. kube-apiserver, .* 3\. kwok, /);
  expect(code).toBe(3);
});

test.each([
  [["up", "--target", "kind:lab"]],
  [["run", "--target", "kind", "kubernetes/apiserver-crash"]],
])("%j names docker and kind", async (args) => {
  using _none = fakePrograms({ alone: true });
  const { code, text } = await firedrill(args);
  expect(text).toMatch(/1\. docker was not found .* 2\. kind was not found /);
  expect(code).toBe(3);
});

test("a fetched snapshot's rehearsal names the sandbox, etcd and Kubernetes", async () => {
  forbidSandboxes();
  const { code, text } = await firedrill(["rehearse-backup", "etcd.db", "--fetch", "echo"]);
  expect(text).toMatch(
    /needs a sandbox .* etcd is not on this machine .* needs kube-apiserver .* has the binaries/,
  );
  expect(code).toBe(3);
});

test("a dump's rehearsal names the sandbox and PostgreSQL", async () => {
  forbidSandboxes();
  writeFileSync(join(cwd, "shop.sql"), "-- PostgreSQL database dump complete\n");
  const { code, text } = await firedrill(["rehearse-backup", "shop.sql"]);
  expect(text).toMatch(/needs a sandbox .*"\/home\/ada".* needs PostgreSQL /);
  expect(code).toBe(5);
});

test("a snapshot is read by the release that wrote it, where the usual etcd is older", async () => {
  const tools = await toolsOnPath();
  await using etcd = await startOneEtcd(tools);
  await etcd.ctl("put", "key", "value");
  await etcd.ctl("snapshot", "save", join(cwd, "etcd.db"));
  vi.mocked(snapshotFormatVersion).mockResolvedValue(tools.version.slice(0, 3));
  using old = fakePrograms();
  for (const name of ["etcd", "etcdctl"])
    old.add(name, `echo "etcd Version: 3.3.0\netcdctl version: 3.3.0"`);
  const args = ["rehearse-backup", "--etcd-only", "etcd.db"];
  const lacking = await firedrill(args, { PATH: old.dir });
  expect(lacking.text).toContain("but this machine has etcd 3.3.0");
  const found = await firedrill(args, { PATH: `${old.dir}:${dirname(tools.etcd)}` });
  expect([lacking.code, found.code], found.text).toEqual([3, 0]);
});
