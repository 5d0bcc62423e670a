import { expect, test } from "vitest";
import { type CliResult, invokeCli } from "../../../../test/support/run-cli.ts";
import { SAMPLES } from "../../../../test/support/sample-runs.ts";
import { drills } from "../../../drills/index.ts";

function clauses(...args: readonly string[]): Promise<CliResult> {
  return invokeCli(
    SAMPLES,
    "report",
    "clauses",
    "--reports",
    ".",
    "--json",
    "--quarter",
    "2026Q4",
    ...args,
  );
}

test("every drill names its scenario, unless the playbook decides what it does", () => {
  expect(drills.flatMap(({ id, scenario }) => (scenario === null ? [id] : [])).toSorted()).toEqual([
    "change",
    "command",
    "manual",
    "node-command",
    "site-fence",
    "site-switch",
  ]);
});

test("a recorded restore maps to backup clauses, and a recorded crash does not", async () => {
  expect(JSON.parse((await clauses("--framework", "nis2")).out)).toMatchObject({
    frameworks: [{ id: "nis2" }],
    evidence: {
      restore: {
        sources: [{ dir: "20261121T075001Z-total-loss-restore-14b6f6", disposable: true }],
      },
    },
    neverExercised: ["machine", "site", "power", "network", "overload", "dependency", "change"],
  });
});

test.each([
  ["--framework", "hipaa", "choose from dora, nis2, soc2, iso22301"],
  ["--target", "prod", "clusters that have runs: local"],
])("%s %s is refused with a list of valid choices", async (flag, value, advice) => {
  const { code, out, err } = await clauses(flag, value);
  expect([code, out + err]).toEqual([2, expect.stringContaining(advice)]);
});
