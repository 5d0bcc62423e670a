// Runs the review command on copies of a sealed and signed sample run.

import { spawnSync } from "node:child_process";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { type CliResult, captureIo, invokeCommand } from "../../../../../test/support/run-cli.ts";
import { SAMPLES } from "../../../../../test/support/sample-runs.ts";
import type { Io } from "../../../../app/io.ts";
import { generateKey, parseSigner } from "../../../../evidence/keys.ts";
import { type KeyRole, type KnownKey, singleKey } from "../../../../evidence/known-keys.ts";
import { writeReports } from "../../../../evidence/reports.ts";
import { sealRun } from "../../../../evidence/seal.ts";
import { messageText } from "../../../../text/say.ts";
import { sha256 } from "../../../../util/digest.ts";
import { type Review, renderReview } from "../../core/records/review.ts";
import { readReview } from "../../evidence/review/file.ts";
import { verifyReview } from "../../evidence/review/verify.ts";
import { help, run } from "./review.ts";

/** Two runs that passed. */
const [FIRST = "", SECOND = ""] = readdirSync(SAMPLES).filter((name) =>
  /-(leader-crash|total-loss-restore)-/.test(name),
);
const RUN_KEY = generateKey(undefined);
const REVIEW_KEY = generateKey(undefined);
const OTHER_KEY = generateKey(undefined);

/** Both runs with their reports, rendered once for all tests. */
const rendered = mkdtempSync(join(tmpdir(), "fd-review-runs-"));
beforeAll(() => {
  for (const name of [FIRST, SECOND]) {
    cpSync(join(SAMPLES, name), join(rendered, name), { recursive: true });
    writeReports(join(rendered, name));
  }
});
afterAll(() => rmSync(rendered, { recursive: true, force: true }));

let cwd = "";
let dir = "";
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "fd-review-"));
  cpSync(rendered, join(cwd, "reports"), { recursive: true });
  dir = join(cwd, "reports", FIRST);
  for (const [name, key] of Object.entries({
    run: RUN_KEY,
    review: REVIEW_KEY,
    other: OTHER_KEY,
  })) {
    writeFileSync(join(cwd, `${name}.pem`), key.privatePem, { mode: 0o600 });
    writeFileSync(join(cwd, `${name}.pub`), key.publicPem);
  }
  sealRun(dir, parseSigner(RUN_KEY.privatePem, "the test's key", undefined));
});
afterEach(() => rmSync(cwd, { recursive: true, force: true }));

const review = (
  args: readonly string[],
  env: Io["env"] = {},
): Promise<CliResult<number | string>> =>
  invokeCommand(captureIo(cwd, { env }), { run }, [FIRST, ...args]);

const FINDINGS = `findings:
  - { title: Writes came back late, severity: high, owner: platform, due: 2020-01-31, ticket: OPS-1 }
  - { title: The runbook is old, severity: low }
`;

/** Writes a first revision with two findings, signed with the review key. */
async function writeFirstReview(): Promise<void> {
  writeFileSync(join(cwd, "r.yaml"), FINDINGS);
  const ran = await review([
    "--file",
    "r.yaml",
    "--reviewer",
    "Bo",
    "--decision",
    "accepted-with-findings",
    "--key",
    "review.pem",
  ]);
  expect(ran).toMatchObject({ code: 0, err: "" });
}

function knownKey(
  name: "review" | "other" | "run",
  role: KeyRole,
  limits: Partial<KnownKey> = {},
): KnownKey {
  return { ...singleKey(`${name}.pub`, cwd, role), ...limits };
}

/** Names and details of the checks that fail. */
function failedChecks(keys: readonly KnownKey[]): readonly string[] {
  return verifyReview(dir, keys)
    .checks.filter(({ ok }) => !ok)
    .map(({ name, detail }) => `${name}: ${messageText(detail)}`);
}

function digests(): Readonly<Record<string, string>> {
  const own = readdirSync(dir).filter((name) => !name.startsWith("review.json"));
  return Object.fromEntries(own.map((name) => [name, sha256(readFileSync(join(dir, name)))]));
}

