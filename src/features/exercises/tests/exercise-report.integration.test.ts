// Proposals and the live board, from the sample exercise.

import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { DEVIATED, NET_FIRED, runbookRecord } from "../../../../test/support/runbook-run.ts";
import type { RunEvent } from "../../../core/records/event.ts";
import { openIntents } from "../../../core/records/open-intents.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { readJournal } from "../../../journal/journal.ts";
import { upgradeEvent } from "../../../stored/events.ts";
import { ENGLISH, messageJson, messageText } from "../../../text/say.ts";
import { exerciseReader, siblingRunDir } from "../evidence/files.ts";
import { listExercises, readExercise } from "../journal/exercise-journal.ts";
import { type Death, findDeath } from "../measure/death.ts";
import { foldExercise } from "../measure/fold.ts";
import { exerciseBoard } from "../report/board.ts";
import { exerciseHtml, exerciseMarkdown } from "../report/document.ts";
import { renderExercisePlan } from "../report/plan-text.ts";

const [dir = ""] = listExercises(
  fileURLToPath(new URL("../../../../test/fixtures/recorded/exercise", import.meta.url)),
);
const { events, head } = readExercise(dir);
const { record, runs } = exerciseReader(dir)(ENGLISH);
const id = record.drills[0]?.run ?? "";
const run = runs.get(id) as RunRecord;
const foldWith = (changes: object) =>
  foldExercise(events, head, new Map([...runs, [id, { ...run, ...changes }]]));

test("a missed limit fails the exercise, and comes first with an owner", () => {
  const rto = run.objectives.find(({ spec }) => spec.promise.kind === "rto");
  const missed = {
    ...rto,
    verdict: "missed",
    measured: "never",
    measuredValue: null,
    because: "It never came back.",
  };
  const blind = { phase: "after", unclear: true, title: "fsync", observed: "no metrics" };
  const folded = foldWith({ outcome: "failed", objectives: [missed], assertions: [blind] });
  expect(folded.exitCode).toBe(1);
  expect(JSON.parse(messageJson(folded.proposals.slice(0, 2)))).toMatchObject([
    {
      id: "P1",
      severity: "high",
      owner: "platform team",
      title: expect.stringContaining("It never came back."),
    },
    { id: "P2", severity: "medium", title: expect.stringContaining("no metrics") },
  ]);
});

test("a runbook's findings, notes and step times reach the exercise", () => {
  const [start, ...rest] = events;
  const previous = { id: "earlier", startedAt: start.ts, drills: foldWith(runbookRecord()).drills };
  const now = new Map([...runs, [id, runbookRecord({ ...DEVIATED, ...NET_FIRED })]]);
  const folded = foldExercise(
    [{ ...start, data: { ...start.data, previous } }, ...rest],
    head,
    now,
  );
  expect(
    folded.proposals.filter(({ title }) => messageText(title).includes("restore.md")),
  ).toHaveLength(4);
  for (const render of [exerciseHtml, exerciseMarkdown])
    expect(render({ record: folded, runs: now, review: null, language: ENGLISH })).toMatch(
      /Last time[\s\S]*Start etcd.*3 s.*did something else[\s\S]*No failover/,
    );
});

test("the report lists the controls and every limit, also of a drill that was skipped", () => {
  const [start, ...rest] = events;
  const promise = { kind: "rpo-writes", limit: 77 } as const;
  const drills = start.data.plan.drills.map((drill, index) => ({
    ...drill,
    objectives: [{ id: `planned${index}`, promise, isDefault: true, source: "SLA 4" }],
  }));
  const data = { ...start.data, plan: { ...start.data.plan, drills } };
  const folded = foldExercise([{ ...start, data }, ...rest], head, runs);
  for (const render of [exerciseHtml, exerciseMarkdown]) {
    const text = render({ record: folded, runs, review: null, language: ENGLISH });
    expect(text.match(/77\swrites.*not measured.*default; the team cites/g)).toHaveLength(4);
    for (const { spec } of run.objectives)
      expect(text).toMatch(new RegExp(`${spec.id}.*not rec|${spec.id}.*default`));
    expect(text).toMatch(/soc2.*Drill 1: passed/);
  }
});

