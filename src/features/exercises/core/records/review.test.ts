import { expect, test } from "vitest";
import { ageDays, overdueDays } from "./review.ts";

const at = (iso: string): Date => new Date(iso);

test("a finding's age is in whole days, and stops when it is closed", () => {
  const openedAt = "2026-12-01T12:00:00.000Z";
  expect(ageDays({ openedAt, closedAt: null }, at("2026-12-02T11:59:59Z"))).toBe(0);
  expect(ageDays({ openedAt, closedAt: null }, at("2026-12-11T12:00:00Z"))).toBe(10);
  expect(
    ageDays({ openedAt, closedAt: "2026-12-03T12:00:00.000Z" }, at("2027-12-11T12:00:00Z")),
  ).toBe(2);
  // A clock that was set back must not give a negative age.
  expect(ageDays({ openedAt, closedAt: null }, at("2026-11-01T00:00:00Z"))).toBe(0);
});

test("only an open finding is overdue, starting the day after it is due", () => {
  const finding = { status: "open", due: "2026-12-31" } as const;
  expect(overdueDays(finding, at("2026-12-31T23:59:59.999Z"))).toBe(0);
  expect(overdueDays(finding, at("2027-01-01T00:00:00Z"))).toBe(1);
  expect(overdueDays(finding, at("2027-01-31T12:00:00Z"))).toBe(31);
  expect(overdueDays({ ...finding, due: null }, at("2027-01-31T12:00:00Z"))).toBeNull();
  expect(overdueDays({ ...finding, status: "fixed" }, at("2027-01-31T12:00:00Z"))).toBeNull();
});
