// The auditor's pages tell the same story as the ledger.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { addAttempt, ENDINGS, REHEARSALS } from "../../../../test/simulator/attempts.ts";
import { registry } from "../../../../test/simulator/playbooks.ts";
import { readLedger } from "../../../evidence/ledger/read.ts";
import { readRunRecord } from "../../../evidence/read-run.ts";
import type { Period } from "../../../util/period.ts";
import { parseDays } from "../../../util/period.ts";
import { writePack } from "../evidence/pack/write.ts";
import { buildIndex } from "../evidence/reports-index.ts";
import { type ClausesModel, clausesModel } from "../report/controls/clauses/model.ts";
import { indexModel } from "../report/history/model.ts";
import { renderMetrics } from "../report/history/openmetrics.ts";
import { buildTrend } from "../report/history/trend.ts";

const PLAYBOOKS = [
  ...REHEARSALS,
  "etcd/leader-crash",
  "runbooks/replace-member",
  "sites/postgres-failover",
];
const period = parseDays("2000-01-01", "2099-12-31") as Period;
const { drills } = registry;
const root = mkdtempSync(join(tmpdir(), "fd-auditor-"));
afterAll(() => rmSync(root, { recursive: true }));

const newFolder = () => mkdtempSync(join(root, "reports-"));
const readIndex = (dir: string) => indexModel(buildIndex(dir, { asOf: "2099-12-31", drills }));

type Listed = { readonly run?: string; readonly outcome: string | null };
const endings = (all: readonly Listed[]) =>
  all.map(({ run, outcome }) => `${run} ${outcome}`).sort();

function pack(reportsDir: string) {
  const out = join(newFolder(), "pack");
  writePack({ reportsDir, period, out, keys: [], drills, redact: null });
  const read = (name: string) => readFileSync(join(out, name), "utf8");
  const clauses = JSON.parse(read("clauses.json")) as ClausesModel & {
    playbooks: { lastResult: Listed | null }[];
  };
  const rows = read("controls.md")
    .split("\n")
    .map((line) => line.split(" | "));
  /** The controls and the kinds of evidence under which a run stands with this outcome. */
  const places = ({ run = "", outcome }: Listed) => [
    ...rows.flatMap(([control = "", , cell = ""]) =>
      new RegExp(`${outcome ?? "unfinished"}, (only in the ledger, )?${run}`).test(cell)
        ? [control.slice(2)]
        : [],
    ),
    ...Object.entries(clauses.evidence).flatMap(([id, { sources, attempts }]) =>
      endings([...sources, ...attempts]).includes(`${run} ${outcome}`) ? [id] : [],
    ),
  ];
  return { read, clauses, places };
}

const passes = new Map<string, readonly string[]>();

async function placesOfPass(name: string): Promise<readonly string[]> {
  const known = passes.get(name);
  if (known !== undefined) return known;
  const dir = newFolder();
  const run = basename(await addAttempt(dir, name, "good"));
  const places = pack(dir).places({ run, outcome: "passed" });
  expect(places, name).toContain("SOC 2 A1.3");
  passes.set(name, places);
  return places;
}

/** These follow from a playbook's objectives and probes, which the ledger doesn't name. */
const NEEDS_FOLDER = ["rpo", "redundancy"];

const anyAttempt = fc.record({
  name: fc.constantFrom(...PLAYBOOKS),
  ending: fc.constantFrom(...ENDINGS),
  isDeleted: fc.boolean(),
});

