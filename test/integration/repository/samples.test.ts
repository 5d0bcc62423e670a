// The sample reports must match what today's code renders from their journals. If stale, run npx
// firedrill report render reports/samples/*\/ (and .../suite/*\/, .../exercise/*\/), then report
// index on each folder. For new journals, run node scripts/record-samples.ts
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { drills } from "../../../src/drills/index.ts";
import { readLedger } from "../../../src/evidence/ledger/read.ts";
import { derivedFiles } from "../../../src/evidence/reports.ts";
import { verifyFolder } from "../../../src/evidence/verify/folder.ts";
import {
  buildIndex,
  indexFiles,
  writtenAsOf,
} from "../../../src/features/audit/evidence/reports-index.ts";
import { exerciseFiles } from "../../../src/features/exercises/evidence/files.ts";
import {
  exerciseRunFolders,
  verifyExercise,
} from "../../../src/features/exercises/evidence/verify.ts";
import { listExercises } from "../../../src/features/exercises/journal/exercise-journal.ts";

const samples = fileURLToPath(new URL("../../../reports/samples/", import.meta.url));
const folders = ["", "suite", "exercise"]
  .map((name) => join(samples, name))
  .filter((dir) => existsSync(join(dir, "ledger.jsonl")));
const listRuns = (dir: string): readonly string[] =>
  readdirSync(dir).filter((name) => existsSync(join(dir, name, "events.jsonl")));

describe.each(folders)("%s", (folder) => {
  test.each(listRuns(folder))(
    "%s: every derived file regenerates byte for byte, and the run verifies",
    (name) => {
      const dir = join(folder, name);
      for (const [file, text] of derivedFiles(dir))
        expect(text === readFileSync(join(dir, file), "utf8"), `${file} is stale`).toBe(true);
      const { ok, checks, firstProblem } = verifyFolder(dir, {
        keys: [],
        ledger: join(folder, "ledger.jsonl"),
      });
      expect([ok, firstProblem], JSON.stringify(checks)).toEqual([true, null]);
    },
  );

  test("the ledger verifies and has all runs, and the index is current", () => {
    const ledger = readLedger(folder);
    expect(ledger.problem).toBeNull();
    const attempts = new Set(ledger.lines.map(({ entry }) => entry.run));
    expect(listRuns(folder).filter((name) => !attempts.has(name))).toEqual([]);
    const input = buildIndex(folder, { asOf: writtenAsOf(folder) ?? "", drills, planned: [] });
    for (const [name, text] of Object.entries(indexFiles(input)))
      expect(text === readFileSync(join(folder, name), "utf8"), `${name} is stale`).toBe(true);
  });
});

test("one sample passed, one failed, and one is inconclusive", () => {
  const { entries } = readLedger(samples);
  expect(entries.flatMap(({ outcome }) => outcome ?? [])).toEqual([
    "passed",
    "failed",
    "inconclusive",
  ]);
});

test("the sample exercise is current and verifies", () => {
  const [dir = ""] = listExercises(join(samples, "exercise"));
  for (const [file, text] of exerciseFiles(dir))
    expect(text === readFileSync(join(dir, file), "utf8"), `${file} is stale`).toBe(true);
  const runs = exerciseRunFolders(dir).map((run) => verifyFolder(run, { keys: [], ledger: null }));
  expect(verifyExercise(dir, [], runs).firstProblem).toBeNull();
});
