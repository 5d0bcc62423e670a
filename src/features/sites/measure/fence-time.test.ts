import { expect, test } from "vitest";
import { objective, rto } from "../../../../test/support/judged-run.ts";
import { measureCrash, runWith, type Some, some } from "../../../../test/support/run-facts.ts";
import { down } from "../../../../test/support/synthetic-run.ts";
import type { ObjectiveSpec } from "../../../core/objective.ts";
import type { Verdict } from "../../../core/outcome.ts";
import type { StepFacts } from "../../../measure/fold/collect.ts";
import { findRecovery } from "../../../measure/recovery.ts";
import { measureFenceMs, voidIfFenceDelayed } from "./fence-time.ts";

type Step = Some<StepFacts>;

/** Its effect is confirmed after 1 s, and it then holds for 1 s. */
function step(kind: "cuts" | "fence" | "other", atMs: number): Step {
  return {
    intent: kind === "other" ? {} : { siteEffect: { [kind]: "all" } },
    started: { atMs },
    injectedAtMs: atMs,
    effect: { atMs: atMs + 1000 },
    finished: { atMs: atMs + 2000 },
  };
}

test.each<[string, Step[], number]>([
  ["a cut until its effect", [step("cuts", 1000)], 1000],
  ["no other step", [{}, step("other", 1000)], 0],
  ["the checks around a fence", [step("other", 0), step("fence", 2100), step("other", 4120)], 1120],
  ["the checks between two only once", [step("cuts", 0), step("fence", 2100)], 2100],
  ["nothing beside steps that never ran", [{}, step("fence", 1000), {}], 1000],
  ["no fence without an end", [{ intent: step("fence", 0).intent ?? null }, step("other", 9)], 0],
  ["only the time that is asked for", [step("cuts", 9700)], 300],
])("the wait includes %s", (_name, steps, ms) => {
  expect(measureFenceMs(runWith({ steps }), 0, 10_000)).toBe(ms);
});

const [, EVIDENCE] = measureCrash({ behave: down(10_000, 20_000) });
const [WINDOW] = EVIDENCE.windows;
const LOW_MS = (WINDOW && findRecovery("serviceRestored", WINDOW, [], EVIDENCE).bounds?.lowMs) ?? 0;
/** The team waits for 2 s. */
const FENCED = [step("cuts", 10_000), step("fence", 12_000)];
const EXPLAINED = rto(LOW_MS - 2000);

function review(
  spec: ObjectiveSpec,
  steps: Step[],
  evidence = EVIDENCE,
  verdict: Verdict = "missed",
) {
  return voidIfFenceDelayed(some({ spec, verdict }), runWith({ steps }), evidence).verdict;
}

test("a miss is void only if the wait explains all of it", () => {
  expect(review(EXPLAINED, FENCED)).toBe("inconclusive");
  expect(review(rto(LOW_MS - 2001), FENCED)).toBe("missed");
  expect(review(EXPLAINED, FENCED, EVIDENCE, "met")).toBe("met");
});

test("earlier steps, and those without a site, don't make a switch a planned one", () => {
  const earlier = [step("fence", 1000), { injectedAtMs: 10_000 }];
  expect(review(EXPLAINED, [...earlier, ...FENCED])).toBe("inconclusive");
});

const LENIENT = rto(LOW_MS - 1);
const until = (untilMs: number) => ({
  ...EVIDENCE,
  windows: EVIDENCE.windows.map((each) => ({ ...each, untilMs })),
});

test.each<[string, Parameters<typeof review>]>([
  ["a planned switch", [LENIENT, [step("fence", 10_000), step("cuts", 12_000)]]],
  ["a cut without a fence", [LENIENT, [step("cuts", 10_000)]]],
  ["a fault that is no cut", [LENIENT, []]],
  [
    "a fence for the next fault",
    [LENIENT, [step("cuts", 10_000), step("fence", 30_000)], until(30_000)],
  ],
  ["no fault", [LENIENT, FENCED, { ...EVIDENCE, windows: [] }]],
  ["another objective", [objective({ kind: "rpo-writes", limit: 0 }), FENCED]],
  ["no recovery", [LENIENT, FENCED, measureCrash({ behave: down(10_000, 99_000) })[1]]],
  [
    "an outage after the wait",
    [LENIENT, FENCED, measureCrash({ behave: down(20_000, 30_000) })[1]],
  ],
])("a miss stands for %s", (_name, args) => {
  expect(review(...args)).toBe("missed");
});