test("index, controls, clauses, pack and metrics agree with the ledger", {
  timeout: 900_000,
}, async () => {
  const property = fc.property(
    fc.array(anyAttempt, { minLength: 3, maxLength: 6 }),
    async (wanted) => {
      const dir = newFolder();
      const made: (Listed & { name: string; isGone: boolean })[] = [];
      for (const { name, ending, isDeleted } of wanted) {
        const folder = await addAttempt(dir, name, ending);
        const run = basename(folder);
        // A pack needs one folder.
        const isGone = isDeleted && made.length > 0;
        if (isGone) rmSync(folder, { recursive: true });
        const closed = readLedger(dir).entries.findLast((line) => line.run === run)?.outcome;
        const outcome = closed ?? (isGone ? null : readRunRecord(folder).outcome);
        made.push({ name, run, outcome, isGone });
      }
      const { read, clauses, places } = pack(dir);
      const index = readIndex(dir);
      for (const listed of [
        index.histories.flatMap(({ rows }) => rows),
        (JSON.parse(read("index.json")) as { attempts: Listed[] }).attempts,
        [...clauses.results, ...clauses.withoutResult],
      ])
        expect(endings(listed)).toEqual(endings(made));
      const counted = [
        ...renderMetrics(index).matchAll(/^firedrill_attempts\{.*outcome="(\w+)"\} (\d+)/gm),
      ].flatMap(([, outcome = "", count]) => Array.from({ length: Number(count) }, () => outcome));
      expect(counted.sort()).toEqual(made.map(({ outcome }) => outcome ?? "unclosed").sort());
      expect(endings(clauses.playbooks.flatMap(({ lastResult }) => lastResult ?? []))).toEqual(
        endings(index.histories.flatMap(({ lastResult }) => lastResult ?? [])),
      );
      expect(read("README.md").includes("Only in the ledger")).toBe(
        made.some(({ isGone }) => isGone),
      );
      const evidence = Object.values(clauses.evidence).flatMap(({ sources }) =>
        sources.map(({ run }) => run),
      );
      for (const attempt of made) {
        const found = new Set([...places(attempt), ...(attempt.isGone ? NEEDS_FOLDER : [])]);
        const missing = (await placesOfPass(attempt.name)).filter((place) => !found.has(place));
        expect(missing, JSON.stringify(attempt)).toEqual([]);
        if (attempt.isGone || attempt.outcome === "refused")
          expect(evidence).not.toContain(attempt.run);
      }
    },
  );
  const failures = PLAYBOOKS.map((name) => ({ name, ending: "bad" as const, isDeleted: false }));
  await fc.assert(property, {
    numRuns: 12,
    examples: [[failures]],
    endOnFailure: true,
  });
});

test.each(REHEARSALS)(
  "%s is no disruption, and its time is compared with its limit",
  async (name) => {
    const places = await placesOfPass(name);
    expect(places).toEqual(expect.arrayContaining(["rto", "backup", "restore", "DORA 12(6)"]));
    expect(places).not.toContain("NIST SP 800-53 CP-4(5)");
    for (const [ending, expected] of [
      ["good", { outcome: "passed", verdict: "met", value: 70_000 }],
      ["slow", { outcome: "failed", verdict: "missed" }],
      ["bad", { outcome: "failed", verdict: "missed", value: null }],
      ["unclear", { outcome: "inconclusive", verdict: "inconclusive", value: null }],
    ] as const) {
      const dir = newFolder();
      const folder = await addAttempt(dir, name, ending);
      const index = readIndex(dir);
      expect(buildTrend(index.histories, index).points, ending).toMatchObject([
        { ...expected, limit: 120_000 },
      ]);
      expect(renderMetrics(index)).toMatch(/limit_seconds\{.*"time-to-restore"\} 120\n/);
      expect(index.coverage?.drills.some(({ runs }) => runs > 0)).toBe(ending !== "unclear");
      for (const file of ["report.md", "report.html"])
        expect(readFileSync(join(folder, file), "utf8")).toMatch(/Time to restore.*limit 2\smin/);
    }
  },
);

test("nightly dumps make one trend, and are real backups though their copies are disposable", async () => {
  const dir = newFolder();
  for (const day of ["01", "02"])
    await addAttempt(dir, "data/database-restore", "good", {
      backup: `dump:///b/shop-2026-12-${day}.sql`,
    });
  const index = readIndex(dir);
  expect(buildTrend(index.histories, index).points).toMatchObject([
    { changed: [] },
    { changed: [] },
  ]);
  const runs = buildIndex(dir, index).runs.map((run) => ({
    ...run,
    record: { ...run.record, target: { ...run.record.target, type: "standalone" } },
  }));
  const { evidence } = clausesModel({ runs, attempts: [], drills, asOf: index.asOf }, { period });
  expect(evidence.backup.sources).toMatchObject([{ disposable: false }, { disposable: false }]);
});

test("deleting a failed run doesn't make its objective met again", async () => {
  const dir = newFolder();
  await addAttempt(dir, "data/database-restore", "good");
  rmSync(await addAttempt(dir, "data/database-restore", "bad"), { recursive: true });
  const input = buildIndex(dir, { asOf: "2099-12-31" });
  // Every simulated run starts at the same time.
  const attempts = input.attempts.map((each) => ({ ...each, openedAt: "2099-01-01T00:00:00Z" }));
  const metrics = renderMetrics(indexModel({ ...input, attempts }));
  expect(metrics).toMatch(/last_result_failed\{.*\} 1/);
  expect(metrics).not.toMatch(/objective_met\{.*\} 1/);
});
