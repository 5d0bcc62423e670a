import { expect, test } from "vitest";
import { released, watched } from "../../../../test/support/application-facts.ts";
import { ALWAYS_UP, at, objective, probeRows } from "../../../../test/support/judged-run.ts";
import { mentions } from "../../../../test/support/message-values.ts";
import { inEnglish, measureCrash, runWith, some } from "../../../../test/support/run-facts.ts";
import type { Timed } from "../../../../test/support/synthetic-run.ts";
import type { Verdict } from "../../../core/outcome.ts";
import { WEIGHT } from "../../../measure/findings/draft.ts";
import { assessWorkloads } from "./assess-workloads.ts";

const [CRASH, EVIDENCE] = measureCrash({
  rows: probeRows({
    "http met": ALWAYS_UP,
    "http missed": ALWAYS_UP,
    "http inconclusive": ALWAYS_UP,
  }),
});
const limit = (failures: number, ...probes: string[]) =>
  objective({ kind: "failed-requests", limit: failures }, { probes });

/** A probe's name is its verdict. */
function assess(events: readonly Timed[], parameters = {}) {
  const { entries, steps } = runWith({}, events);
  const run = { ...CRASH.run, parameters };
  const collected = {
    ...CRASH,
    run,
    entries,
    steps: [...CRASH.steps, ...steps],
    objectives: [limit(0)],
  };
  return assessWorkloads(collected, EVIDENCE, (spec) =>
    some({
      spec,
      verdict: spec.probes[0] as Verdict,
      measured: "1",
      measuredValue: 0,
      because: "judged",
    }),
  );
}
const listDrafts = (...args: Parameters<typeof assess>) => assess(...args).listDrafts?.([]) ?? [];

const [MET, MISSED, OPEN] = [watched("met"), watched("missed"), watched("inconclusive")];
const UNASKED = watched("db", { probes: [], unasked: "no port" });
const LEFT_OUT = watched("old", { role: "left-out", probes: [] });
const worker = (name: string) => watched(name, { isWorker: true, probes: [] });
const settled = (workload: string, status: "steady" | "crash-looping") =>
  at(9, "workload.settled", some({ workload, status, ready: 1, desired: 1 }));

test.each<[string, Timed[], number]>([
  ["only unjudged workers", [worker("a"), worker("b"), LEFT_OUT], 2],
  ["a judged worker too", [worker("a"), worker("b"), settled("b", "steady")], 0],
  ["a Service too", [worker("a"), watched("b", { probes: [] })], 0],
])("the doubts of a run that selects %s", (_name, events, count) => {
  const results = assess(events).impactCheckers?.["anything tested"]?.(some({}));
  expect(inEnglish(results)).toEqual(
    Array.from({ length: count }, () => ({
      verdict: "inconclusive",
      text: mentions("could not check"),
    })),
  );
});

test("a workload's check is itemized, and only a run with workloads records any", () => {
  const opinion = assess([MET, MISSED]);
  expect(opinion.impactCheckers?.["application"]?.(some({}))).toMatchObject([
    { verdict: "missed", isItemized: true },
  ]);
  expect(opinion.recordFields?.([]).workloads).toHaveLength(2);
  expect(assess([]).recordFields?.([])).toEqual({});
});

test.each<[string, Timed[], Verdict, ReturnType<typeof limit>, boolean]>([
  ["has its verdict and limit", [MET, MISSED], "met", limit(0, "met"), true],
  ["has them, and none failed", [MET], "met", limit(0, "met"), true],
  ["has another limit", [MET], "met", limit(1, "met"), false],
  ["has another verdict", [MET], "missed", limit(0, "met"), false],
  ["doesn't cover all its probes", [MET], "met", limit(0, "met", "missed"), false],
  ["shares its doubt", [MET, OPEN], "inconclusive", limit(0, "inconclusive"), false],
  [
    "shares it, while another failed",
    [MISSED, OPEN],
    "inconclusive",
    limit(0, "inconclusive"),
    true,
  ],
])("whether a row covers an objective if it %s", (_name, events, verdict, spec, isCovered) => {
  expect(assess(events).coversObjective?.(some({ spec, verdict }))).toBe(isCovered);
});

test("a finding has its workload's verdict, limit and first probe", () => {
  const common = { kind: "workload", weight: WEIGHT.result };
  const drafts = listDrafts([MET, MISSED, LEFT_OUT, worker("a"), settled("a", "steady")]);
  expect(inEnglish(drafts)).toMatchObject([
    { ...common, event: "workload met", verdict: "met", sufferer: "met", limit: "0" },
    {
      verdict: "missed",
      sufferer: "missed",
      cause: mentions("not found"),
      advice: mentions("logs"),
    },
    { ...common, verdict: null },
    { ...common, verdict: "met", isPartial: true, weight: WEIGHT.service },
  ]);
  expect(Object.keys(drafts[2] ?? {}).join()).toBe("kind,event,subject,what,figure,verdict,weight");
});

test("a cause that keeps the step from finishing ranks with the step, and above other workloads", () => {
  const [draft] = listDrafts([MET, settled("met", "crash-looping")]);
  expect(draft).toMatchObject({ kind: "step", verdict: "missed", weight: WEIGHT.result + 1 });
  expect(draft).not.toHaveProperty("sufferer");
  expect(inEnglish(draft)).toMatchObject({
    cause: mentions("keeps exiting"),
    advice: expect.stringMatching(/its log\.$/),
  });
});

test("a route that was not asked is a note and a limitation, once", () => {
  const untested = [{ subject: "/x", why: "no host" }];
  const opinion = assess([watched("met", { untested }), watched("a", { untested }), LEFT_OUT]);
  expect(inEnglish(opinion.limitations)).toEqual([mentions("/x")]);
  expect(opinion.listDrafts?.([]).slice(3)).toMatchObject([
    { kind: "caveat", verdict: null, what: opinion.limitations?.[0] },
  ]);
});

test("a new pod that no node took is a doubt about its workload alone", () => {
  const stuck = released(9, {
    status: "stuck",
    lacksRoom: true,
    workloads: { stuck: ["met"], replaced: ["a"] },
  });
  const drafts = listDrafts([MET, watched("a"), LEFT_OUT, stuck]);
  expect(drafts.filter(({ kind }) => kind === "doubt")).toMatchObject([
    { event: "workload met", subject: "met", verdict: "inconclusive" },
  ]);
  expect(inEnglish(drafts.find(({ kind }) => kind === "doubt")?.advice)).toMatch(
    /maxSurge: 0\..* add a worker .* lower its requests\.$/,
  );
});

test.each<[string, Timed[], object, string | undefined, string | undefined]>([
  ["others were", [UNASKED, MET], { workloads: "all" }, "Leave db out .* others\\.$", "all,-db"],
  ["none was", [UNASKED], { workloads: "all" }, "Change what keeps db", undefined],
  ["the playbook has no selection", [UNASKED, MET], {}, undefined, undefined],
])(
  "the advice for a workload that was not tested, if %s",
  (_name, events, parameters, advice, value) => {
    const [draft, other] = listDrafts(events, parameters);
    expect(inEnglish(draft?.advice)).toEqual(
      advice === undefined ? null : expect.stringMatching(advice),
    );
    expect(draft?.remedy).toEqual(value && { change: "parameter", name: "workloads", value });
    expect(other?.remedy).toBeUndefined();
  },
);