function storedReview(): Review {
  const read = readReview(dir);
  expect(read.problem).toBeNull();
  if (read.review === null) throw new Error("there is no review");
  return read.review;
}

function rewrite(change: (review: Review) => Review): void {
  writeFileSync(join(dir, "review.json"), renderReview(change(storedReview())));
}

test("a review leaves the run's files unchanged and verifies with its own key", async () => {
  const before = digests();
  expect(await review([])).toEqual({ code: 0, out: `${FIRST}: not reviewed\n`, err: "" });
  await writeFirstReview();
  expect(digests()).toEqual(before);
  expect(
    readdirSync(dir)
      .filter((name) => name.includes("review"))
      .toSorted(),
  ).toEqual(["review.json", "review.json.sig"]);
  expect(storedReview()).toMatchObject({
    run: FIRST,
    revision: 1,
    previous: "0".repeat(64),
    reviewer: "Bo",
    keyId: REVIEW_KEY.keyId,
    sameKey: false,
  });
  expect(storedReview()).toMatchObject({
    runDigest: before["run.json"],
    sums: before["SHA256SUMS"],
  });
  const keys = [knownKey("run", "run"), knownKey("review", "review")];
  expect(failedChecks(keys)).toEqual([]);
  expect(verifyReview(dir, keys).checks.map(({ name }) => name)).toEqual([
    "review",
    "reviewed run",
    "review signature",
    "review key",
  ]);
});

test.each([
  ["the review is unsigned", ["--unsigned"], ""],
  ["the run is unsigned", ["--key", "review.pem"], "SHA256SUMS.sig"],
])("keys are not called different when %s", async (_when, key, removed) => {
  if (removed !== "") rmSync(join(dir, removed));
  expect((await review(["--reviewer", "Bo", "--decision", "accepted", ...key])).code).toBe(0);
  const { checks, notChecked } = verifyReview(dir, [knownKey("review", "review")]);
  expect(checks.map(({ name }) => name)).not.toContain("review key");
  expect(notChecked.map((text) => messageText(text)).join()).toContain("different keys");
});

test("a review is shown with each finding's age, as text or JSON", async () => {
  await writeFirstReview();
  const { out } = await review([]);
  expect(out).toContain(`${FIRST}: accepted-with-findings by Bo, `);
  expect(out).toContain("  2 findings, 2 open, 1 overdue\n");
  expect(out).toMatch(
    / {2}F1 {2}high {2}Writes came back late: open for 0 days; OVERDUE by [\d\u202f]+ days; owner platform; OPS-1\n/,
  );
  expect(out).toContain("  F2  low  The runbook is old: open for 0 days\n");
  const json = JSON.parse((await review(["--json"])).out) as {
    readonly findings: readonly unknown[];
  };
  expect(json).toMatchObject({
    schema: "firedrill.dev/review-status/v1",
    run: FIRST,
    open: 2,
    problem: null,
    review: { reviewer: "Bo" },
  });
  expect(json.findings).toEqual([
    { id: "F1", ageDays: 0, overdueDays: expect.any(Number) as number },
    { id: "F2", ageDays: 0, overdueDays: null },
  ]);
});

test("each change adds a chained revision and keeps the previous signature", async () => {
  await writeFirstReview();
  const first = readFileSync(join(dir, "review.json"));
  const by = ["--reviewer", "Cy", "--key", "review.pem"];
  expect(await review(["--close", "F1", "--retested-by", SECOND, ...by])).toMatchObject({
    code: 0,
  });
  expect(
    await review(["--accept", "F2", "--note", "it goes in March", "--decision", "accepted", ...by]),
  ).toMatchObject({ code: 0 });
  expect(
    await review([
      "--reopen",
      "F2",
      "--note",
      "it did not",
      "--decision",
      "rejected",
      "--reported-to",
      "Board",
      ...by,
    ]),
  ).toMatchObject({ code: 0 });
  const now = storedReview();
  expect(now).toMatchObject({ revision: 4, decision: "rejected", reportedTo: "Board" });
  expect(now.history.map(({ decision }) => decision)).toEqual([
    "accepted-with-findings",
    "accepted-with-findings",
    "accepted",
  ]);
  expect(now.findings).toMatchObject([
    { id: "F1", status: "fixed", closedBy: "Cy", retestedBy: SECOND },
    { id: "F2", status: "open", closedAt: null, closedBy: null, note: "it did not" },
  ]);
  expect(now.history[1]?.previous).toBe(sha256(first));
  expect(failedChecks([knownKey("review", "review")])).toEqual([]);
});

