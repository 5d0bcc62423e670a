// The restore of k3s and RKE2, whose first server has a quorum before the others have joined.
import { expect, test } from "vitest";
import { recordCrashPoints } from "../simulator/crash-points.ts";
import { checkPoints } from "../simulator/crash-rules.ts";
import { nameSeedOnFailure } from "../simulator/drill.ts";

test("a restore by reset loses no acknowledged write at any crash point", async () => {
  nameSeedOnFailure();
  using run = await recordCrashPoints("kubernetes/restore", { traits: { restoresByReset: true } });
  expect(run.outcome).toBe("passed");
  expect(run.points.map(({ after }) => after)).toContain("data.rejoin");
  expect((await checkPoints(run)).failures).toEqual([]);
});
