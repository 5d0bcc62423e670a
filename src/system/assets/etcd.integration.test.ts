import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { FiredrillError } from "../../core/errors.ts";
import { withoutRestoreAdvice } from "../../core/limits.ts";
import { messageText, type Text } from "../../text/say.ts";
import { fetchRelease } from "./download.ts";
import { findEtcd, snapshotTool } from "./etcd.ts";
import type { FindOptions } from "./find-options.ts";
import { type Release, releaseFor } from "./release.ts";

const never = new AbortController().signal;
let dir = "";
let server: Server | undefined;
const lines: string[] = [];

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "firedrill-assets-"));
  lines.length = 0;
});
afterEach(async () => {
  rmSync(dir, { recursive: true });
  await new Promise<void>((done) => (server === undefined ? done() : server.close(() => done())));
  server = undefined;
});

/** Writes fake etcd programs that report a version and their supported flags. */
function fakeTools(
  folder: string,
  version: string,
  options: { utl?: string; bump?: boolean; ctl?: string } = {},
): void {
  mkdirSync(folder, { recursive: true });
  const help = options.bump === true ? "--bump-revision uint" : "--name string";
  const program = (name: string, versionLine: string): void => {
    const body = `#!/bin/sh\ncase "$1" in snapshot) echo "${help}";; *) echo "${versionLine}";; esac\n`;
    writeFileSync(join(folder, name), body);
    chmodSync(join(folder, name), 0o755);
  };
  program("etcd", `etcd Version: ${version}`);
  program("etcdctl", `etcdctl version: ${options.ctl ?? version}`);
  if (options.utl !== undefined) program("etcdutl", `etcdutl version: ${options.utl}`);
}

function options(env: FindOptions["env"], more: Partial<FindOptions> = {}): FindOptions {
  return {
    env: { PATH: "/nowhere", ...env },
    cacheDir: join(dir, "cache"),
    isRoot: false,
    onProgress: (what) => lines.push(messageText(what)),
    ...more,
  };
}

function madeRelease(digest: string): Release {
  const folderName = "etcd-v9.9.9-linux-amd64";
  const path = `v9.9.9/${folderName}.tar.gz`;
  return { what: "etcd", version: "9.9.9", path, algorithm: "sha256", digest, folderName };
}

