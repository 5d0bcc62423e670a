// The team's own checks count for the drill that they follow.

import { expect, test } from "vitest";
import { drill, listEvents } from "../../../../test/simulator/drill.ts";
import { addCart } from "../../../../test/simulator/model/objects.ts";
import { modelAdapters, type Scenario, type Stage } from "../../../../test/simulator/simulate.ts";
import type { AssertionChecked } from "../../../core/records/event.ts";
import { foldRun } from "../../../measure/fold/fold.ts";
import { printRecord } from "../../../measure/fold/print-record.ts";
import type { RunOptions } from "../../../runner/run-options.ts";
import { say } from "../../../text/say.ts";
import { sleep } from "../../../util/clock.ts";
import type { TeamCheckResult } from "../core/team-checks.ts";

const PASSED = { verdict: "met", what: say`${"fine"}` } as const;

async function drillWith(
  answer: (stage: Stage, signal: AbortSignal) => Promise<TeamCheckResult>,
  { earlierRuns = [], ...scenario }: Scenario & Pick<RunOptions, "earlierRuns"> = {},
) {
  const asked: string[] = [];
  const run = await drill("application/worker-drain", {
    set: { check: "./smoke.sh" },
    ...scenario,
    before: (stage) => ({
      earlierRuns,
      adapters: {
        ...modelAdapters(stage.world),
        runTeamCheck: ({ id }, _target, _surroundings, signal) => {
          asked.push(id);
          return answer(stage, signal);
        },
      },
    }),
  });
  return { ...run, asked };
}

test.each([
  [{}, []],
  [{ check: "./smoke.sh", helmTest: "true" }, ["helm-test", "command"]],
])("with %o, the checks are %o", async (set, asked) => {
  expect(await drillWith(async () => PASSED, { set })).toMatchObject({ outcome: "passed", asked });
});

test.each([
  ["missed", "failed"],
  ["inconclusive", "inconclusive"],
] as const)(
  "a check that is %s makes the drill %s, and shows its output",
  async (verdict, outcome) => {
    const run = await drillWith(async () => ({
      verdict,
      what: say`${"exit 1"}`,
      details: ["0 of 10 votes"],
    }));
    expect(run.outcome).toBe(outcome);
    expect(run.summary).toMatch(/"\.\/smoke\.sh" .*0 of 10 votes/);
  },
);

test("only the first drill that a check fails after is blamed, until the check passes again", async () => {
  const earlierRuns: { assertions: AssertionChecked[] }[] = [];
  const outcomes: string[] = [];
  for (const verdict of ["missed", "missed", "missed", "met", "missed"] as const) {
    const run = await drillWith(async () => ({ ...PASSED, verdict }), { earlierRuns });
    earlierRuns.push({ assertions: listEvents(run, "assertion.checked") });
    outcomes.push(run.outcome);
  }
  expect(outcomes).toEqual(["failed", "inconclusive", "inconclusive", "passed", "failed"]);
});

test("no check runs while replicas are missing", async () => {
  const run = await drillWith(async () => PASSED, {
    traits: { podStartMs: 3_600_000 },
    prepare: (world) => addCart(world.cluster(), "deployments"),
    edit: (playbook) => ({ ...playbook, after: { ...playbook.after, recoverWithinMs: 20_000 } }),
  });
  expect(run, run.summary).toMatchObject({ outcome: "failed", asked: [] });
  expect(listEvents(run, "assertion.checked").at(-1)).toMatchObject({ unclear: true });
});

test("a stop during a check aborts the run", async () => {
  const run = await drillWith(async ({ interrupt }, signal) => {
    interrupt();
    await sleep(60_000, signal);
    return PASSED;
  });
  expect(run.exitCode).toBe(130);
});

test("a check that fails after an upgrade points to the worker whose command changed", async () => {
  const run = await drill("application/upgrade", {
    set: { check: "./smoke.sh" },
    traits: { releases: { new: { replaces: ["web"] } } },
    before: ({ world }) => {
      const runTeamCheck = async () => ({ verdict: "missed", what: say`${"no mail"}` }) as const;
      return { adapters: { ...modelAdapters(world), runTeamCheck } };
    },
  });
  const edit = { hasNewImage: true, variables: [], configMaps: [], mounts: [] };
  const edited = [
    { ...edit, workload: "demo/web", hasNewCommand: false },
    { ...edit, workload: "demo/worker", hasNewCommand: true },
  ];
  const events = run.events.map((event) =>
    event.type === "release.compared" ? { ...event, data: { ...event.data, edited } } : event,
  );
  const { findings } = printRecord(foldRun(events, { head: "", problem: null }));
  expect(findings.filter(({ subject }) => subject === "./smoke.sh")).toMatchObject([
    {
      verdict: "missed",
      what: expect.stringContaining("no mail"),
      cause: expect.stringContaining("changed demo/worker (image; command or arguments)."),
    },
  ]);
});
