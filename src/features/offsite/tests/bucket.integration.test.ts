// A bucket as the reports folder, with recorded runs in place of drills.

import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { attempt } from "../../../../test/support/attempts.ts";
import { type FakeBucket, fakeBucket } from "../../../../test/support/fake-bucket.ts";
import { captureIo } from "../../../../test/support/run-cli.ts";
import { signedRun } from "../../../../test/support/signed-run.ts";
import { noteRefused } from "../../../app/run/refused.ts";
import { runCli } from "../../../cli/main.ts";
import { damagedName, reopenJournal, salvageJournal } from "../../../journal/salvage.ts";
import { approvalUsedBy } from "../../../runner/guards/used-approvals.ts";
import { type Bucket, openBucket } from "../../buckets/clients/bucket.ts";
import { writeToBucket } from "../app/write-to-bucket.ts";
import { addAttempts, readAttempts } from "../records.ts";

const { signal } = new AbortController();
let server: FakeBucket;
let bucket: Bucket;
let dir: string;
beforeEach(async () => {
  server = await fakeBucket();
  bucket = openBucket(server.url, server.env);
  dir = mkdtempSync(join(tmpdir(), "fd-bucket-"));
});
afterEach(() => {
  bucket[Symbol.dispose]();
  server[Symbol.dispose]();
  rmSync(dir, { recursive: true });
});

async function firedrill(...args: readonly string[]) {
  const { io, ran } = captureIo(dir, { env: server.env });
  return ran(await runCli(args, io));
}

async function write(work: (reportsDir: string) => unknown, to = bucket, sendWithin = "2s") {
  const { io, ran } = captureIo(dir, { env: { ...server.env, FIREDRILL_SEND_WITHIN: sendWithin } });
  const code = await writeToBucket(io, to, { cluster: "shop" }, async (_io, { reportsDir }) => {
    await work(reportsDir);
    return 0;
  });
  return ran(code);
}

function refusal(reportsDir: string): Promise<unknown> {
  return noteRefused(
    captureIo(dir).io,
    [{ name: "pod-kill" }],
    { target: { type: "cluster", name: "shop" }, reportsDir, operator: "ada" },
    "no",
  );
}

test("a run is verified, reviewed, indexed and packed straight from the bucket", async () => {
  using signed = signedRun();
  await write((reportsDir) =>
    cpSync(join(signed.root, "reports"), reportsDir, { recursive: true }),
  );
  expect(readdirSync(join(dir, "home", "outbox"))).toEqual([]);
  const there = ["--reports", server.url];
  const verify = [
    "report",
    "verify",
    ...there,
    "--key",
    join(signed.root, "run.pub"),
    signed.run.slice(-6),
  ];
  expect(await firedrill(...verify)).toMatchObject({
    code: 0,
    out: expect.stringContaining(`${server.url}/${signed.run}\n`) as string,
  });

  expect(
    (await firedrill("report", "verify", `${server.url}/${signed.run}/report.html`)).code,
  ).toBe(0);

  writeFileSync(
    join(dir, "review.yaml"),
    readFileSync(new URL("../../../../examples/review.yaml", import.meta.url)),
  );
  expect(
    await firedrill(
      "report",
      "review",
      ...there,
      "--file",
      "review.yaml",
      "--unsigned",
      signed.run,
    ),
  ).toMatchObject({ code: 0 });
  expect(server.objects.has(`${signed.run}/review.json`)).toBe(true);

  expect((await firedrill("report", "index", "--cluster", "shop", server.url)).out).toContain(
    `${server.url}/cluster-shop.html: 1 run`,
  );
  expect(String(server.objects.get("cluster-shop.html"))).toContain(
    `href="${signed.run}/report.html"`,
  );
  expect((await firedrill("report", "index", server.url)).code).toBe(0);
  expect(String(server.objects.get("index.html"))).toContain('href="cluster-shop.html"');

  const quarter = `${signed.run.slice(0, 4)}Q${Math.ceil(Number(signed.run.slice(4, 6)) / 3)}`;
  expect(
    (await firedrill("report", "pack", ...there, "--quarter", quarter, "--out", "pack")).out,
  ).toContain("1 run from");
  expect(existsSync(join(dir, "pack", "SHA256SUMS"))).toBe(true);

  server.objects.set(`${signed.run}/report.html`, Buffer.from("all is well"));
  expect(await firedrill(...verify)).toMatchObject({
    code: 1,
    out: expect.stringContaining("report.html") as string,
  });
});

// A writer that loses a race backs off and retries, which can exceed a short limit. Its reports
// then wait on disk.
test.each(["1m", "100ms"])(
  "concurrent writers lose nothing, given %s to send",
  async (sendWithin) => {
    await Promise.all(Array.from({ length: 8 }, () => write(refusal, bucket, sendWithin)));
    const { io } = captureIo(dir, { env: { ...server.env, FIREDRILL_SEND_WITHIN: "1m" } });
    expect(await runCli(["report", "send"], io)).toBe(0);
    expect(await readAttempts(bucket, "shop", signal)).toHaveLength(8);
    expect(await firedrill("ledger", "verify", server.url)).toMatchObject({
      code: 0,
      out: expect.stringContaining("8 attempts") as string,
    });
  },
);

