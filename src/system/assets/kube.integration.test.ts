import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { createServer, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { FiredrillError } from "../../core/errors.ts";
import { messageText } from "../../text/say.ts";
import { fetchRelease } from "./download.ts";
import { fetchPinned } from "./fetch.ts";
import type { FindOptions } from "./find-options.ts";
import { findKubernetes } from "./kube.ts";
import { type Release, releaseFor } from "./release.ts";

const never = new AbortController().signal;
let dir = "";
let server: Server | undefined;
const lines: string[] = [];

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "firedrill-kube-assets-"));
  lines.length = 0;
});
afterEach(async () => {
  rmSync(dir, { recursive: true });
  server?.closeAllConnections();
  await new Promise<void>((done) => (server === undefined ? done() : server.close(() => done())));
  server = undefined;
});

function program(folder: string, name: string, output: string): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, name), `#!/bin/sh\n${output}\n`);
  chmodSync(join(folder, name), 0o755);
}

/** Writes fake programs that report a Kubernetes version. Null omits one. */
function fakeKube(
  folder: string,
  version: string,
  other: { manager?: string | null; scheduler?: string | null; kubectl?: string } = {},
): void {
  program(folder, "kube-apiserver", `echo "Kubernetes v${version}"`);
  const { manager = version, scheduler = version } = other;
  if (manager !== null) program(folder, "kube-controller-manager", `echo "Kubernetes v${manager}"`);
  if (scheduler !== null) program(folder, "kube-scheduler", `echo "Kubernetes v${scheduler}"`);
  if (other.kubectl !== undefined)
    program(folder, "kubectl", `echo "Client Version: v${other.kubectl}"`);
}

function fakeKwok(
  folder: string,
  version: string,
  flags = "--manage-single-node --node-lease-duration-seconds",
): void {
  program(
    folder,
    "kwok",
    `case "$1" in --version) echo "kwok version v${version} go1.26 (linux/amd64)";; *) echo "${flags}";; esac`,
  );
}

/**
 * Nothing listens on port 9: a test that finds nothing fails there, and not at the real upstream.
 */
const NO_UPSTREAM = {
  FIREDRILL_KUBERNETES_MIRROR: "http://127.0.0.1:9",
  FIREDRILL_KWOK_MIRROR: "http://127.0.0.1:9",
};

function options(env: FindOptions["env"]): FindOptions {
  return {
    env: { PATH: "/nowhere", ...NO_UPSTREAM, ...env },
    cacheDir: join(dir, "cache"),
    isRoot: false,
    onProgress: (what) => lines.push(messageText(what)),
  };
}

const find = (env: FindOptions["env"], kwok = false) =>
  findKubernetes(options(env), { kwok }, never);

async function failure(promise: Promise<unknown>): Promise<FiredrillError> {
  const error: unknown = await promise.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  if (!(error instanceof FiredrillError))
    throw new Error(`not an expected failure: ${String(error)}`);
  return error;
}