test("resubmitting a finding updates it and removes no others", async () => {
  await writeFirstReview();
  writeFileSync(
    join(cwd, "r.yaml"),
    "reviewer: Bo\nfindings:\n  - { id: F2, title: The runbook is wrong, severity: medium }\n  - { title: New, severity: low }\n",
  );
  expect(await review(["--file", "r.yaml", "--key", "review.pem"])).toMatchObject({ code: 0 });
  expect(
    storedReview().findings.map(({ id, title, severity }) => `${id} ${title} ${severity}`),
  ).toEqual(["F1 Writes came back late high", "F2 The runbook is wrong medium", "F3 New low"]);
});

test("errors in the review file are reported with their position, and nothing is written", async () => {
  writeFileSync(join(cwd, "r.yaml"), "reviewer: Bo\ndecision: fine\n");
  const ran = await review(["--file", "r.yaml", "--key", "review.pem"]);
  expect(ran.code).toBe(2);
  expect(ran.err).toContain('r.yaml:2:11: "fine" is not one of');
  expect((await review(["--file", "none.yaml", "--key", "review.pem"])).err).toContain(
    "none.yaml: no such file or folder [unreadable]",
  );
  expect(readReview(dir).review).toBeNull();
});

test.each([
  [["--decision", "accepted"], "the reviewer is missing"],
  [["--reviewer", "Bo"], "the decision is missing"],
  [["--reviewer", "Bo", "--decision", "fine"], '"fine" is not a valid decision'],
  [
    ["--reviewer", "Bo", "--decision", "accepted-with-findings"],
    'the decision is "accepted-with-findings", but there are no findings',
  ],
  [
    ["--reviewer", "Bo", "--decision", "accepted", "--close", "F9", "--note", "x"],
    'there is no finding "F9"',
  ],
  [["--reviewer", "Bo", "--close", "F1"], "closing a finding needs evidence of the fix"],
  [["--reviewer", "Bo", "--accept", "F1"], "you must give a reason to accept or reopen a finding"],
  [["--reviewer", "Bo", "--note", "x"], "--note and --retested-by can only be used with"],
  [["--reviewer", "Bo", "--close", "F1", "--retested-by", FIRST], "a run cannot be its own retest"],
  [
    ["--reviewer", "Bo", "--decision", "accepted", "--unsigned"],
    "--key and --unsigned can't be used together",
  ],
])("report review rejects %j", async (args, message) => {
  const ran = await review([...args, "--key", "review.pem"]);
  expect(ran.code).toBe("USAGE");
  expect(ran.err).toContain(message);
  expect(readReview(dir).review).toBeNull();
});

test("changes that contradict the existing review are rejected", async () => {
  await writeFirstReview();
  const by = ["--reviewer", "Bo", "--key", "review.pem"];
  expect((await review(["--decision", "accepted", ...by])).err).toContain(
    "findings are open: F1, F2",
  );
  expect((await review(["--reopen", "F1", "--note", "x", ...by])).err).toContain(
    'finding "F1" is already open',
  );
  expect((await review(["--close", "F1", "--accept", "F1", "--note", "x", ...by])).err).toContain(
    "a finding is named twice",
  );
  expect((await review(["--decision", "rejected", "--reviewer", "Bo", "--unsigned"])).code).toBe(
    "REVIEW_REFUSED",
  );
  const failed = join(cwd, "reports", SECOND, "run.json");
  writeFileSync(
    failed,
    readFileSync(failed, "utf8").replace('"outcome": "passed"', '"outcome": "failed"'),
  );
  expect((await review(["--close", "F1", "--retested-by", SECOND, ...by])).err).toContain(
    "is failed; only a run that passed can close a finding",
  );
  expect(storedReview().revision).toBe(1);
});