test("a server without conditional writes still receives reports", async () => {
  server.trouble = ({ headers }) =>
    "if-none-match" in headers || "if-match" in headers ? [501, "NotImplemented"] : null;
  await write(refusal);
  expect(await readAttempts(bucket, "shop", signal)).toHaveLength(1);
});

test.each<[string, ReturnType<FakeBucket["trouble"]>, string]>([
  ["full", [507, "XMinioStorageFull"], "XMinioStorageFull"],
  ["read-only", [403, "AccessDenied"], "AccessDenied"],
  ["busy", [503, "SlowDown"], "took longer"],
  ["silent", "hang", "took longer"],
])(
  "a bucket that turns %s leaves the report queued and the result unchanged",
  async (_what, trouble, why) => {
    const ran = await write((reportsDir) => {
      server.trouble = () => trouble;
      return refusal(reportsDir);
    });
    expect(ran).toMatchObject({
      code: 0,
      err: expect.stringMatching(`${why}.*firedrill report send`) as string,
    });
    expect((await firedrill("report", "send")).code).toBe(3);
    server.trouble = () => null;
    expect(await firedrill("report", "send")).toMatchObject({
      code: 0,
      out: "sent 1 reports folder\n",
    });
    expect(await readAttempts(bucket, "shop", signal)).toHaveLength(1);
  },
);

test("no run starts if the bucket is not writable", async () => {
  server.trouble = ({ method }) => (method === "PUT" ? [403, "AccessDenied"] : null);
  expect(await firedrill("run", "--reports", server.url, "etcd/leader-crash")).toMatchObject({
    code: 3,
    out: "",
    err: expect.stringContaining("s3:PutObject") as string,
  });
});

test("a journal that another machine continued differently is not overwritten", async () => {
  using signed = signedRun();
  const key = `${signed.run}/events.jsonl`;
  const theirs = Buffer.from(`${signed.lines()[0]}\n{"type":"recover.started"}\n`);
  server.objects.set(key, theirs);
  const { err } = await write((reportsDir) =>
    cpSync(join(signed.root, "reports"), reportsDir, { recursive: true }),
  );
  expect(server.objects.get(key)).toEqual(theirs);
  expect(server.objects.get(`${/conflicts\/\S+/.exec(err)?.[0]}${key}`)).toEqual(
    signed.read("events.jsonl"),
  );
});

test("a rebuilt journal replaces its damaged original, which is kept", async () => {
  using signed = signedRun();
  const key = `${signed.run}/events.jsonl`;
  const damaged = Buffer.from(`${signed.lines().with(2, "x").join("\n")}\n`);
  server.objects.set(key, damaged);
  await write((reportsDir) => {
    cpSync(join(signed.root, "reports"), reportsDir, { recursive: true });
    const files = { journal: join(reportsDir, key) };
    writeFileSync(files.journal, damaged);
    reopenJournal(files, salvageJournal(files), 0, () => undefined).close();
  });
  expect(server.objects.get(key)?.toString()).toContain("journal.salvaged");
  expect(server.objects.get(damagedName(key, damaged))).toEqual(damaged);
});

test("a runner whose clock is a week behind can write, and its attempt gets the bucket's time", async () => {
  server.aheadMs = 7 * 86_400_000;
  await write(refusal);
  const at = (await readAttempts(bucket, "shop", signal))[0]?.at ?? "";
  expect(Math.round((Date.parse(at) - Date.now()) / 86_400_000)).toBe(7);
});

test("evidence is locked and encrypted as configured, but mutable records are not locked", async () => {
  using locking = openBucket(server.url, {
    ...server.env,
    FIREDRILL_S3_LOCK: "400d",
    FIREDRILL_S3_KMS_KEY: "alias/drills",
  });
  await write(refusal, locking);
  const sent = server.puts
    .filter(({ key }) => !key.startsWith("write-checks/"))
    .map(({ key, headers }) => [
      key.split("/")[0],
      headers["x-amz-object-lock-mode"],
      headers["x-amz-server-side-encryption"],
    ]);
  expect(sent).toEqual([
    ["ledgers", "GOVERNANCE", "aws:kms"],
    ["clusters", undefined, "aws:kms"],
  ]);
  expect(() =>
    openBucket(server.url, { FIREDRILL_S3_LOCK: "long", FIREDRILL_S3_ENCRYPTION: "yes" }),
  ).toThrow(/"yes".*"long"/);
});

test("an approval that another machine used counts as used here", async () => {
  await addAttempts(
    bucket,
    "shop",
    [attempt("2026-12-21", "passed", { approval: { nonce: "abc", usedBy: "theirs" } })],
    signal,
  );
  await write(() => undefined);
  expect(approvalUsedBy(join(dir, "home"), "abc")).toBe("theirs");
});

