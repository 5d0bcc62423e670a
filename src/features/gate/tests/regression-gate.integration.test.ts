// `report diff --fail-on regression` on folders and a bucket, with recorded runs in place of drills.
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { passedRecord } from "../../../../test/fixtures/record.ts";
import { attempt } from "../../../../test/support/attempts.ts";
import { fakeBucket } from "../../../../test/support/fake-bucket.ts";
import { restoredAfter, startedAs } from "../../../../test/support/index-entries.ts";
import { captureIo } from "../../../../test/support/run-cli.ts";
import { loadRegistry } from "../../../app/registry.ts";
import { runCli } from "../../../cli/main.ts";
import type { Source } from "../../../core/records/source.ts";
import { openBucket } from "../../buckets/clients/bucket.ts";
import { addAttempts } from "../../offsite/records.ts";
import type { Comparison } from "../report/comparison.ts";

const USUAL = [1000, 1300, 1100, 1400, 1200];
const DOUBLED = USUAL.map((ms) => 2 * ms);
const MAIN = { branch: "main", commit: "aaaaaaa1" };
const PULL = { branch: "fix", commit: "bbbbbbb2", isPullRequest: true, base: "main" };
const BASE = passedRecord();

// Loading these would otherwise count against a test's timeout.
await Promise.all([loadRegistry(), import("../cli/commands/regression.ts")]);

let dir: string;
let stored: number;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-gate-"));
  stored = 0;
});
afterEach(() => rmSync(dir, { recursive: true }));

type Started = Parameters<typeof startedAs>[1];

/** The runs of one command. */
function records(times: readonly number[], source?: Source, started: Started = {}) {
  const host = { ...BASE.run.host, pid: stored, ...started.host };
  return times.map((ms) => {
    const run = `20260101T000000Z-leader-crash-${String(++stored).padStart(6, "0")}`;
    const startedAt = new Date(Date.UTC(2026, 0, 1, 0, stored)).toISOString();
    const record = startedAs(BASE, { ...started, run, host, ...(source && { source }) });
    return { ...restoredAfter(record, ms), startedAt };
  });
}

function store(folder: string, ...args: Parameters<typeof records>): readonly string[] {
  return records(...args).map((record) => {
    const own = join(dir, folder, record.run.run);
    mkdirSync(own, { recursive: true });
    writeFileSync(join(own, "events.jsonl"), "");
    writeFileSync(join(own, "run.json"), JSON.stringify(record));
    return own;
  });
}

async function firedrill(args: readonly string[], env = {}) {
  const { io, ran } = captureIo(dir, { env: { FIREDRILL_OFFLINE: "1", ...env } });
  const { code, out, err } = ran(await runCli(args, io));
  return { code, out, text: (out + err).replace(/\s+/g, " ") };
}

const gate = (args: readonly string[] = ["main", "new"], env = {}) =>
  firedrill(["report", "diff", "--fail-on", "regression", ...args], env);

async function gateJson(args: readonly string[] = ["main", "new"], env = {}) {
  const { code, out } = await gate([...args, "--json"], env);
  return { code, ...(JSON.parse(out) as Comparison) };
}

test("a regression is red in the terminal, the job's summary, its output and the page", async () => {
  store("main", USUAL, MAIN);
  store("new", DOUBLED, PULL);
  const env = { GITHUB_STEP_SUMMARY: join(dir, "summary"), GITHUB_OUTPUT: join(dir, "outputs") };
  const { code, text } = await gate(["main", "new", "--out", "page.html"], env);
  const read = (name: string): string => readFileSync(join(dir, name), "utf8");
  expect(code).toBe(1);
  expect(text).toContain("writes-back 1.2 s (5) 2.4 s (5) +1.2 s ✗ worse");
  expect(text).toMatch(/::error title=Worse than the baseline::writes-back .* from 1.2 s to 2.4 s/);
  expect(read("summary")).toContain(
    "| writes-back | 1.2 s (5) | 2.4 s (5) | \\+1.2 s | **✗ worse** |",
  );
  expect(read("outputs")).toBe("comparison=worse\n");
  expect(read("page.html").match(/<circle class="g-worse"/g)).toHaveLength(5);
  expect(read("page.html")).toContain("Baseline: 1 s, 1.3 s, 1.1 s, 1.4 s, 1.2 s. Now: 2 s, 2.6 s");
  expect((await gate(["main", "new", "--min-change", "2s"])).code).toBe(0);
  expect(await gateJson(["new", "main", "--baseline-branch", "fix"])).toMatchObject({
    verdict: "not-compared",
  });
});