async function serve(answer: (response: ServerResponse, path: string) => void): Promise<string> {
  server = createServer((request, response) => answer(response, request.url ?? ""));
  await new Promise<void>((done) => server?.listen(0, "127.0.0.1", done));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const computeDigest = (algorithm: string, bytes: Buffer | string) =>
  createHash(algorithm).update(bytes).digest("hex");

test("programs come from the first PATH folder with a kube-apiserver, and kwok may come from elsewhere", async () => {
  fakeKube(join(dir, "a"), "1.34.4", { kubectl: "1.33.1" });
  fakeKube(join(dir, "b"), "1.33.0");
  fakeKwok(join(dir, "b"), "0.7.0");
  expect(await find({ PATH: `/nowhere:${dir}/a:${dir}/b` }, true)).toEqual({
    version: "1.34.4",
    apiServer: `${dir}/a/kube-apiserver`,
    controllerManager: `${dir}/a/kube-controller-manager`,
    scheduler: `${dir}/a/kube-scheduler`,
    kubectl: `${dir}/a/kubectl`,
    kwok: `${dir}/b/kwok`,
    kwokVersion: "0.7.0",
    source: `PATH: ${dir}/a/kube-apiserver; kwok from PATH: ${dir}/b/kwok`,
    limits: [],
  });
});

test("a folder that the user named is used first, and no warning says what else it lacks", async () => {
  fakeKube(join(dir, "a"), "1.34.4");
  fakeKwok(join(dir, "a"), "0.7.0");
  fakeKube(join(dir, "b"), "1.29.4");
  const found = await find({ PATH: `${dir}/a`, FIREDRILL_ASSETS: `${dir}/b` }, true);
  expect(found).toMatchObject({ version: "1.29.4", kwok: `${dir}/a/kwok` });
  expect(lines).toEqual([]);
});

test("a minor release is taken from the machine, or else downloaded", async () => {
  fakeKube(join(dir, "a"), "1.34.4");
  fakeKube(join(dir, "b"), "1.31.2");
  const here = options({ PATH: `${dir}/a:${dir}/b` });
  const found = await findKubernetes(here, { kwok: false, minor: "1.31" }, never);
  expect(found.scheduler).toBe(`${dir}/b/kube-scheduler`);
  const error = await failure(findKubernetes(here, { kwok: false, minor: "1.36" }, never));
  expect(error.message).toBe("Kubernetes 1.36 is not on this machine and could not be fetched");
  expect(error.hint).toMatch(/:9\/v1\.36\.\d+\/kubernetes-server-/);
});

test("companions beside the kube-apiserver come before an earlier folder's", async () => {
  fakeKube(join(dir, "b"), "1.34.4", { kubectl: "1.34.4" });
  fakeKwok(join(dir, "b"), "0.7.0");
  fakeKwok(join(dir, "a"), "0.6.0");
  program(join(dir, "a"), "kube-scheduler", `echo "Kubernetes v1.20.2"`);
  const found = await find({ PATH: `${dir}/a:${dir}/b` }, true);
  expect(found).toMatchObject({
    scheduler: `${dir}/b/kube-scheduler`,
    kwok: `${dir}/b/kwok`,
    source: `PATH: ${dir}/b/kube-apiserver`,
  });
});

test("kwok is not looked for when it is not needed", async () => {
  fakeKube(join(dir, "a"), "1.34.4");
  fakeKwok(join(dir, "a"), "0.7.0");
  expect(await find({ PATH: `${dir}/a` })).toMatchObject({
    kwok: null,
    kwokVersion: null,
    kubectl: null,
  });
});

test("FIREDRILL_ASSETS may name the folder or the one above bin", async () => {
  fakeKube(join(dir, "assets", "bin"), "1.34.4");
  expect((await find({ FIREDRILL_ASSETS: join(dir, "assets") })).source).toBe(
    `FIREDRILL_ASSETS: ${dir}/assets/bin/kube-apiserver`,
  );
});

test("mixed minor releases are rejected, and mixed patch releases are reported as a limit", async () => {
  fakeKube(join(dir, "a"), "1.34.4", { scheduler: "1.33.9" });
  fakeKube(join(dir, "b"), "1.33.2", { manager: "1.33.9", kubectl: "1.30.0" });
  const found = await find({ PATH: `${dir}/a`, FIREDRILL_ASSETS: `${dir}/b` });
  expect(found).toMatchObject({ version: "1.33.2", kubectl: null });
  expect(found.limits).toEqual([
    `${dir}/b/kube-controller-manager 1.33.9 and kube-apiserver 1.33.2 are from different releases`,
    `ignoring ${dir}/b/kubectl: version 1.30.0 doesn't match Kubernetes 1.33.2`,
  ]);
});

test("an old release is reported as a limit, and one without policy/v1 is rejected", async () => {
  fakeKube(join(dir, "a"), "1.20.15");
  fakeKube(join(dir, "b"), "1.28.3");
  const found = await find({ PATH: `${dir}/a`, FIREDRILL_ASSETS: `${dir}/b` });
  expect(found.limits).toEqual([
    "Kubernetes 1.28.3 is older than 1.29, the oldest version the drills were written for",
  ]);
  const error = await failure(find({ PATH: `${dir}/a`, FIREDRILL_OFFLINE: "1" }));
  expect(error.hint).toContain("1.20.15, and 1.21 is the first that serves policy/v1");
});

test("the error gives the reason for every location, with a warning for one that the user named", async () => {
  fakeKube(join(dir, "a"), "1.34.4", { manager: null });
  fakeKube(join(dir, "b"), "1.34.4");
  program(join(dir, "b"), "kube-apiserver", "echo 'wrong processor' >&2; exit 126");
  const error = await failure(
    find({ PATH: `${dir}/a`, FIREDRILL_ASSETS: `${dir}/b`, FIREDRILL_OFFLINE: "1" }),
  );
  expect(error).toMatchObject({ code: "TOOL_MISSING" });
  expect(error.hint).toContain(`PATH has ${dir}/a/kube-apiserver but no kube-controller-manager`);
  expect(error.hint).toContain("wrong processor");
  expect(error.hint).toContain("the upstream release was not asked for: FIREDRILL_OFFLINE is 1");
  expect(lines).toEqual([
    expect.stringMatching(
      /^FIREDRILL_ASSETS ".*" has a Kubernetes that does not run.*; looking elsewhere$/,
    ) as string,
  ]);
});

test("a kwok without single-node support is rejected, with advice on what to install", async () => {
  fakeKube(join(dir, "a"), "1.34.4");
  fakeKwok(join(dir, "a"), "0.2.0", "--manage-all-nodes");
  const error = await failure(find({ PATH: `${dir}/a`, FIREDRILL_OFFLINE: "1" }, true));
  expect(error).toMatchObject({
    code: "TOOL_MISSING",
    message: expect.stringMatching(/^kwok, which simulates the local target's nodes/) as string,
  });
  expect(error.hint).toContain("install kwok 0.7");
  expect(error.hint).toContain(
    "0.2.0, which has no --manage-single-node and no --node-lease-duration-seconds",
  );
});

test("earlier downloads are found in the cache, even offline", async () => {
  const [kube, kwok] = [
    releaseFor("Kubernetes", "linux", process.arch),
    releaseFor("kwok", "linux", process.arch),
  ];
  fakeKube(join(dir, "cache", kube?.folderName ?? "none"), "1.34.7");
  fakeKwok(join(dir, "cache", kwok?.folderName ?? "none"), "0.7.0");
  const found = await find({ FIREDRILL_OFFLINE: "1" }, true);
  expect(found.source).toMatch(/^cache: .*\/kube-apiserver; kwok from cache: .*\/kwok$/);
});

test("a digest mismatch from a mirror ends the search and leaves nothing behind", async () => {
  const asked: string[] = [];
  const base = await serve((response, path) => {
    asked.push(path);
    response.end("not kubernetes");
  });
  const release = releaseFor("Kubernetes", "linux", process.arch);
  const error = await failure(find({ FIREDRILL_KUBERNETES_MIRROR: `${base}/` }));
  expect(error.code).toBe("DOWNLOAD_FAILED");
  expect(error.message).toContain("the SHA-512 checksum of");
  expect(error.message).toContain(
    `is "${computeDigest("sha512", "not kubernetes")}", but the pinned checksum is "${release?.digest}"`,
  );
  fakeKube(join(dir, "a"), "1.34.4");
  const kwok = await failure(find({ PATH: `${dir}/a`, FIREDRILL_KWOK_MIRROR: base }, true));
  expect(kwok.message).toContain(`"${computeDigest("sha256", "not kubernetes")}"`);
  expect(asked).toEqual([
    `/${release?.path}`,
    `/${releaseFor("kwok", "linux", process.arch)?.path}`,
  ]);
  expect(readdirSync(join(dir, "cache"))).toEqual([]);
});

test("a mirror that is down, refuses or disconnects is listed among the reasons", async () => {
  const base = await serve((response, path) => {
    if (path.startsWith("/gone")) response.writeHead(404).end();
    else {
      response.writeHead(200, { "content-length": "1000" });
      response.write("the first");
      setTimeout(() => response.destroy(), 20);
    }
  });
  for (const [mirror, why] of [
    ["http://127.0.0.1:9", "could not be fetched"],
    [`${base}/gone`, "answered 404"],
    [base, "could not be fetched"],
  ] as const) {
    const error = await failure(find({ FIREDRILL_KUBERNETES_MIRROR: mirror }));
    expect(error.code).toBe("TOOL_MISSING");
    expect(error.hint).toMatch(new RegExp(`the upstream release failed: .*${why}`));
    expect(readdirSync(join(dir, "cache"))).toEqual([]);
  }
});

test("a stalled download is abandoned", async () => {
  const base = await serve((response) => {
    response.writeHead(200, { "content-length": "1000" });
    response.write("the first");
  });
  const file = {
    what: "Kubernetes",
    version: "1",
    base,
    path: "x",
    algorithm: "sha256",
    digest: "",
    maxBytes: 1000,
    overallMs: 600_000,
    stallMs: 50,
    folder: join(dir, "cache", "x"),
    onProgress: () => undefined,
  } as const;
  await expect(fetchPinned(file, async () => "", never)).rejects.toThrow(
    /waiting for more of http.* took longer than 50 ms/,
  );
  expect(readdirSync(join(dir, "cache"))).toEqual([]);
});

test("only four programs are extracted from the server archive, and kwok is placed where it is found", async () => {
  const bin = join(dir, "made", "kubernetes", "server", "bin");
  fakeKube(bin, "1.99.0", { kubectl: "1.99.0" });
  program(bin, "kubelet", "true");
  writeFileSync(join(bin, "kube-apiserver.tar"), "an image");
  execFileSync("tar", ["-czf", join(dir, "made.tar.gz"), "-C", join(dir, "made"), "kubernetes"]);
  const archive = readFileSync(join(dir, "made.tar.gz"));
  const base = await serve((response, path) =>
    response.end(path.endsWith(".tar.gz") ? archive : "#!/bin/sh\n"),
  );
  const fetchOne = (release: Release) =>
    fetchRelease(
      {
        release,
        base,
        cacheDir: join(dir, "cache"),
        onProgress: (what) => lines.push(messageText(what)),
      },
      never,
    );
  const made = {
    version: "1.99.0",
    path: "k.tar.gz",
    algorithm: "sha512",
    digest: computeDigest("sha512", archive),
  } as const;
  const folder = await fetchOne({ what: "Kubernetes", ...made, folderName: "kube" });
  expect(readdirSync(folder).sort()).toEqual([
    "kube-apiserver",
    "kube-controller-manager",
    "kube-scheduler",
    "kubectl",
  ]);
  await fetchOne({
    what: "kwok",
    version: "9",
    path: "kwok",
    algorithm: "sha256",
    digest: computeDigest("sha256", "#!/bin/sh\n"),
    folderName: "kwok",
  });
  execFileSync(join(dir, "cache", "kwok", "kwok"));
  expect(readdirSync(join(dir, "cache")).sort()).toEqual(["kube", "kwok"]);
  expect(lines[0]).toBe(`downloading Kubernetes 1.99.0 from ${base}`);
  expect((await find({ PATH: folder })).version).toBe("1.99.0");
});

test("downloads exist only for platforms with a pinned digest", () => {
  expect(releaseFor("Kubernetes", "linux", "x64")?.path).toMatch(
    /^v1\.34\.\d+\/kubernetes-server-linux-amd64\.tar\.gz$/,
  );
  expect(releaseFor("Kubernetes", "linux", "arm64")?.digest).toMatch(/^[0-9a-f]{128}$/);
  expect(releaseFor("kwok", "linux", "x64")?.digest).toMatch(/^[0-9a-f]{64}$/);
  expect(releaseFor("kwok", "linux", "riscv64")).toBeNull();
  expect(releaseFor("Kubernetes", "darwin", "arm64")).toBeNull();
});