test.each([
  ["fired", /for 2 min 30 s \(planned: .*\), until the auto-undo timer removed the fault/],
  ["failed", /for up to 5 min .*until bob cleaned up after the run/],
])(
  "a fault that outlived its runner appears in the verdict, timeline and proposals: the timer %s",
  (state, words) => {
    const all = readJournal(join(siblingRunDir(dir, id), "events.jsonl")).events;
    const before = all.slice(0, all.findIndex(({ type }) => type === "hold") + 1);
    const [intent] = openIntents(before);
    const at = (ms: number) =>
      new Date(
        Date.parse(before.findLast(({ type }) => type === "deadman.armed")?.ts ?? "") + ms,
      ).toISOString();
    const text = `the auto-undo timer of "${intent?.name}" fired on the target before the runner's undo (${state}): n1 at ${at(150_000)}: done`;
    const after = [
      { type: "recover.started", data: { by: "bob", reason: "" } },
      { type: "note", data: { kind: "deviation", text } },
      { type: "step.undone", data: { step: intent?.step, verified: true } },
    ].map((body, index) => ({ ...body, seq: before.length + index, ts: at(300_000) }) as RunEvent);
    const cut = events.map((each) =>
      each.type === "drill.ended" ? { ...each, data: { ...each.data, interrupted: true } } : each,
    );
    const death = findDeath([...before, ...after.map(upgradeEvent)]) as Death;
    const { verdict, timeline, proposals } = foldExercise(
      cut as unknown as typeof events,
      head,
      runs,
      new Map([[id, death]]),
    );
    for (const part of [verdict, timeline, proposals[0]])
      expect(messageJson({ part })).toMatch(words);
    expect(death.lastSeenAt).toBe(before.at(-1)?.ts);
  },
);

test("the board shows a fault until it is undone, and the full stop command, within 80 by 24", () => {
  const board = exerciseBoard(ENGLISH, true);
  const screens = readJournal(join(siblingRunDir(dir, id), "events.jsonl")).events.flatMap(
    (event) => {
      board.event(event);
      const isShown = event.type === "step.injected" || event.type === "step.undone";
      return isShown
        ? [board.lines(record, new Date(event.ts), { columns: 80, color: false })]
        : [];
    },
  );
  expect(
    screens.map((lines) => lines.some((line) => line.startsWith("BROKEN NOW: Kill it"))),
  ).toEqual([true, false]);
  expect(screens[0]?.at(-1)).toMatch(/firedrill\.dev\/stop=$/);
  expect(screens[0]?.length).toBeLessThan(24);
});

test("a later session's key doesn't make the whole exercise signed", () => {
  const [start, ...rest] = events;
  const continued = {
    ...start,
    type: "exercise.continued",
    data: { ...start.data, signedBy: "k1" },
  } as const;
  const render = (first: typeof start): string => {
    const folded = foldExercise([first, continued, ...rest], head, runs);
    return exerciseHtml({ record: folded, runs, review: null, language: ENGLISH });
  };
  expect(render(start)).not.toContain("Signed with key");
  expect(render({ ...start, data: { ...start.data, signedBy: null } })).toContain(
    "Partly unsigned",
  );
});

test("AREA/NAME names drills that did not run or were left out", () => {
  const [start] = events;
  const leftOut = [
    { playbook: "pod-kill", displayName: "workloads/pod-loss", title: "", reasons: [] },
  ];
  const plan = { ...start.data.plan, leftOut };
  const shown = exerciseReader(dir)(ENGLISH);
  expect(shown.playbookFiles).toEqual(plan.drills.map(({ file }) => file));
  const text = exerciseMarkdown({
    ...shown,
    record: foldExercise([{ ...start, data: { ...start.data, plan } }], head, new Map()),
    playbookFiles: ["firedrill/playbooks/static-pods/etcd-leader-crash.yaml"],
  });
  expect(text).toContain("static-pods/etcd-leader-crash");
  expect(text).toContain("workloads/pod-loss");
  expect(text).not.toContain("pod-kill");
  expect(renderExercisePlan(plan, "", false)).toContain("left out:\n  workloads/pod-loss\n");
});

test("testedBy takes AREA/NAME", () => {
  const assumptions = [
    { assumption: "A", testedBy: ["static-pods/etcd-leader-crash", "etcd/leader-crash"] },
  ];
  const brief = record.brief && { ...record.brief, assumptions };
  expect(
    exerciseMarkdown({ record: { ...record, brief }, runs, review: null, language: ENGLISH }),
  ).toMatch(/Drill 1: \w+; etcd\/leader-crash is not in this exercise/);
});