async function serve(
  answer: (path: string) => { status: number; body?: Buffer; location?: string },
): Promise<string> {
  server = createServer((request, response) => {
    const { status, body, location } = answer(request.url ?? "");
    response.writeHead(status, location === undefined ? {} : { location });
    response.end(body);
  });
  await new Promise<void>((done) => server?.listen(0, "127.0.0.1", done));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test("etcd is found wherever on PATH it is", async () => {
  fakeTools(join(dir, "a"), "3.6.1", { utl: "3.6.1", bump: true });
  const found = await findEtcd(options({ PATH: `/nowhere:${dir}/a` }), never);
  expect(found).toEqual({
    version: "3.6.1",
    etcd: `${dir}/a/etcd`,
    etcdctl: `${dir}/a/etcdctl`,
    etcdutl: `${dir}/a/etcdutl`,
    source: `PATH: ${dir}/a/etcd`,
    limits: [],
    can: { bumpRevision: true },
  });
});

test("FIREDRILL_ASSETS comes before PATH", async () => {
  fakeTools(join(dir, "a"), "3.4.23");
  fakeTools(join(dir, "assets"), "3.7.4", { utl: "3.7.4" });
  const env = { PATH: `${dir}/a`, FIREDRILL_ASSETS: `${dir}/assets` };
  expect((await findEtcd(options(env), never)).source).toBe(`FIREDRILL_ASSETS: ${dir}/assets/etcd`);
});

test.each(["PATH", "FIREDRILL_ASSETS"])(
  "a minor release is found behind another in %s",
  async (list) => {
    fakeTools(join(dir, "a"), "3.6.1", { utl: "3.6.1" });
    fakeTools(join(dir, "b"), "3.7.4", { utl: "3.7.4" });
    const found = await findEtcd(options({ [list]: `${dir}/a:${dir}/b` }), never, "3.7");
    expect(found).toMatchObject({ etcd: `${dir}/b/etcd`, etcdutl: `${dir}/b/etcdutl` });
    expect(lines).toEqual([]);
  },
);

test("a minor release that the machine lacks is downloaded, or named in the error", async () => {
  fakeTools(join(dir, "a"), "3.6.1", { utl: "3.6.1" });
  const asked: string[] = [];
  const base = await serve((path) => {
    asked.push(path);
    return { status: 404 };
  });
  const env = { PATH: `${dir}/a`, FIREDRILL_ETCD_MIRROR: base };
  await expect(findEtcd(options(env), never, "3.7")).rejects.toMatchObject({
    message: "etcd 3.7 is not on this machine and could not be fetched",
    hint: expect.stringContaining("- PATH has etcd 3.6.1, not 3.7") as string,
  });
  expect(asked).toEqual([expect.stringMatching(/^\/v3\.7\.\d+\/etcd-v3\.7\./)]);
});

test("FIREDRILL_ASSETS may name the folder or the one above bin", async () => {
  fakeTools(join(dir, "assets", "bin"), "3.5.9", { utl: "3.5.9" });
  const found = await findEtcd(options({ FIREDRILL_ASSETS: join(dir, "assets") }), never);
  expect(found).toMatchObject({
    source: `FIREDRILL_ASSETS: ${dir}/assets/bin/etcd`,
    can: { bumpRevision: false },
  });
  expect(found.limits).toEqual([
    expect.stringContaining("etcd 3.5.9 has no --bump-revision") as string,
  ]);
  expect(withoutRestoreAdvice(found).limits).toEqual([]);
});

test("bump support is detected from the restore tool, not from its version", async () => {
  fakeTools(join(dir, "a"), "3.4.23", { bump: true });
  const found = await findEtcd(options({ PATH: `${dir}/a` }), never);
  expect(found).toMatchObject({ etcdutl: null, limits: [], can: { bumpRevision: true } });
  expect(snapshotTool(found)).toBe(`${dir}/a/etcdctl`);
});

test("programs of different releases are not mixed", async () => {
  fakeTools(join(dir, "a"), "3.6.1", { ctl: "3.4.2" });
  fakeTools(join(dir, "b"), "3.6.2", { utl: "3.5.1" });
  const found = await findEtcd(options({ FIREDRILL_ASSETS: `${dir}/a`, PATH: `${dir}/b` }), never);
  expect(found).toMatchObject({ version: "3.6.2", etcdutl: null });
  expect(found.limits).toEqual([
    `ignoring ${dir}/b/etcdutl: version 3.5.1 doesn't match etcd 3.6.2`,
    "etcd 3.6.2 needs etcdutl to check or restore a snapshot: those commands were removed from etcdctl in 3.6",
  ]);
  expect(() => snapshotTool(found)).toThrow("needs etcdutl");
});

test("warns when a location that the user named has no etcd", async () => {
  mkdirSync(join(dir, "cache"));
  fakeTools(
    join(dir, "cache", releaseFor("etcd", "linux", process.arch)?.folderName ?? "none"),
    "3.6.11",
    {
      utl: "3.6.11",
      bump: true,
    },
  );
  const found = await findEtcd(options({ FIREDRILL_ASSETS: join(dir, "empty") }), never);
  expect(found.source).toMatch(/^cache: /);
  expect(lines).toEqual([`FIREDRILL_ASSETS "${dir}/empty" has no program etcd; looking elsewhere`]);
});

test("a broken etcd is skipped, and the error gives the reason for every location", async () => {
  fakeTools(join(dir, "a"), "3.6.1");
  writeFileSync(join(dir, "a", "etcd"), "#!/bin/sh\necho 'wrong processor' >&2\nexit 126\n");
  const error = await findEtcd(options({ PATH: `${dir}/a`, FIREDRILL_OFFLINE: "1" }), never).catch(
    (error: FiredrillError) => error,
  );
  expect(error).toMatchObject({
    code: "TOOL_MISSING",
    message: "etcd is not on this machine and could not be fetched",
  });
  const hint = (error as FiredrillError).hint ?? "";
  expect(hint).toContain("PATH has an etcd that does not run");
  expect(hint.split("\n")[1]).toMatch(/apt-get install etcd-server etcd-client$/);
  expect(hint).toContain("wrong processor");
  expect(hint).toContain("the upstream release was not asked for: FIREDRILL_OFFLINE is 1");
  expect(hint).toContain("the distribution's packages were not asked for: FIREDRILL_OFFLINE is 1");
});

test("an unreachable mirror is listed among the reasons", async () => {
  const error = await findEtcd(
    options({ FIREDRILL_ETCD_MIRROR: "http://127.0.0.1:9" }),
    never,
  ).catch((error: FiredrillError) => error);
  expect(error).toMatchObject({ code: "TOOL_MISSING" });
  expect((error as FiredrillError).hint).toMatch(
    /the upstream release failed: "http:\/\/127\.0\.0\.1:9\/v3.*could not be fetched/,
  );
  expect((error as FiredrillError).hint).toContain("not running as root");
  expect(readdirSync(join(dir, "cache"))).toEqual([]);
});

test("a digest mismatch ends the search and leaves nothing behind", async () => {
  const asked: string[] = [];
  const base = await serve((path) => {
    asked.push(path);
    return { status: 200, body: Buffer.from("not etcd") };
  });
  const error = await findEtcd(
    options({ FIREDRILL_ETCD_MIRROR: base }, { isRoot: true }),
    never,
  ).catch((error: FiredrillError) => error);
  const release = releaseFor("etcd", "linux", process.arch);
  const actual = createHash("sha256").update("not etcd").digest("hex");
  expect(error).toMatchObject({ code: "DOWNLOAD_FAILED" });
  expect((error as FiredrillError).message).toContain("the SHA-256 checksum of");
  expect((error as FiredrillError).message).toContain(
    `is "${actual}", but the pinned checksum is "${release?.digest}"`,
  );
  expect(asked).toEqual([`/v${release?.version}/${release?.folderName}.tar.gz`]);
  expect(readdirSync(join(dir, "cache"))).toEqual([]);
});

test("a release is fetched through redirects, unpacked into the cache, and found there the next time", async () => {
  const name = "etcd-v9.9.9-linux-amd64";
  fakeTools(join(dir, "made", name), "9.9.9", { utl: "9.9.9", bump: true });
  execFileSync("tar", ["-czf", join(dir, "made.tar.gz"), "-C", join(dir, "made"), name]);
  const archive = readFileSync(join(dir, "made.tar.gz"));
  const base = await serve((path) =>
    path.startsWith("/v9") ? { status: 302, location: "/blob" } : { status: 200, body: archive },
  );
  const release = madeRelease(createHash("sha256").update(archive).digest("hex"));
  const fetchOptions = {
    release,
    base: `${base}/`,
    cacheDir: join(dir, "cache"),
    onProgress: (what: Text) => lines.push(messageText(what)),
  };
  const folder = await fetchRelease(fetchOptions, never);
  expect(folder).toBe(join(dir, "cache", name));
  expect(readdirSync(join(dir, "cache"))).toEqual([name]);
  expect(existsSync(join(folder, "etcdutl"))).toBe(true);
  expect(lines[0]).toBe(`downloading etcd 9.9.9 from ${base}/`);
  // An existing folder, intact or not, is replaced by the verified one.
  writeFileSync(join(folder, "etcd"), "broken");
  await fetchRelease(fetchOptions, never);
  expect(readFileSync(join(folder, "etcd"), "utf8")).toContain("etcd Version: 9.9.9");
});

test("HTTP errors and endless redirects are reported", async () => {
  const release = madeRelease("");
  const base = await serve((path) =>
    path.startsWith("/loop") ? { status: 302, location: path } : { status: 404 },
  );
  const fetchOptions = { release, cacheDir: join(dir, "cache"), onProgress: () => undefined };
  await expect(fetchRelease({ ...fetchOptions, base }, never)).rejects.toMatchObject({
    code: "TOOL_FAILED",
    message: expect.stringContaining("answered 404") as string,
  });
  await expect(fetchRelease({ ...fetchOptions, base: `${base}/loop` }, never)).rejects.toThrow(
    "more than 5 redirects",
  );
  expect(readdirSync(join(dir, "cache"))).toEqual([]);
});

test("downloads exist only for platforms with a pinned digest", () => {
  expect(releaseFor("etcd", "linux", "x64")?.folderName).toMatch(/^etcd-v3\.6\.\d+-linux-amd64$/);
  expect(releaseFor("etcd", "linux", "arm64")?.digest).toMatch(/^[0-9a-f]{64}$/);
  expect(releaseFor("etcd", "linux", "riscv64")).toBeNull();
  expect(releaseFor("etcd", "darwin", "arm64")).toBeNull();
});
