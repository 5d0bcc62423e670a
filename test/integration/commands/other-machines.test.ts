// Behaviour on machines that differ from a developer's.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { AddressInfo, Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { commands } from "../../../src/cli/commands/index.ts";
import { renderError } from "../../../src/cli/render-error.ts";
import { createJournal, readJournal } from "../../../src/journal/journal.ts";
import { fetchRelease } from "../../../src/system/assets/download.ts";
import { webRequest } from "../../../src/system/web-request.ts";
import { requireOwnFolder } from "../../../src/targets/local/folders.ts";
import { createPki } from "../../../src/targets/local/pki.ts";
import { socketPath } from "../../../src/targets/local/supervision/socket-path.ts";
import { captureIo, invokeCli } from "../../support/run-cli.ts";
import { runStarted } from "../../support/synthetic-run.ts";

vi.mock("node:os", async (original) => ({
  ...(await original<object>()),
  userInfo: () => {
    throw new Error("uv_os_get_passwd returned ENOENT");
  },
}));

const signal = new AbortController().signal;
const PLAYBOOK = readFileSync(
  new URL("../../../src/drills/etcd-member-crash/example.yaml", import.meta.url),
  "utf8",
);
let cwd = "";
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "fd-other-"));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(cwd, { recursive: true });
});

const write = (name: string, text: string): void => writeFileSync(join(cwd, name), text);

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test("a download goes through HTTPS_PROXY, and trusts a private authority only when told to", async () => {
  const [certFile, keyFile] = [join(cwd, "mirror.crt"), join(cwd, "mirror.key")];
  const { caFile } = await createPki(
    cwd,
    [],
    [{ commonName: "mirror", serves: { dns: ["mirror.test"], ips: [] }, certFile, keyFile }],
  );
  const mirror = createSecureServer(
    { cert: readFileSync(certFile), key: readFileSync(keyFile) },
    (_request, response) => response.end("not etcd"),
  );
  const proxy = createServer().on("connect", (_request, socket) => {
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    mirror.emit("connection", socket);
  });
  const address = await listen(proxy);
  vi.stubEnv("HTTPS_PROXY", `http://ada:secret@${address}`);
  const options = {
    release: {
      what: "etcd",
      version: "9",
      path: "etcd",
      algorithm: "sha256",
      digest: "",
      folderName: "etcd",
    } as const,
    base: "https://mirror.test",
    cacheDir: cwd,
    onProgress: () => undefined,
  };
  await expect(fetchRelease(options, signal)).rejects.toThrow(`(proxy http://${address})`);
  vi.stubEnv("SSL_CERT_FILE", caFile);
  await expect(fetchRelease(options, signal)).rejects.toThrow("the SHA-256 checksum of");
});

test("a proxy that never answers does not outlast the signal", async () => {
  const stop = new AbortController();
  vi.stubEnv(
    "HTTPS_PROXY",
    await listen(createServer().on("connect", () => stop.abort(new Error("enough")))),
  );
  await expect(webRequest(new URL("https://mirror.test"), { signal: stop.signal })).rejects.toThrow(
    "enough",
  );
});

test("a user without a name has folders and sockets", () => {
  requireOwnFolder(cwd);
  expect(socketPath(join(cwd, "long".repeat(40)))).toContain(`firedrill-${process.geteuid?.()}`);
});

test("a reports folder that cannot be written ends the demo before a cluster starts", async () => {
  write("reports", "");
  expect(await invokeCli(cwd, "demo")).toEqual({
    code: 3,
    out: "",
    err: expect.stringContaining("another folder with --reports"),
  });
});

test.each(["EACCES", "EROFS", "ENOSPC"])("%s is not reported as a bug", (code) => {
  expect(renderError(Object.assign(new Error(code), { code }), captureIo(cwd).io)).toBe(3);
});

