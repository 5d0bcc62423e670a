// Up to 0.5, a plan's digest covered the sentences that describe its operations. Rewording one would
// void those plans and their approvals, unless digest-v1.ts turns it back.
import { expect, test } from "vitest";
import released from "../../fixtures/released-wording.json" with { type: "json" };
import { wordReleasedOperations } from "../../support/operation-wording.ts";

test("plans word each released operation as its release did", () => {
  expect(Object.fromEntries(wordReleasedOperations())).toEqual(released);
});
