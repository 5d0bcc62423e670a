// A plan's digest covers the sentences that describe its operations. Rewording one would void saved
// plans and their approvals. Each release adds to the fixture, and never edits it.
import { expect, test } from "vitest";
import released from "./fixtures/released-wording.json" with { type: "json" };
import { wordReleasedOperations } from "./support/operation-wording.ts";

test("plans word each released operation as its release did", () => {
  expect(Object.fromEntries(wordReleasedOperations())).toEqual(released);
});
