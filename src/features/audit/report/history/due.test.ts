import { expect, test } from "vitest";
import { daysBetween, nextDue, quarterName } from "./due.ts";

test.each([
  ["2026-11-30T00:00:00Z", "quarterly", "2027-02-28"],
  ["2027-11-30T00:00:00Z", "Quarterly", "2028-02-29"],
  ["2026-12-31T00:00:00Z", "monthly", "2027-01-31"],
  ["2026-12-28T00:00:00Z", "weekly", "2027-01-04"],
  ["2026-02-28T23:59:59Z", "daily", "2026-03-01"],
  ["2026-06-15T00:00:00Z", "yearly", "2027-06-15"],
  ["2026-06-15T00:00:00Z", "half-yearly", "2026-12-15"],
  ["2026-06-15T00:00:00Z", "90d", "2026-09-13"],
  ["2026-06-15T00:00:00Z", "36h", "2026-06-17"],
  ["2026-06-15T00:00:00Z", "99999999999d", null],
  ["2026-06-15T00:00:00Z", "sometimes", null],
  ["2026-06-15T00:00:00Z", null, null],
  ["yesterday", "daily", null],
])("%s %s: due by %s", (pass, cadence, due) => {
  expect(nextDue(pass, cadence)).toBe(due);
});

test("daysBetween counts calendar days and is NaN for an invalid date", () => {
  expect(daysBetween("2026-02-27", "2026-03-01")).toBe(2);
  expect(daysBetween("2026-03-01T23:00:00Z", "2026-02-27")).toBe(-2);
  expect(daysBetween("soon", "2026-02-27")).toBeNaN();
});

test("quarters are computed in UTC", () => {
  expect(
    [
      "2026-01-01T00:00:00Z",
      "2026-03-31T23:59:59Z",
      "2026-04-01T00:00:00Z",
      "2026-12-31T23:59:59Z",
    ].map(quarterName),
  ).toEqual(["2026Q1", "2026Q1", "2026Q2", "2026Q4"]);
});
