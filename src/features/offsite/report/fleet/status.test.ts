import { expect, test } from "vitest";
import { attempt } from "../../../../../test/support/attempts.ts";
import { messageText } from "../../../../text/say.ts";
import type { Attempt } from "../../core/records/bucket-records.ts";
import { fleetMetrics } from "./metrics.ts";
import { renderFleet } from "./page.ts";
import { clusterStatus, type Expected, fleetExitCode } from "./status.ts";
import { fleetHeadline } from "./text.ts";

const DAY_MS = 86_400_000;
const nowMs = Date.parse("2026-12-25T12:00:00Z");
const FLEET: Expected = {
  environment: "staging",
  since: "2026-10-01T00:00:00Z",
  hasBackup: false,
  isMissing: false,
  withinMs: { "pod-kill": 8 * DAY_MS },
  backupWithinMs: 35 * DAY_MS,
  roundMs: DAY_MS / 2,
};

function buildStatus(attempts: readonly Attempt[], expected: Expected | null = FLEET) {
  return {
    url: "s3://b",
    nowMs,
    clusters: [
      clusterStatus("shop", attempts, expected, { withinMs: null, backupWithinMs: null }, nowMs),
    ],
  };
}

const passed = attempt("2026-12-21", "passed");
const broken = attempt("2026-12-22", "error", {
  exitCode: 4,
  openOn: { type: "cluster", name: "shop", fingerprint: "f" },
});
const restored = (day: string): Attempt =>
  attempt(day, "passed", { playbook: "backup-rehearsal", restoredBackup: true });

test.each<[string, readonly Attempt[], Expected | null, readonly string[], number]>([
  ["on schedule", [passed], FLEET, [], 0],
  ["a failed drill did happen", [attempt("2026-12-21", "failed")], FLEET, ["failed"], 0],
  ["a suspended schedule", [attempt("2026-12-14", "passed")], FLEET, ["overdue"], 1],
  [
    "inconclusive runs don't count",
    [attempt("2026-12-14", "passed"), attempt("2026-12-21", "inconclusive")],
    FLEET,
    ["overdue"],
    1,
  ],
  [
    "this week's was refused",
    [passed, attempt("2026-12-24", "refused")],
    FLEET,
    ["not-drilled"],
    1,
  ],
  ["never tried", [], FLEET, ["overdue"], 1],
  ["in the queue of its first round", [], { ...FLEET, since: "2026-12-25T08:00:00Z" }, [], 0],
  ["its Secret vanished", [passed], { ...FLEET, isMissing: true }, ["not-drilled"], 1],
  ["running now", [passed, attempt("2026-12-25", null)], FLEET, [], 0],
  ["hanging since yesterday", [passed, attempt("2026-12-24", null)], FLEET, ["unfinished"], 4],
  ["left broken", [passed, broken], FLEET, ["left-broken"], 4],
  [
    "a rehearsal elsewhere repairs nothing",
    [passed, broken, restored("2026-12-23")],
    FLEET,
    ["left-broken"],
    4,
  ],
  [
    "repaired by hand, and closed",
    [passed, { ...broken, openOn: undefined }],
    FLEET,
    ["not-drilled"],
    1,
  ],
  ["drilled again since", [broken, attempt("2026-12-23", "passed")], FLEET, [], 0],
  [
    "an old restore",
    [restored("2026-11-01"), passed],
    { ...FLEET, hasBackup: true },
    ["backup"],
    1,
  ],
  ["a recent restore", [restored("2026-12-01"), passed], { ...FLEET, hasBackup: true }, [], 0],
  ["no restore ever", [passed], { ...FLEET, hasBackup: true }, ["backup"], 1],
  [
    "a playbook that the fleet no longer runs",
    [attempt("2026-01-05", "passed", { playbook: "old" }), passed],
    FLEET,
    [],
    0,
  ],
  ["outside a fleet, the cadence", [attempt("2026-12-14", "passed")], null, ["overdue"], 1],
  [
    "outside a fleet, no cadence",
    [attempt("2026-01-05", "passed", { cadence: null })],
    null,
    [],
    0,
  ],
])("%s", (_what, attempts, expected, kinds, exit) => {
  const found = buildStatus(attempts, expected);
  expect([found.clusters[0]?.findings.map(({ kind }) => kind), fleetExitCode(found)]).toEqual([
    kinds,
    exit,
  ]);
});

test("an empty bucket is an alarm, and a broken cluster comes first", () => {
  expect(fleetExitCode({ url: "s3://b", nowMs, clusters: [] })).toBe(1);
  expect(messageText(fleetHeadline(buildStatus([passed, broken])))).toMatch(
    /^1 cluster may still be broken\. 0 of 1 cluster passed/,
  );
});

test("the due date is a timestamp, so it can expire without another push", () => {
  const due = Date.parse("2026-12-29T02:17:00Z") / 1000;
  expect(fleetMetrics(buildStatus([passed]))).toContain(
    `firedrill_drill_due_timestamp_seconds{target="shop",playbook="pod-kill"} ${due}\n`,
  );
});

test("the page escapes text from a cluster and marks a retry", () => {
  const tries = ["2026-12-23", "2026-12-24"].map((day) =>
    attempt(day, "error", { round: "r", text: "<script>x</script>" }),
  );
  const page = renderFleet(buildStatus(tries), new Set());
  expect(page).toContain("&lt;script&gt;x");
  expect(page).toContain("was a retry");
});
