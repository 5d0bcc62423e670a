import { expect, test } from "vitest";
import type { RunEvent } from "../../../core/records/event.ts";
import { isSwitchUnfinished } from "./progress.ts";

const event = (type: string, data: object) => ({ type, data }) as RunEvent;
const planEndingIn = (kind: string) =>
  event("plan.resolved", { plan: { steps: [{ id: "s1" }, { id: "s2" }, { id: "s3", kind }] } });

const EVENTS = {
  ledger: event("site.seen", {}),
  plan: planEndingIn("drill"),
  runbookPlan: planEndingIn("runbook"),
  crash: event("step.intent", { step: "s2", site: "a" }),
  fence: event("step.intent", { step: "s1", site: "a", siteEffect: { fence: {} } }),
  promotion: event("step.intent", { step: "s2", site: "b", siteEffect: { becomes: "writer" } }),
  proved: event("effect.checked", { step: "s2", proved: true }),
  unproved: event("effect.checked", { step: "s2", proved: false }),
  repaired: event("runbook.ended", { result: "repaired" }),
  failed: event("runbook.ended", { result: "failed" }),
  middleDone: event("step.finished", { step: "s2", ok: true }),
  lastActed: event("act", { step: "s3", ok: true }),
  lastDone: event("step.finished", { step: "s3", ok: true }),
  lastFailed: event("step.finished", { step: "s3", ok: false }),
};

test.each([
  ["ledger crash", false],
  ["ledger fence", true],
  ["ledger fence promotion proved", false],
  ["ledger fence promotion unproved", true],
  ["ledger fence crash proved", true],
  ["ledger fence repaired", false],
  ["ledger fence failed", true],
  ["ledger fence repaired fence", true],
  ["ledger plan fence lastDone", true],
  ["plan fence lastDone", false],
  ["plan fence middleDone lastActed lastFailed", true],
  ["runbookPlan fence lastDone", true],
  ["fence lastDone", true],
])("after '%s', a switch is unfinished: %s", (names, isUnfinished) => {
  expect(
    isSwitchUnfinished(names.split(" ").map((name) => EVENTS[name as keyof typeof EVENTS])),
  ).toBe(isUnfinished);
});
