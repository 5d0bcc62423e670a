// The unsigned sample reports must match what today's code renders from their journals. If stale, run
// `firedrill report render` on each run, then `firedrill report index` on each folder.
// A signed sample can't be rendered again, so it only has to verify. For new journals, run scripts/record-samples.ts.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { globSync } from "tinyglobby";
import { describe, expect, test } from "vitest";
import { drills } from "../../../src/drills/index.ts";
import { singleKey } from "../../../src/evidence/known-keys.ts";
import { readLedger } from "../../../src/evidence/ledger/read.ts";
import { derivedFiles } from "../../../src/evidence/reports.ts";
import { verifyFolder } from "../../../src/evidence/verify/folder.ts";
import {
  buildIndex,
  indexFiles,
  writtenAsOf,
} from "../../../src/features/audit/evidence/reports-index.ts";
import {
  exerciseRunFolders,
  verifyExercise,
} from "../../../src/features/exercises/evidence/verify.ts";
import { listExercises } from "../../../src/features/exercises/journal/exercise-journal.ts";

const samples = fileURLToPath(new URL("../../../reports/samples/", import.meta.url));
const recorded = fileURLToPath(new URL("../../fixtures/recorded/", import.meta.url));
const listFolders = (cwd: string, file: string): readonly string[] =>
  globSync(`**/${file}`, { cwd, absolute: true }).map((path) => dirname(path));
const listRuns = (dir: string): readonly string[] =>
  readdirSync(dir).filter((name) => existsSync(join(dir, name, "events.jsonl")));
const isUnsigned = (dir: string): boolean => !existsSync(join(dir, "SHA256SUMS.sig"));

test.each(listFolders(samples, "events.jsonl").filter(isUnsigned))(
  "%s: every derived file regenerates byte for byte",
  (dir) => {
    for (const [file, text] of derivedFiles(dir))
      expect(text === readFileSync(join(dir, file), "utf8"), `${file} is stale`).toBe(true);
  },
);

const listKeys = (dir: string) =>
  isUnsigned(dir)
    ? []
    : [
        singleKey("exercise.pub", dirname(dir), "run"),
        singleKey("review.pub", dirname(dir), "review"),
      ];

// The recorded runs are unsigned, and have another version's reports.
describe.each([
  [samples, { ok: true }],
  [recorded, { unconfirmed: true }],
])("%s", (top, wanted) => {
  test.each(listFolders(top, "events.jsonl"))("%s verifies", (dir) => {
    const result = verifyFolder(dir, { keys: listKeys(dir), ledger: join(dir, "../ledger.jsonl") });
    expect(result, JSON.stringify(result)).toMatchObject(wanted);
  });

  test("the exercise verifies", () => {
    const [dir = ""] = listExercises(join(top, "exercise"));
    const runs = exerciseRunFolders(dir).map((run) =>
      verifyFolder(run, { keys: listKeys(run), ledger: null }),
    );
    const result = verifyExercise(dir, listKeys(dir), runs);
    expect(result, JSON.stringify(result)).toMatchObject(wanted);
  });
});

describe.each(listFolders(samples, "ledger.jsonl"))("%s", (folder) => {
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
