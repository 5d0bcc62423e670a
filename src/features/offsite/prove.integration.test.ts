// S3 servers with quirks. Each is either supported or rejected before a drill begins.
import type { IncomingMessage } from "node:http";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { attempt } from "../../../test/support/attempts.ts";
import { type FakeBucket, fakeBucket } from "../../../test/support/fake-bucket.ts";
import { webServer } from "../../../test/support/web-server.ts";
import { type Bucket, openBucket } from "../buckets/clients/bucket.ts";
import { openStore } from "../buckets/clients/open-store.ts";
import { proveBucket } from "./prove.ts";
import { addAttempts, readAttempts } from "./records.ts";

// Every draw is the same, so a retry that can meet its own earlier write always does.
vi.mock("node:crypto", async (original) => ({ ...(await original<object>()), randomInt: () => 0 }));

const { signal } = new AbortController();
let server: FakeBucket;
let bucket: Bucket;
beforeEach(async () => {
  server = await fakeBucket();
  bucket = openBucket(server.url, server.env);
});
afterEach(() => {
  bucket[Symbol.dispose]();
  server[Symbol.dispose]();
});

function ignoreHeader(header: string): FakeBucket["trouble"] {
  return ({ headers }) => {
    Reflect.deleteProperty(headers, header);
    return null;
  };
}

function requireBareEtags({ headers }: IncomingMessage): ReturnType<FakeBucket["trouble"]> {
  if (headers["if-match"]?.startsWith('"')) return [412, "PreconditionFailed"];
  if (headers["if-match"] !== undefined) headers["if-match"] = `"${headers["if-match"]}"`;
  return null;
}

test.each<[string, FakeBucket["trouble"], boolean]>([
  ["follows Amazon", () => null, false],
  ["wants ETags without quotes", requireBareEtags, false],
  ["ignores If-Match", ignoreHeader("if-match"), true],
  ["ignores If-None-Match", ignoreHeader("if-none-match"), true],
  [
    "has no If-Match",
    ({ headers }) => ("if-match" in headers ? [501, "NotImplemented"] : null),
    true,
  ],
])(
  "on a server that %s, a current update succeeds and an outdated one fails",
  async (_habit, trouble, warns) => {
    server.trouble = trouble;
    expect((await proveBucket(bucket, signal)) !== null).toBe(warns);
    const put = (text: string, replaces: string | null) =>
      bucket.put("a", Buffer.from(text), { replaces }, signal);
    const first = await put("first", null);
    expect(await put("second", `W/${first}`)).not.toBeNull();
    expect([await put("late", first), await put("late", null)]).toEqual([null, null]);
    expect(String(server.objects.get("a"))).toBe("second");
  },
);

test("the server's ETag format is learned even without the bucket check", async () => {
  server.trouble = requireBareEtags;
  for (const day of ["2026-12-14", "2026-12-21"])
    await addAttempts(bucket, "shop", [attempt(day, "passed")], signal);
  expect(await readAttempts(bucket, "shop", signal)).toHaveLength(2);
});

test.each<[string, () => FakeBucket["trouble"], string]>([
  [
    "refuses its own ETags",
    () => (request) => ("if-match" in request.headers ? [412, "PreconditionFailed"] : null),
    "rejected its own ETag",
  ],
  [
    "creates nothing",
    () => (request) => ("if-none-match" in request.headers ? [412, "PreconditionFailed"] : null),
    "valid conditional write",
  ],
  [
    "forgets what it took",
    () => (request) => (request.method === "GET" ? [404, "NoSuchKey"] : null),
    "returned different data",
  ],
])("a server that %s is refused after a few requests", async (_habit, trouble, why) => {
  let requests = 0;
  server.trouble = (request, key) => {
    requests += 1;
    return trouble()(request, key);
  };
  await expect(proveBucket(bucket, signal)).rejects.toThrow(why);
  expect(requests).toBeLessThan(20);
});

test("a sign-in page is rejected for both writing and listing", async () => {
  using page = await webServer((_request, response) => void response.end("<title>Sign in</title>"));
  using behind = openBucket(server.url, {
    ...server.env,
    AWS_ENDPOINT_URL_S3: `http://${page.host}`,
  });
  await expect(proveBucket(behind, signal)).rejects.toThrow("returned different data");
  await expect(behind.list("", signal)).rejects.toThrow("not a list of objects");
});

test("settings with a byte order mark and a line ending are accepted", async () => {
  const settings = {
    ...server.env,
    AWS_REGION: "eu-west-1",
    AWS_SESSION_TOKEN: "session",
    FIREDRILL_S3_ENCRYPTION: "AES256",
  };
  const pasted = Object.entries(settings).map(
    ([name, value]) => [name, `\uFEFF${value}\r\n`] as const,
  );
  using opened = openBucket(`${server.url}\n`, Object.fromEntries(pasted));
  await proveBucket(opened, signal);
  expect(server.puts[0]?.headers).toMatchObject({
    authorization: expect.stringMatching(/=id\/\d+\/eu-west-1\//) as string,
    "x-amz-security-token": "session",
  });
});

test("a read reports an object that is archived or was replaced since listing", async () => {
  using reader = openStore({ scheme: "s3", bucket: "drills", key: "" }, server.env);
  server.objects.set("a", Buffer.from("new"));
  await expect(reader.read("fleet/a", { etag: '"old"', fromByte: 0 }, signal)).rejects.toThrow(
    "was replaced",
  );
  server.trouble = () => [403, "InvalidObjectState"];
  await expect(reader.get("fleet/a", signal)).rejects.toThrow("is archived");
});