test("too few runs are inconclusive, and say how many it takes", async () => {
  store("main", USUAL.slice(0, 2), MAIN);
  store("new", DOUBLED.slice(0, 1), PULL);
  const { code, text } = await gate(undefined, { GITHUB_STEP_SUMMARY: join(dir, "summary") });
  expect(code).toBe(3);
  expect(text).toMatch(/at least 4 measured runs and 4 in the baseline.*Use --repeat 4.*::warning/);
  expect(text).not.toMatch(/no change/i);
});

test.each([
  [5, 1, 3],
  [5, 2, 3],
  [1, 5, 0],
  [2, 5, 0],
])(
  "a baseline of %i runs and %i new ones are too few, and exit with %i",
  async (old, now, code) => {
    store("main", USUAL.slice(0, old), MAIN);
    store("new", DOUBLED.slice(0, now), PULL);
    expect(await gateJson()).toMatchObject({ code, verdict: "too-few-runs" });
  },
);

test("a drill without a baseline doesn't excuse another's too few runs", async () => {
  store("main", USUAL, MAIN);
  store("new", DOUBLED.slice(0, 1), PULL);
  store("new", DOUBLED, PULL, { playbook: { name: "other" } });
  expect(await gateJson()).toMatchObject({ code: 3, verdict: "not-compared" });
});

test("a baseline whose runs are all damaged is inconclusive", async () => {
  for (const run of store("main", USUAL, MAIN)) writeFileSync(join(run, "run.json"), "{");
  store("new", DOUBLED, PULL);
  expect((await gate()).code).toBe(3);
});

test.each([
  [{ sha256: "1", specDigest: "a" }, "worse"],
  [{ sha256: "2" }, "worse"],
  [{ sha256: "1", specDigest: "b" }, "not-compared"],
])("runs match by the parsed playbook, and older ones by its text: %j", async (old, verdict) => {
  store("main", USUAL, MAIN, { playbook: old });
  store("new", DOUBLED, PULL, { playbook: { sha256: "2", specDigest: "a" } });
  expect(await gateJson()).toMatchObject({ verdict });
});

test.each<readonly [string, Source | undefined, Started]>([
  ["only runs of other playbooks (other)", MAIN, { playbook: { name: "other" } }],
  ["another version of the playbook", MAIN, { playbook: { sha256: "1" } }],
  ["other parameters (hold=9s", MAIN, { parameters: { ...BASE.run.parameters, hold: "9s" } }],
  ["another target (kind, not local)", MAIN, { target: { type: "kind" } }],
  ["another class of machine (Linux, 64 CPUs", MAIN, { host: { ...BASE.run.host, cpus: 64 } }],
  ["5 runs from: pull requests", { ...PULL, branch: "main" }, {}],
  ["5 runs from: trunk", { branch: "trunk" }, {}],
  ["5 runs from: no recorded branch", undefined, {}],
])("a baseline with %s is named and not compared", async (why, source, started) => {
  store("main", USUAL, source, started);
  store("new", DOUBLED, PULL);
  const { code, text } = await gate();
  expect(code).toBe(0);
  expect(text).toContain(why);
  expect(text).toContain("NOT COMPARED");
  expect(text).not.toMatch(/no change/i);
});

test("a team's first pull request is green, and says how to get a baseline", async () => {
  store("new", DOUBLED, PULL);
  const { code, text } = await gate();
  expect(code).toBe(0);
  expect(text).toMatch(/there is no folder "main".*run the same command on the main branch/);
});

test("drills of one playbook are told apart, and one without a baseline is not 'no change'", async () => {
  const [web, cart] = ["web", "<cart>|"].map((service) => ({ parameters: { service, port: 80 } }));
  store("main", USUAL, MAIN, web);
  store("new", USUAL, PULL, web);
  store("new", DOUBLED, PULL, cart);
  const summary = join(dir, "summary");
  const { code, verdict, objectives } = await gateJson(["main", "new", "--out", "page.html"], {
    GITHUB_STEP_SUMMARY: summary,
  });
  expect([code, verdict]).toEqual([0, "not-compared"]);
  expect(objectives.filter(({ objective }) => objective === "writes-back")).toMatchObject([
    { drill: `${BASE.run.playbook.name} service=web`, verdict: "no-change" },
    { drill: `${BASE.run.playbook.name} service=<cart>|`, verdict: "not-compared" },
  ]);
  for (const file of [summary, join(dir, "page.html")])
    expect(readFileSync(file, "utf8")).not.toContain("<cart>");
});

