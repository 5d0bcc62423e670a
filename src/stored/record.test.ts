import { expect, test } from "vitest";
import { passedRecord } from "../../test/fixtures/record.ts";
import { translateStored, upgradeRecord } from "./record.ts";

test("a record without findings leads with its verdict, and then with its missed limit", () => {
  const { headline: _headline, findings: _findings, ...stored } = passedRecord();
  const objectives = stored.objectives.map((each, at) =>
    at === 1 ? { ...each, verdict: "missed" as const, promise: "RTO ≤ 9 s" } : each,
  );
  const verdict = "Failed: writes were late.";
  const { findings } = upgradeRecord({ ...stored, outcome: "failed", verdict, objectives });
  expect(findings.slice(0, 2)).toMatchObject([
    { what: "Writes were late.", verdict: "missed" },
    { objective: objectives[1]?.spec.id, verdict: "missed", limit: "9 s" },
  ]);
});

test("only what today's record has word for word is translated", () => {
  const stored = { outcome: "passed", reasons: ["same", "retired"], own: "text" };
  const english = { outcome: "failed", reasons: ["same", "new"] };
  const translated = { outcome: "failed", reasons: ["相同", "新"] };
  expect(translateStored(stored, english, translated)).toEqual({
    ...stored,
    reasons: ["相同", "retired"],
  });
});
