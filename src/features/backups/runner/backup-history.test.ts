import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { goodInspection } from "../../../../test/support/inspections.ts";
import { memoryTarget } from "../../../../test/support/memory-target.ts";
import { scratchFolder } from "../../../../test/support/scratch-folder.ts";
import { createJournal, readJournal } from "../../../journal/journal.ts";
import type { Json } from "../../../util/json.ts";
import { judgeBackup } from "../core/verdict.ts";
import { backupHistory } from "./backup-history.ts";

test("an earlier run that can't be read is reported, but one without a record is not", async () => {
  const reportsDir = scratchFolder();
  mkdirSync(join(reportsDir, "1-nightly-a", "run.json"), { recursive: true });
  mkdirSync(join(reportsDir, "2-nightly-b"));
  const runId = "3-nightly-c";
  const journal = createJournal(join(reportsDir, runId, "events.jsonl"), 0, () => undefined);
  const context = { reportsDir, runId, journal, target: memoryTarget() };
  await backupHistory(context, "shop", [], new AbortController().signal);
  journal.close();
  expect(readJournal(journal.file).events.map(({ data }) => data)).toMatchObject([
    { kind: "warning", text: expect.stringContaining("could not read earlier run 1-nightly-a") },
  ]);
});

test("a rehearsal that failed, or counted other things, is not the next one's baseline", async () => {
  const reportsDir = scratchFolder();
  const target = memoryTarget();
  const demands = { subject: "shop", maxAgeMs: null, ignore: [], hasKit: false, earlier: null };
  const backup = judgeBackup(goodInspection(), demands);
  for (const [run, proved] of [
    ["1-nightly-a", true],
    ["2-nightly-b", false],
  ] as const) {
    const started = { run, target: { type: target.type, name: target.name } };
    mkdirSync(join(reportsDir, run));
    writeFileSync(
      join(reportsDir, run, "run.json"),
      JSON.stringify({ run: started, steps: [{ effect: { proved, backup } }] }),
    );
  }
  const runId = "3-nightly-c";
  const journal = createJournal(join(reportsDir, runId, "events.jsonl"), 0, () => undefined);
  const context = { reportsDir, runId, journal, target };
  const { earlier } = await backupHistory(context, "shop", [], new AbortController().signal);
  const amounts = [{ part: "etcd", name: "", unit: "keys" as const, count: 1, live: null }];
  const evidence = JSON.parse(
    JSON.stringify([{ inspection: goodInspection({ amounts }) }]),
  ) as Json[];
  const ofKeys = await backupHistory(context, "shop", evidence, new AbortController().signal);
  journal.close();
  expect([earlier?.run, ofKeys.earlier]).toEqual(["1-nightly-a", null]);
});
