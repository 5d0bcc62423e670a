import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { restoredAfter } from "../../../../test/support/index-entries.ts";
import { signedRun } from "../../../../test/support/signed-run.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { readRunRecord } from "../../../evidence/read-run.ts";
import { ENGLISH } from "../../../text/say.ts";
import { withPreviousRun } from "../evidence/previous-run.ts";
import { renderSinceLastRun } from "../report/history/since-last-run.ts";

test("a run is compared with the last one that was judged on the same cluster", () => {
  using sample = signedRun();
  const record = readRunRecord(sample.dir);
  const store = (day: number, from: RunRecord): string => {
    const run = `2020010${day}T000000Z-leader-crash-aaaaa${day}`;
    const dir = join(sample.root, "reports", run);
    mkdirSync(dir);
    writeFileSync(join(dir, "run.json"), JSON.stringify({ ...from, run: { ...from.run, run } }));
    return dir;
  };
  expect(withPreviousRun(store(1, record))).toBeNull();
  store(2, restoredAfter(record, 1000));
  store(3, { ...record, outcome: "refused" });
  store(4, {
    ...record,
    run: { ...record.run, target: { ...record.run.target, name: "other", throwAway: false } },
  });
  writeFileSync(join(store(5, record), "run.json"), "{");
  const runs = withPreviousRun(store(6, restoredAfter(record, 3000)));
  expect(runs && renderSinceLastRun(runs, 100, ENGLISH)).toMatch(
    /3 s, was 1 s \(slower\).*report diff aaaaa2 aaaaa6/s,
  );
});
