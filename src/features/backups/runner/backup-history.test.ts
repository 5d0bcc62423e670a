import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { memoryTarget } from "../../../../test/support/memory-target.ts";
import { scratchFolder } from "../../../../test/support/scratch-folder.ts";
import { createJournal, readJournal } from "../../../journal/journal.ts";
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
