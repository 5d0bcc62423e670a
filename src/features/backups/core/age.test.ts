import { expect, test } from "vitest";
import { goodInspection, hoursAgo } from "../../../../test/support/inspections.ts";
import { judgeAge } from "./age.ts";
import type { BackupInspection } from "./inspection.ts";

const PAUSED = { name: "nightly", intervalMs: null, paused: true };

test.each<[string, Partial<BackupInspection>, string[]]>([
  ["at its limit", { dataAt: hoursAgo(192) }, ["yes"]],
  ["over it", { dataAt: hoursAgo(192.001) }, ["no"]],
  ["a time zone ahead", { dataAt: hoursAgo(-14) }, ["yes"]],
  ["further ahead", { dataAt: hoursAgo(-14.001) }, ["unknown"]],
  ["undated, and paused", { dataAt: null, schedule: PAUSED }, ["unknown", "no"]],
  ["named, undated and paused", { picked: "named", dataAt: null, schedule: PAUSED }, ["unknown"]],
  ["named and old", { picked: "named", dataAt: hoursAgo(999) }, ["no"]],
])("a backup that is %s", (_name, facts, answers) => {
  expect(judgeAge(goodInspection(facts), null).findings).toMatchObject(
    answers.map((answer) => ({ question: "recent", answer })),
  );
});

test.each([
  [[0, 5], 192],
  [[0, 5, 15], 10],
  [[14, 0, 10, 9], 8],
  [[0, 1, 2, 3, 4, 100, 200, 300, 400, 500, 600], 2],
])("backups from %j hours ago may be %i hours old", (hours, limit) => {
  const seriesAt = hours.flatMap((each) => [hoursAgo(each), "no date"]);
  expect(judgeAge(goodInspection({ seriesAt }), null).limitMs).toBe(limit * 3_600_000);
});

test.each([
  [119_999, 192 * 3_600_000],
  [120_000, 240_000],
])("backups %i ms apart give a limit of %i ms: closer ones are one job", (gapMs, limitMs) => {
  const seriesAt = [0, gapMs, 2 * gapMs].map((ms) => new Date(ms).toISOString());
  expect(judgeAge(goodInspection({ seriesAt }), null).limitMs).toBe(limitMs);
});