test("a retest must be newer than the run it retests, and a different playbook gets a note", async () => {
  await writeFirstReview();
  const by = ["--reviewer", "Bo", "--key", "review.pem"];
  expect((await review(["--retest-of", SECOND, ...by])).err).toContain(
    `this run cannot be a retest of run ${SECOND}`,
  );
  const file = join(cwd, "reports", SECOND, "run.json");
  const asItWas = readFileSync(file, "utf8");
  writeFileSync(file, asItWas.replace(/"startedAt": "\d{4}/, '"startedAt": "2020'));
  const older = await review(["--close", "F1", "--retested-by", SECOND, ...by]);
  expect([older.code, older.err]).toEqual([
    "USAGE",
    expect.stringContaining(
      `run ${SECOND} is older than the reviewed run, so it cannot be the retest`,
    ),
  ]);
  expect(storedReview().revision).toBe(1);
  expect(await review(["--retest-of", SECOND, ...by])).toMatchObject({ code: 0 });
  writeFileSync(file, asItWas);
  const { code, err } = await review(["--close", "F1", "--retested-by", SECOND, ...by]);
  expect([code, err]).toEqual([
    0,
    expect.stringContaining(
      `note: run ${SECOND} is of playbook total-loss-restore, not of leader-crash`,
    ),
  ]);
});

test("a review needs a key unless --unsigned is given, and is then marked unsigned", async () => {
  const args = ["--reviewer", "Bo", "--decision", "accepted"];
  expect(await review(args)).toMatchObject({ code: "USAGE" });
  expect(await review(args, { FIREDRILL_REVIEW_KEY: REVIEW_KEY.privatePem })).toMatchObject({
    code: 0,
  });
  rmSync(join(dir, "review.json"));
  rmSync(join(dir, "review.json.sig"));
  expect((await review([...args, "--unsigned"])).out).toContain("revision 1, not signed");
  expect(failedChecks([knownKey("review", "review")])).toEqual([
    "review signature: review.json, revision 1: not signed",
  ]);
  expect(
    verifyReview(dir, [])
      .notChecked.map((what) => messageText(what))
      .join(),
  ).toContain("the file is not signed");
});

test("the run's own key is rejected, except with --same-key on a disposable target, which is recorded", async () => {
  const args = ["--reviewer", "Bo", "--decision", "accepted", "--key", "run.pem"];
  expect(await review(args)).toMatchObject({ code: "REVIEW_REFUSED" });
  // The check must not rely only on the bundle's own claims, which are easy to edit.
  renameSync(join(dir, "run.att.sigstore.json"), join(cwd, "bundle"));
  expect(await review(args)).toMatchObject({ code: "REVIEW_REFUSED" });
  renameSync(join(cwd, "bundle"), join(dir, "run.att.sigstore.json"));
  expect((await review([...args, "--same-key"])).out).toContain("which also signed the run");
  const keys = [knownKey("run", "review")];
  expect(failedChecks(keys)).toEqual([]);
  // A review that hides the key reuse is detected.
  rewrite((old) => ({ ...old, sameKey: false }));
  expect(failedChecks([])).toEqual([
    "review key: review.json, revision 1: the review and the run were signed with the same key",
  ]);
  const json = readFileSync(join(dir, "run.json"), "utf8");
  writeFileSync(join(dir, "run.json"), json.replace('"disposable": true', '"disposable": false'));
  rmSync(join(dir, "review.json"));
  expect((await review([...args, "--same-key"])).err).toContain(
    "--same-key is allowed only for disposable targets",
  );
});

test("verification reports an edited review, an unknown key, an expired key and a key with the wrong role", async () => {
  await writeFirstReview();
  expect(failedChecks([knownKey("other", "review")])).toEqual([
    `review signature: review.json, revision 1: key ${REVIEW_KEY.keyId} is not among the keys given`,
  ]);
  expect(
    failedChecks([
      knownKey("review", "review", { notAfter: Date.parse("2020-01-01T00:00:00Z") }),
    ])[0],
  ).toContain("had expired at");
  expect(failedChecks([knownKey("review", "run"), knownKey("other", "review")])[0]).toContain(
    "may sign runs, not reviews",
  );
  expect(
    verifyReview(dir, [knownKey("run", "run")])
      .notChecked.map((what) => messageText(what))
      .join(),
  ).toContain("no review key was given");
  expect(failedChecks([knownKey("run", "run")])).toEqual([]);
  rewrite((old) => ({ ...old, decision: "accepted" }));
  expect(failedChecks([knownKey("review", "review")])).toEqual([
    "review signature: review.json, revision 1: either the review was edited, or it was signed with a different key from the one recorded in the review",
  ]);
});

test("any changed byte in review.json is detected without a key, even if the JSON is equivalent", async () => {
  await writeFirstReview();
  await review(["--close", "F1", "--note", "done", "--reviewer", "Bo", "--key", "review.pem"]);
  const good = readFileSync(join(dir, "review.json"), "utf8");
  for (const bad of [
    `${good}\n`,
    good.replace('"revision": 2', '"revision":  2'),
    good.replace('"Bo"', '"\\u0042o"'),
    `\ufeff${good}`,
    good.slice(0, -3),
  ]) {
    writeFileSync(join(dir, "review.json"), bad);
    expect(failedChecks([]).map((line) => line.slice(0, 8))).toEqual(["review: "]);
    expect((await review([])).code).toBe(1);
    expect(
      (await review(["--reopen", "F1", "--note", "x", "--reviewer", "Bo", "--key", "review.pem"]))
        .code,
    ).toBe("REVIEW_REFUSED");
  }
});

test("an edited or removed revision, or a missing finding, breaks the chain", async () => {
  await writeFirstReview();
  for (const note of ["one", "two"])
    await review([
      note === "one" ? "--close" : "--reopen",
      "F1",
      "--note",
      note,
      "--reviewer",
      "Bo",
      "--key",
      "review.pem",
    ]);
  const whole = storedReview();
  const problemOf = (changed: Review): string | null => {
    writeFileSync(join(dir, "review.json"), renderReview(changed));
    const { problem } = readReview(dir);
    return problem === null ? null : messageText(problem);
  };
  expect(problemOf(whole)).toBeNull();
  expect(
    problemOf({ ...whole, history: whole.history.map((one) => ({ ...one, reviewer: "Di" })) }),
  ).toContain("the hash chain breaks between revision 2 and the previous revision");
  expect(problemOf({ ...whole, history: whole.history.slice(1) })).toContain(
    "revision 1 is wrongly numbered 2",
  );
  expect(problemOf({ ...whole, findings: whole.findings.slice(1) })).toContain(
    "revision 3 lacks finding F1",
  );
  expect(problemOf({ ...whole, findings: [...whole.findings, ...whole.findings] })).toContain(
    "two findings with the same id",
  );
});

test("a run that changed after its review is reported and cannot be reviewed further", async () => {
  await writeFirstReview();
  const file = join(dir, "run.json");
  writeFileSync(file, readFileSync(file, "utf8").replace("passed", "failed"));
  expect(failedChecks([knownKey("review", "review")])).toEqual([
    "reviewed run: run.json changed after the review",
  ]);
  const ran = await review([
    "--close",
    "F1",
    "--note",
    "x",
    "--reviewer",
    "Bo",
    "--key",
    "review.pem",
  ]);
  expect(ran).toMatchObject({
    code: "REVIEW_REFUSED",
    err: expect.stringContaining("run.json has changed since the review") as string,
  });
});

test("a review copied from another run fails verification", async () => {
  await writeFirstReview();
  for (const name of ["review.json", "review.json.sig"])
    cpSync(join(dir, name), join(cwd, "reports", SECOND, name));
  dir = join(cwd, "reports", SECOND);
  expect(failedChecks([knownKey("review", "review")])).toEqual([
    "reviewed run: run.json changed after the review",
  ]);
});

test("a signature left pending by a power cut is renamed into place, and an orphaned one is removed", async () => {
  await writeFirstReview();
  const waiting = join(dir, `.review.json.sig.${sha256(readFileSync(join(dir, "review.json")))}`);
  renameSync(join(dir, "review.json.sig"), waiting);
  writeFileSync(
    join(dir, `.review.json.sig.${"0".repeat(64)}`),
    "of a review that was never written",
  );
  expect(
    await review(["--close", "F1", "--note", "x", "--reviewer", "Bo", "--key", "review.pem"]),
  ).toMatchObject({ code: 0 });
  expect(failedChecks([knownKey("review", "review")])).toEqual([]);
  expect(readdirSync(dir).filter((name) => name.startsWith("."))).toEqual([]);
});

test("a failed write leaves the previous review and its signature intact", async () => {
  await writeFirstReview();
  // Simulates a full disk, where the new signature is written but the new review is not.
  mkdirSync(join(dir, `review.json.part-${process.pid}`));
  const ran = await review([
    "--close",
    "F1",
    "--note",
    "x",
    "--reviewer",
    "Bo",
    "--key",
    "review.pem",
  ]);
  expect(ran).toMatchObject({
    code: "DATA_DIR_UNUSABLE",
    err: expect.stringContaining("(EISDIR)") as string,
  });
  expect(storedReview().revision).toBe(1);
  expect(failedChecks([knownKey("review", "review")])).toEqual([]);
});

test("the options in docs/verify.md exist, and openssl agrees on signature validity", async () => {
  const page = readFileSync(
    fileURLToPath(new URL("../../../../../docs/verify.md", import.meta.url)),
    "utf8",
  );
  const lines = page.split("\n").filter((line) => line.startsWith("firedrill report review"));
  expect(lines.length).toBeGreaterThan(3);
  const flags = new Set(help.options.map(({ flag }) => `--${flag}`));
  expect(
    lines.flatMap((line) => line.match(/--[a-z-]+/g) ?? []).filter((flag) => !flags.has(flag)),
  ).toEqual([]);
  await writeFirstReview();
  const command =
    page
      .split("\n")
      .find((line) => line.startsWith("openssl dgst") && line.includes("review.json")) ?? "";
  const openssl = (): string =>
    spawnSync("sh", ["-c", command.replaceAll("reviewer.pub", join(cwd, "review.pub"))], {
      cwd: dir,
      encoding: "utf8",
    }).stdout;
  expect(openssl()).toBe("Verified OK\n");
  rewrite((old) => ({ ...old, reviewer: "Di" }));
  expect(openssl()).not.toContain("OK");
});

test("hostile names are escaped on the terminal", async () => {
  const hostile = "\u001b[2J<script>\u202e]]>\u0007" + "x".repeat(500);
  writeFileSync(
    join(cwd, "r.yaml"),
    JSON.stringify({
      findings: [
        { title: hostile, severity: "low", owner: hostile, note: hostile, ticket: hostile },
      ],
    }),
  );
  const ran = await review([
    "--file",
    "r.yaml",
    "--reviewer",
    hostile,
    "--decision",
    "rejected",
    "--reported-to",
    hostile,
    "--key",
    "review.pem",
  ]);
  expect(ran.code).toBe(0);
  expect(ran.out).not.toMatch(/(?!\n)[\p{Cc}\p{Bidi_Control}]/u);
  expect(ran.out.split("\n").every((line) => line.length < 1200)).toBe(true);
  expect(failedChecks([knownKey("review", "review")])).toEqual([]);
});
