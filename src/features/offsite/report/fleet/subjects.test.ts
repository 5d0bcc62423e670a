import { expect, test } from "vitest";
import { attempt } from "../../../../../test/support/attempts.ts";
import type { Retirement } from "../../../audit/report/history/subjects.ts";
import type { Attempt } from "../../core/records/bucket-records.ts";
import { fleetMetrics } from "./metrics.ts";
import { clusterStatus, type Expected } from "./status.ts";

const DAY_MS = 86_400_000;
const nowMs = Date.parse("2026-12-25T12:00:00Z");
const FLEET: Expected = {
  environment: "staging",
  since: "2026-10-01T00:00:00Z",
  hasBackup: false,
  isMissing: false,
  withinMs: { restore: 8 * DAY_MS },
  backupWithinMs: 10 * DAY_MS,
  roundMs: DAY_MS / 2,
};

function rehearsal(
  day: number,
  outcome: string,
  subject: string,
  more: Partial<Attempt> = {},
): Attempt {
  const fields = {
    playbook: "restore",
    subject,
    isRehearsal: true,
    restoredBackup: outcome === "passed",
  };
  return attempt(`2026-12-${`${day}`.padStart(2, "0")}`, outcome, { ...fields, ...more });
}

function buildStatus(
  attempts: readonly Attempt[],
  expected: Expected | null = null,
  retirements: readonly Retirement[] = [],
) {
  return clusterStatus(
    "shop",
    attempts,
    expected,
    { withinMs: null, backupWithinMs: null },
    nowMs,
    retirements,
  );
}

/** Without the due dates of single backups, which have a test of their own. */
function findings(...args: Parameters<typeof buildStatus>): readonly string[] {
  return buildStatus(...args)
    .findings.filter(({ kind, of }) => kind !== "backup" || of === null)
    .map(({ kind, of }) =>
      [kind, of?.target ?? "", of?.subject ?? ""].filter((part) => part !== "").join(" "),
    );
}

const unnamed = (day: string, outcome: string, more: Partial<Attempt> = {}): Attempt =>
  attempt(day, outcome, { playbook: "restore", ...more });
const failed = rehearsal(22, "failed", "billing");

test.each<[string, readonly Attempt[], readonly string[]]>([
  ["another backup's pass", [failed, rehearsal(23, "passed", "shop")], ["failed billing"]],
  ["its own pass", [failed, rehearsal(23, "passed", "billing")], []],
  [
    "a pass on another target",
    [{ ...failed, target: "local:a" }, rehearsal(23, "passed", "billing", { target: "local:b" })],
    ["failed local:a billing"],
  ],
  ["a pass of unknown subject", [failed, unnamed("2026-12-23", "passed")], ["failed billing"]],
  [
    "its own refusal",
    [failed, rehearsal(23, "refused", "billing"), rehearsal(24, "passed", "shop")],
    ["not-drilled billing", "failed billing"],
  ],
  [
    "a backup that is no longer rehearsed",
    [rehearsal(1, "passed", "billing"), rehearsal(24, "passed", "shop")],
    ["overdue billing"],
  ],
  [
    "a pass after a round that never reached the cluster",
    [unnamed("2026-12-22", "error"), rehearsal(23, "passed", "shop")],
    [],
  ],
  [
    "a fleet's failure in a record of 0.3",
    [unnamed("2026-12-01", "failed", { round: "r" }), rehearsal(23, "passed", "shop")],
    [],
  ],
])("%s", (_what, attempts, expected) => expect(findings(attempts)).toEqual(expected));

test("a retired subject raises no alarm until it is tried again", () => {
  const retired = [{ run: failed.run, at: "2026-12-23T00:00:00Z", by: "ana", why: "shut down" }];
  expect(findings([failed], null, retired)).toEqual([]);
  expect(findings([failed, rehearsal(24, "failed", "billing")], null, retired)).toEqual([
    "failed billing",
  ]);
});

test("a failed rehearsal or another lab's pass doesn't clear a broken cluster", () => {
  const broken = attempt("2026-12-21", "error", {
    exitCode: 4,
    openOn: { type: "cluster", name: "shop", fingerprint: "f" },
  });
  expect(findings([broken, failed])).toContain("left-broken");
  expect(
    findings([
      { ...broken, target: "local:a" },
      attempt("2026-12-22", "passed", { target: "local:b" }),
    ]),
  ).toContain("left-broken local:a");
});

test("a restore of Velero's backup doesn't stand in for the fleet's snapshot", () => {
  const velero = rehearsal(24, "passed", "velero://schedule/nightly", { round: "r" });
  expect(findings([velero], { ...FLEET, hasBackup: true })).toEqual(["backup"]);
});

test.each([
  [FLEET, "2026-12-11T02:17:00Z"],
  [null, "2026-12-09T00:00:00Z"],
])("each backup has a due date, an age and a size", (expected, due) => {
  const backup = {
    dataAt: "2026-12-22T00:00:00Z",
    ageMs: 7_200_000,
    limitMs: null,
    size: { rows: 12 },
  };
  const attempts = [
    rehearsal(1, "passed", "billing"),
    { ...failed, backup },
    rehearsal(24, "passed", "shop"),
  ];
  const text = fleetMetrics({ url: "", nowMs, clusters: [buildStatus(attempts, expected)] });
  const labels = 'target="shop",playbook="restore",subject="billing"';
  expect(text).toContain(
    `firedrill_backup_due_timestamp_seconds{${labels}} ${Date.parse(due) / 1000}\n`,
  );
  expect(text).toContain(`firedrill_drill_failed{${labels}} 1\n`);
  expect(text).toContain(`firedrill_backup_age_seconds{${labels}} 7200\n`);
  expect(text).toContain(`firedrill_backup_size{${labels},unit="rows"} 12\n`);
});