test("in one folder, the baseline is the main branch's newest runs, each once", async () => {
  store("all/job-1", DOUBLED, { ...MAIN, commit: "older" });
  store("all/job-2/reports", USUAL, MAIN);
  cpSync(join(dir, "all/job-2"), join(dir, "all/copy"), { recursive: true });
  const [own = ""] = store("all/job-3", DOUBLED, PULL);
  store("all/job-4", USUAL, { ...PULL, commit: "another" });
  const expected = { code: 1, drills: [{ runs: 5, baselineRuns: 5, branch: "main" }] };
  const newest = ["--baseline-runs", "5"];
  const env = { GITHUB_SHA: PULL.commit };
  expect(await gateJson(["all", "all", ...newest], env)).toMatchObject(expected);
  expect(await gateJson(["all", own, ...newest])).toMatchObject(expected);
  expect(await gateJson(["all", own.slice(-6), "--reports=all", ...newest])).toMatchObject(
    expected,
  );
  expect((await gateJson(["all", own])).drills).toMatchObject([{ baselineRuns: 10 }]);
  expect((await gate(["all", "all"])).text).toContain("several commits");
});

test("outside CI, the last command's runs are compared with those before it", async () => {
  store("reports", DOUBLED);
  store("reports", USUAL);
  expect(await gateJson(["reports", "reports"])).toMatchObject({ code: 0, verdict: "better" });
});

test("a damaged run is named; among the new ones it makes the gate inconclusive", async () => {
  const [old = ""] = store("main", [...USUAL, 1250], MAIN);
  const [own = ""] = store("new", [...USUAL, 1250], PULL);
  writeFileSync(join(old, "SHA256SUMS"), "");
  const { code, text } = await gate();
  expect(code).toBe(0);
  expect(text).toMatch(/run \S+000001 was left out/i);
  writeFileSync(join(own, "run.json"), "{");
  expect((await gate()).code).toBe(3);
});

test("from a bucket, only the main branch's runs are read; one that refuses is inconclusive", async () => {
  using server = await fakeBucket();
  using bucket = openBucket(server.url, server.env);
  const { signal } = new AbortController();
  const all = [...records(USUAL, MAIN), ...records(DOUBLED, PULL)];
  for (const record of all.slice(0, 5))
    await bucket.put(`${record.run.run}/run.json`, Buffer.from(JSON.stringify(record)), {}, signal);
  const attempts = all.map(({ run: { run, playbook, source }, startedAt }) => ({
    ...attempt("2026-01-01", "passed"),
    run,
    at: startedAt,
    playbook: playbook.name,
    source,
  }));
  await addAttempts(bucket, "local-targets", attempts, signal);
  store("new", DOUBLED, PULL);
  expect(await gateJson([server.url, "new"], server.env)).toMatchObject({ code: 1, problems: [] });
  await bucket.put("clusters/local-targets.json", Buffer.from("{"), {}, signal);
  expect(await gateJson([server.url, "new"], server.env)).toMatchObject({
    code: 3,
    verdict: "not-compared",
    problems: [expect.stringContaining("damaged")],
  });
});

test.each([
  ["report diff --fail-on regression 7f3a9c 2b00fa", "name the folder or bucket"],
  ["report diff --fail-on regression main nowhere", 'no runs were found for "nowhere"'],
  ["report diff --fail-on regression --quarter 2026Q1 2026Q2", "can't be used together"],
  ["report diff --fail-on regression main new --out no/page.html", 'there is no folder "no"'],
  ["report diff --min-change 5% a b", "only applies with --fail-on regression"],
  ["run --baseline-runs 5 etcd/leader-crash", "only applies with --compare"],
  ["run --compare main --min-change much etcd/leader-crash", '"much"'],
  ["run --compare main.zip etcd/leader-crash", "unpack an archive first"],
  ["run --compare https://example.com/reports etcd/leader-crash", "is not a folder"],
  ["run --compare s3:/drills etcd/leader-crash", "s3://BUCKET/PREFIX"],
])("%s is refused before anything runs", async (line, said) => {
  writeFileSync(join(dir, "main.zip"), "");
  const { code, text } = await firedrill(line.split(" "));
  expect(text).toContain(said);
  expect(code).toBe(2);
});

test("people see a shipped playbook as AREA/NAME, and JSON keeps its stored name", async () => {
  const playbook = {
    ...BASE.run.playbook,
    name: "pod-kill",
    file: "firedrill/playbooks/workloads/pod-loss.yaml",
  };
  store("main", USUAL, MAIN, { playbook });
  store("new", DOUBLED, PULL, { playbook });
  const { text } = await gate(["main", "new", "--out", "page.html"], {
    GITHUB_STEP_SUMMARY: join(dir, "summary"),
  });
  const files = ["page.html", "summary"].map((name) => readFileSync(join(dir, name), "utf8"));
  for (const shown of [text, ...files]) {
    expect(shown).toContain("workloads/pod-loss");
    expect(shown).not.toContain("pod-kill");
  }
  expect((await gateJson()).objectives[0]?.drill).toBe("pod-kill");
});
