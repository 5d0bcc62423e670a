// `report serve` on the sample reports, in a folder and in a bucket.
import { once } from "node:events";
import { cpSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { type IncomingMessage, type RequestOptions, request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import { attempt } from "../../../../test/support/attempts.ts";
import { fakeBucket } from "../../../../test/support/fake-bucket.ts";
import { captureIo } from "../../../../test/support/run-cli.ts";
import { loadRegistry } from "../../../app/registry.ts";
import { runCli } from "../../../cli/main.ts";
import { sha256 } from "../../../util/digest.ts";
import { DAY_MS } from "../../../util/duration.ts";
import { openBucket } from "../../buckets/clients/bucket.ts";
import { writeToBucket } from "../app/write-to-bucket.ts";
import { addAttempts } from "../records.ts";

const SAMPLES = join(import.meta.dirname, "../../../../test/fixtures/recorded/exercise");
const RUNS = readdirSync(SAMPLES).filter((name) => /^\d/.test(name));
const REPORTS = RUNS.map((run) => `/${run}/report.html`);
const RUN = RUNS.at(-1) ?? "";

// Loading every drill would otherwise count against the first test's timeout.
await loadRegistry();

let dir: string;
beforeEach(() => void (dir = mkdtempSync(join(tmpdir(), "fd-serve-"))));
afterEach(() => rmSync(dir, { recursive: true, force: true }));

function copySamples(to: string): void {
  for (const name of [...RUNS, "ledger.jsonl"])
    cpSync(join(SAMPLES, name), join(to, name), { recursive: true });
}

async function serve(args: readonly string[], env = {}) {
  const [stop, printed] = [new AbortController(), Promise.withResolvers<string>()];
  const io = {
    ...captureIo(dir, { env }).io,
    interrupted: stop.signal,
    stdout: { columns: 80, write: printed.resolve },
  };
  const ended = runCli(["report", "serve", "--port=0", ...args], io);
  onTestFinished(async () => {
    stop.abort();
    expect(await ended).toBe(0);
  });
  const url = new URL(
    /http:\/\/127\.0\.0\.1:\S+/.exec(String(await Promise.race([printed.promise, ended])))?.[0] ??
      "",
  );
  const get = async (path: string, options: RequestOptions = {}) => {
    const [response] = (await once(
      request(url, { path: `${url.pathname}${path.slice(1)}`, ...options }).end(),
      "response",
    )) as [IncomingMessage];
    return {
      path,
      status: response.statusCode,
      headers: response.headers,
      body: await text(response),
    };
  };
  const followLinks = async (): Promise<readonly string[]> => {
    const paths = new Set(["/index.html"]);
    for (const path of paths) {
      const { status, body, headers } = await get(path);
      expect(status, path).toBe(200);
      const style = /<style>(.*?)<\/style>/s.exec(body)?.[1] ?? "";
      expect(headers["content-security-policy"]).toContain(
        Buffer.from(sha256(style), "hex").toString("base64"),
      );
      for (const [, link = ""] of body.matchAll(/href="([^"#:]+)"/g))
        paths.add(new URL(link, new URL(path, url.origin)).pathname);
    }
    return [...paths].toSorted();
  };
  return { get, followLinks, port: url.port };
}

test("follows a folder as runs arrive and as it disappears, without writing to it", async () => {
  const { get, followLinks } = await serve([dir]);
  expect(await followLinks()).toEqual(["/index.html"]);
  copySamples(dir);
  const before = readdirSync(dir, { recursive: true });
  expect(await followLinks()).toEqual([...REPORTS, "/index.html"]);
  expect(readdirSync(dir, { recursive: true })).toEqual(before);
  rmSync(dir, { recursive: true });
  expect(await get("/")).toMatchObject({ status: 503 });
});

test("serves only report files inside the folder", async () => {
  const reports = join(dir, "reports");
  copySamples(reports);
  for (const name of ["report.html", "reports/run.key", `reports/${RUN}/run.key`])
    writeFileSync(join(dir, name), "private");
  symlinkSync(dir, join(reports, "linked"));
  symlinkSync(join(reports, "run.key"), join(reports, RUN, "report.reviewed.md"));
  const { get } = await serve([reports]);
  const outside = ["..", "%2e%2e", `${RUN}%2f..%2f..`, "linked", "%00", "%zz"].map(
    (folder) => `/${folder}/report.html`,
  );
  const unlisted = ["run.key", "events.jsonl", "report.reviewed.md", ""].map(
    (name) => `/${RUN}/${name}`,
  );
  for (const path of [...outside, ...unlisted, "/run.key", "/ledger.jsonl"])
    expect(await get(path)).toMatchObject({ path, status: 404 });
  expect((await get(`/${RUN}/junit.xml?from=mail`)).headers["content-type"]).toContain(
    "text/plain",
  );
});

test("checks the method and the host, and lets the kubelet in", async () => {
  const { get } = await serve([dir, "--allow-host=Drills.example.org"]);
  for (const method of ["POST", "PUT", "DELETE"])
    expect(await get("/", { method })).toMatchObject({ status: 405 });
  const head = await get("/", { method: "HEAD" });
  expect(head).toMatchObject({ status: 200, body: "", headers: { "cache-control": "no-store" } });
  expect(head.headers["content-security-policy"]).toMatch(
    /default-src 'none'.*frame-ancestors 'none'; sandbox/,
  );
  const hosts = {
    "drills.example.org": 200,
    "localhost:1": 200,
    "[::1]": 200,
    "example.org": 403,
    "127.0.0.1.example.org": 403,
  };
  for (const [host, status] of Object.entries(hosts))
    expect((await get("/", { headers: { host } })).status, host).toBe(status);
  expect(await get("/healthz", { headers: { host: "example.org" } })).toMatchObject({
    status: 200,
  });
});

test("answers only below the secret of its link", async () => {
  copySamples(dir);
  const { get } = await serve([dir]);
  for (const path of ["/", "/index.json", `/${RUN}/run.json`, `/${"0".repeat(32)}/index.html`])
    expect((await get("", { path })).status, path).toBe(403);
  expect((await get(`/${RUN}/run.json`)).status).toBe(200);
});

test("explains why it can't start", async () => {
  const { port } = await serve([dir]);
  for (const [arg, message] of [
    ["--address=0.0.0.0", "authenticating proxy"],
    ["--address=", "not an IP address"],
    ["--allow-host=*", "wildcard"],
    ["missing", "no folder"],
    [dir, `port ${port}`],
  ] as const) {
    const { io, ran } = captureIo(dir);
    const result = ran(await runCli(["report", "serve", `--port=${port}`, arg], io));
    expect(result.err).toContain(message);
    expect(result.code).toBe(2);
  }
});

test("serves a bucket without writing to it, and shows no old page while it fails", async () => {
  using store = await fakeBucket();
  using bucket = openBucket(store.url, store.env);
  await writeToBucket(captureIo(dir).io, bucket, { cluster: "shop" }, (_io, { reportsDir }) =>
    Promise.resolve(copySamples(reportsDir)),
  );
  const writes = store.puts.length;
  const { get, followLinks } = await serve([store.url], store.env);
  const pages = await followLinks();
  expect(pages).toEqual([...REPORTS, "/cluster-shop.html", "/index.html"]);
  for (const path of ["/clusters/shop.json", "/cluster-other.html", `/${RUN}/events.jsonl`])
    expect(await get(path)).toMatchObject({ path, status: 404 });
  store.trouble = () => [403, "AccessDenied"];
  for (const path of [...pages, "/index.json"])
    expect(await get(path)).toMatchObject({ path, status: 503 });
  expect((await get("/")).body).toContain("AccessDenied");
  expect(await get("", { path: "/healthz" })).toMatchObject({ status: 200 });
  store.trouble = () => null;
  expect(await followLinks()).toEqual(pages);
  expect(store.puts).toHaveLength(writes);
});

test("a drill becomes overdue while the server runs", async () => {
  using store = await fakeBucket();
  using bucket = openBucket(store.url, store.env);
  await addAttempts(
    bucket,
    "shop",
    [attempt(new Date().toISOString().slice(0, 10), "passed")],
    new AbortController().signal,
  );
  const { get } = await serve([store.url], store.env);
  expect((await get("/")).body).not.toContain("✗ overdue");
  store.aheadMs = 30 * DAY_MS;
  expect((await get("/")).body).toContain("✗ overdue");
});
