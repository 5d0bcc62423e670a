import { expect, test } from "vitest";
import { DEVIATED, runbookRun } from "../../../../test/support/runbook-run.ts";
import type { RunEvent } from "../../../core/records/event.ts";
import { messageText } from "../../../text/say.ts";
import { denyCredit } from "./credit.ts";
import { collectRunbooks } from "./facts.ts";

/** Every step begins on a broken cluster. */
function whyDenied(older: readonly RunEvent[]): string {
  const events = older.map((event) =>
    event.type === "runbook.asked"
      ? { ...event, data: { ...event.data, wasHealthy: false } }
      : event,
  );
  return messageText(collectRunbooks(events).map(denyCredit)[0]?.because ?? "");
}

test("an older journal keeps the runner's result", () => {
  expect(collectRunbooks(runbookRun(DEVIATED)).map(denyCredit)).toEqual([null]);
  expect(whyDenied(runbookRun(DEVIATED))).toContain("instead of step 2");
});

test("a step before the first command repairs nothing", () => {
  const steps = collectRunbooks(runbookRun())
    .flatMap(({ started }) => started.steps)
    .map((step) => (step.number === 1 ? { ...step, parts: [] } : step));
  const answers = { 2: { answer: "skipped" }, 3: { answer: "skipped" } } as const;
  expect(whyDenied(runbookRun({ runbook: { steps }, answers }))).toContain("no runbook step");
});

test.each([
  [23_500, "yes", /checked only after the last step/],
  [25_000, "yes", /^$/],
  [25_000, "no", /had to do more/],
] as const)(
  "a rebuild, whose health is not watched, assessed at %i ms with %s",
  (atMs, answer, why) => {
    const data = { step: "s2", stage: null, answer, by: "ann" };
    const events = runbookRun({ more: [[atMs, { type: "runbook.assessed", data }]] });
    expect(whyDenied(events.filter(({ type }) => type !== "runbook.health"))).toMatch(why);
  },
);