test("other YAML in a folder is skipped; a damaged playbook or a file given by name never is", async () => {
  write("values.yaml", "replicas: 3\n");
  write("firedrill.config.yaml", "apiVersion: firedrill.dev/v1\nkind: Config\n");
  expect(await invokeCli(cwd, "validate", ".")).toMatchObject({
    code: 2,
    err: expect.stringContaining("none of its YAML files"),
  });
  write("shop.yaml", PLAYBOOK);
  for (const name of [".", "*.yaml"])
    expect(await invokeCli(cwd, "validate", name)).toMatchObject({
      code: 0,
      err: expect.stringContaining("values.yaml"),
    });
  expect(await invokeCli(cwd, "validate", ".", "values.yaml")).toMatchObject({ code: 2 });
  for (const damaged of [
    PLAYBOOK.replace("Playbook", "Playbok"),
    PLAYBOOK.slice(PLAYBOOK.indexOf("metadata")),
    `${PLAYBOOK}\t[`,
  ]) {
    write("damaged.yaml", damaged);
    expect(await invokeCli(cwd, "validate", ".")).toMatchObject({ code: 2 });
  }
});

test.each([
  ["a CI job called drill", "jobs:\n  drill:\n    steps: []\n"],
  [
    "a CronJob with a playbook inside",
    `apiVersion: batch/v1\nkind: CronJob\nscript: |\n${PLAYBOOK.replace(/^/gm, "  ")}`,
  ],
  ["a huge bundle of manifests", "apiVersion: v1\nkind: Service\n---\n".repeat(100_000)],
])("%s is skipped too", async (_what, text) => {
  write("shop.yaml", PLAYBOOK);
  write("other.yaml", text);
  expect(await invokeCli(cwd, "validate", ".")).toMatchObject({
    code: 0,
    err: expect.stringContaining("other.yaml"),
  });
});

test("a suite's missing entry is named with its line", async () => {
  write(
    "s.yaml",
    "apiVersion: firedrill.dev/v1\nkind: Suite\nmetadata: { name: s, title: S }\nspec:\n  playbooks: [gone.yaml]\n",
  );
  expect((await invokeCli(cwd, "validate", "s.yaml")).err).toContain('s.yaml:5:15: "gone.yaml"');
});

test("a copied playbook with a duplicate name is reported", async () => {
  for (const name of ["a.yaml", "b.yaml"]) write(name, PLAYBOOK);
  expect((await invokeCli(cwd, "validate", ".")).err).toContain(
    "a.yaml and b.yaml have the same name",
  );
});

test("help fits 80 columns, except for examples", async () => {
  for (const words of [[], ...commands.map(({ name }) => name.split(" "))]) {
    const { out } = await invokeCli(cwd, ...words, "--help");
    expect(
      out
        .replace(/\nExamples:[^]*?\n\n/, "")
        .split("\n")
        .filter((line) => line.length > 80),
    ).toEqual([]);
  }
});

test("down completes to the targets that exist", async () => {
  const { out } = await invokeCli(cwd, "completion", "bash");
  const typed =
    'COMP_WORDS=(firedrill down l) COMP_CWORD=2 COMP_LINE="firedrill down l" COMP_POINT=16; _firedrill; echo "${COMPREPLY[@]}"';
  const input = `${out}firedrill() { echo local; echo local:lab; }; ${typed}`;
  expect(execFileSync("bash", { input, encoding: "utf8" })).toBe("local:lab\n");
});

test("a journal outlives a workspace that is wiped in mid-run", () => {
  const journal = createJournal(join(cwd, "events.jsonl"), 0, () => undefined);
  journal.append({ type: "run.started", data: runStarted() });
  rmSync(cwd, { recursive: true });
  journal.append({ type: "residue.scanned", data: { found: [] } });
  journal.close();
  expect(readJournal(journal.file)).toMatchObject({
    problem: null,
    events: [{ type: "run.started" }, { type: "residue.scanned" }],
  });
});
