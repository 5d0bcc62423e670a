// People can amend their answers until the run ends, and a doubt without an answer never passes.
import { expect, test } from "vitest";
import { at, drill, listEvents } from "../../../../test/simulator/drill.ts";
import type { World } from "../../../../test/simulator/model/world.ts";
import type { Deviation } from "../../../../test/simulator/people.ts";
import { finishRunbooks } from "../../../../test/simulator/runbooks.ts";
import type { Scenario, Stage } from "../../../../test/simulator/simulate.ts";
import { printedRun } from "../../../../test/support/printed-run.ts";
import { listActive } from "../../../runner/state.ts";
import { messageText } from "../../../text/say.ts";
import { parseReply } from "../app/parse-reply.ts";
import { remarkLines, stageRows } from "../report/stage-rows.ts";
import { toAmendment } from "../runner/amend.ts";
import { openInbox } from "../runner/inbox.ts";

type Steps = Readonly<Record<string, Deviation>>;

/** People answer the last step only once they see the cluster healthy. */
const IN_TIME: Steps = { 5: { instead: finishRunbooks }, 6: { afterMs: 20_000 } };
const LATE: Steps = {
  6: { instead: (world: World) => world.clock.after(8000, () => finishRunbooks(world)) },
};
const REPLACED: Steps = { ...IN_TIME, 3: { answer: "other" } };

function type({ home, events }: Stage, line: string, by = "on-call", runbook?: string): void {
  const reply = parseReply(line.split(" "), by);
  const amendment = reply && toAmendment(events, reply, runbook);
  if (amendment === null) throw new Error(`"${line}" amends nothing`);
  openInbox(home, listActive(home)[0]?.run ?? "").amend(amendment);
}

/** Types the lines a second apart. */
function typing(
  moment: Parameters<typeof at>[0],
  ...lines: (readonly [line: string, by?: string])[]
): Scenario {
  return {
    onEvent: at(moment, (stage) => {
      for (const [index, [line, by]] of lines.entries())
        if (index === 0) type(stage, line, by);
        else stage.world.clock.after(1000 * index, () => type(stage, line, by));
    }),
  };
}

async function follow(steps: Steps, scenario: Scenario = {}) {
  const run = await drill("runbooks/replace-member", {
    set: { by: "people", limit: "90s" },
    edit: (playbook) => ({ ...playbook, sentinel: null }),
    script: (stage) => ({ afterMs: 1000, ...steps[stage] }),
    assess: () => null,
    ...scenario,
  });
  return { ...run, doubts: listEvents(run, "runbook.doubted").map(({ kind }) => kind) };
}

test("a runbook that worked before its last answer raises no doubt", async () => {
  expect(await follow(IN_TIME)).toMatchObject({ outcome: "passed", doubts: [] });
});

test.each([
  ["late", "yes", "passed", "repaired the cluster"],
  ["late", "no", "failed", "had to do more"],
  ["late", "unsure", "inconclusive", "not sure"],
  ["late", null, "inconclusive", "only after the last step, and no one confirmed"],
  ["replaced", "yes", "passed", "1 deviation"],
  ["replaced", "no", "failed", "step 3 does not work as written"],
  ["replaced", "unsure", "inconclusive", "not sure"],
  ["replaced", null, "inconclusive", "in step 3, and no one confirmed"],
] as const)("the doubt %s, answered %s: %s", async (kind, answer, outcome, why) => {
  const run = await follow(kind === "late" ? LATE : REPLACED, { assess: () => answer });
  expect(run).toMatchObject({ outcome, doubts: [kind], leftBroken: false });
  expect(run.summary).toContain(why);
  const { objectives } = printedRun(run.events, { head: "", problem: null });
  expect(objectives.some(({ recoveredBy }) => recoveredBy === "runbook")).toBe(answer === "yes");
});

test.each(["runbook.ended", "residue.scanned"] as const)(
  '"more" at %s fails the run',
  async (moment) => {
    const { outcome, summary } = await follow(IN_TIME, typing(moment, ["more we compacted"]));
    expect(outcome).toBe("failed");
    expect(summary).toContain("people had to do more than it says: we compacted");
  },
);

test.each([
  ["ann", "passed"],
  ["bob", "failed"],
])(`if ann says "more" and then %s "enough", the run has %s`, async (by, outcome) => {
  const run = await follow(IN_TIME, typing("residue.scanned", ["more", "ann"], ["enough", by]));
  expect(run.outcome).toBe(outcome);
});

test('"enough" counts only once the cluster is healthy', async () => {
  const run = await follow(LATE, {
    onEvent: (event, stage) => {
      if (event.type === "runbook.answered" && event.data.stage === 6) type(stage, "enough");
    },
  });
  expect(run).toMatchObject({ outcome: "inconclusive", doubts: ["late"] });
});

test("a last-minute correction is asked about, and the report keeps both answers", async () => {
  const run = await follow(IN_TIME, typing("residue.scanned", ["step 3 other by hand", "bob"]));
  expect(run).toMatchObject({ outcome: "inconclusive", doubts: ["replaced"] });
  const record = printedRun(run.events, { head: "", problem: null });
  expect(record.runbooks?.flatMap(stageRows).map(({ result }) => messageText(result))).toContain(
    "did something else · first answered: done (on-call)",
  );
  expect(messageText(remarkLines(record)[0] ?? "")).toContain(
    "correction to step 3: did something else (bob): by hand",
  );
  for (const [line, refusal] of [
    ["step 2 done", "already answered"],
    ["step 2 works", 'was not answered with "other"'],
  ] as const)
    expect(() => type(run, line)).toThrow(refusal);
});

test.each([
  ["yes", "passed"],
  [null, "inconclusive"],
] as const)("a withdrawn deviation, confirmed with %s: %s", async (answer, outcome) => {
  const run = await follow(
    { ...IN_TIME, 6: { afterMs: 20_000, answer: "other" } },
    {
      ...typing("runbook.ended", ["step 6 done"]),
      assess: () => answer,
    },
  );
  expect(run).toMatchObject({ outcome, doubts: ["corrected"] });
});

test("Ctrl-C ends the wait for an answer, without a pass", async () => {
  const run = await follow(LATE, {
    onEvent: at("residue.scanned", ({ interrupt }) => interrupt()),
  });
  expect(run.outcome).toBe("inconclusive");
  expect(run.events.at(-1)?.atMs).toBeLessThan(listEvents(run, "runbook.doubted")[0]?.untilMs ?? 0);
});

test("a failover that needed more fails, though the old site has rejoined since", async () => {
  const run = await drill("sites/postgres-failover", {
    set: { by: "people" },
    onEvent: at("probes.stopped", (stage) => type(stage, "more", "ann", "postgres-failover.md")),
  });
  expect(run).toMatchObject({ outcome: "failed", leftBroken: false });
  const { runbooks } = printedRun(run.events, { head: "", problem: null });
  expect(runbooks?.map(({ result }) => result)).toEqual(["failed", "repaired"]);
});

test('a note beside "done" is asked about, because it may say that the step did not work', async () => {
  const run = await follow({ ...IN_TIME, 3: { note: "had to do it by hand" } });
  expect(run).toMatchObject({ outcome: "inconclusive", doubts: ["noted"] });
});