test("unknown record fields are preserved, and an unknown format makes both runs and overdue fail", async () => {
  const old = { ...attempt("2026-12-21", "passed"), colour: "red" };
  server.objects.set(
    "clusters/shop.json",
    Buffer.from(JSON.stringify({ format: 1, owner: "sre", attempts: [old] })),
  );
  await write(refusal);
  expect(JSON.parse(String(server.objects.get("clusters/shop.json")))).toMatchObject({
    owner: "sre",
    attempts: expect.arrayContaining([old]) as unknown,
  });
  server.objects.set("clusters/shop.json", Buffer.from('{"format":2}'));
  await expect(write(() => expect.unreachable())).rejects.toThrow("newer Firedrill");
  expect(await firedrill("overdue", server.url)).toMatchObject({
    code: 3,
    out: expect.stringContaining("newer Firedrill") as string,
  });
});

test("the fleet's page takes one request for each cluster, whatever the number of runs", async () => {
  const year = Array.from({ length: 52 }, (_, week) =>
    attempt(new Date(Date.UTC(2026, 0, 5 + 7 * week)).toISOString().slice(0, 10), "passed"),
  );
  for (let index = 0; index < 1100; index++)
    server.objects.set(`clusters/c${index}.json`, Buffer.from(JSON.stringify({ attempts: year })));
  let requests = 0;
  server.trouble = () => {
    requests += 1;
    return null;
  };
  expect((await firedrill("report", "index", server.url)).code).toBe(0);
  expect(
    /from (.*) attempts/.exec(String(server.objects.get("index.html")))?.[1]?.replace(/\D/g, ""),
  ).toBe("57200");
  expect(requests).toBeLessThan(1110);
});

test("in a 0.3 record, one database's pass doesn't clear another's failure", async () => {
  const attempts = [attempt("2026-12-21", "failed"), attempt("2026-12-22", "passed")];
  server.objects.set("clusters/shop.json", Buffer.from(JSON.stringify({ attempts })));
  for (const [index, { run }] of attempts.entries()) {
    const started = {
      parameters: { database: ["billing", "orders"][index] },
      target: { type: "cluster", name: "shop" },
    };
    server.objects.set(`${run}/run.json`, Buffer.from(JSON.stringify({ run: started })));
  }
  const { out } = await firedrill("report", "index", "--json", server.url);
  // Whether they are overdue too depends on today's date.
  const findings = JSON.parse(out).findings.filter(
    ({ kind }: { kind: string }) => kind !== "overdue",
  );
  expect(findings).toMatchObject([{ kind: "failed", subject: "database=billing" }]);
});

test("a retired subject is no longer overdue, and retiring needs a reason", async () => {
  using signed = signedRun();
  await write((reportsDir) =>
    cpSync(join(signed.root, "reports"), reportsDir, { recursive: true }),
  );
  const overdue = async () => (await firedrill("overdue", "--within", "1s", server.url)).out;
  expect(await overdue()).toContain(signed.run.split("-").slice(1, -1).join("-"));
  expect((await firedrill("report", "retire", "--reports", server.url, signed.run)).code).toBe(2);
  expect(
    (await firedrill("report", "retire", "--reports", server.url, "--why", "shut down", signed.run))
      .code,
  ).toBe(0);
  expect(await overdue()).not.toContain(signed.run.split("-").slice(1, -1).join("-"));
});

test("earlier rehearsals are read from the bucket, passed ones only and newest first", async () => {
  const backup = { dataAt: null, ageMs: null, limitMs: null, size: {} };
  const attempts = ["passed", "passed", "failed"].map((outcome, day) =>
    attempt(`2026-12-2${day}`, outcome, { backup }),
  );
  server.objects.set("clusters/shop.json", Buffer.from(JSON.stringify({ attempts })));
  for (const { run, at } of attempts)
    server.objects.set(`${run}/run.json`, Buffer.from(at.slice(0, 10)));
  const read: string[] = [];
  await writeToBucket(
    captureIo(dir, { env: server.env }).io,
    bucket,
    { cluster: "shop" },
    async (io) => {
      for await (const record of io.bucket?.offsite?.earlierRehearsals?.(signal) ?? [])
        read.push(record);
      return 0;
    },
  );
  expect(read).toEqual(["2026-12-21", "2026-12-20"]);
});

test("artifacts of several jobs become one index, also when merged again", async () => {
  using signed = signedRun();
  cpSync(join(signed.root, "reports"), join(dir, "jobs", "one", "reports"), { recursive: true });
  await refusal(join(dir, "jobs", "two"));
  const first = await firedrill("report", "merge", "all", "jobs");
  expect(first).toMatchObject({
    code: 0,
    out: expect.stringContaining("all/index.html: 1 run") as string,
  });
  expect(readFileSync(join(dir, "all", "ledger.jsonl"), "utf8")).toContain("cluster:shop");
  expect(await firedrill("report", "merge", "all", "jobs")).toEqual(first);
  expect((await firedrill("report", "verify", join("all", signed.run))).code).toBe(0);
});
