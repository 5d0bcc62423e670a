// A run as test cases for every CI format: one per objective and check, those of features, and one
// for the run itself, so that a refused or broken run is never an empty, green file. Steps get
// none, because they would bury the objectives.

import { countsRequests } from "../../core/objective.ts";
import type { AssertionChecked } from "../../core/records/event.ts";
import type { ObjectiveResult, RunRecord } from "../../core/records/record.ts";
import { featureTestCases } from "../../features/joined/test-cases.ts";
import { oneLine } from "../html/escape.ts";
import { shownVerdict } from "./no-result.ts";
import { markAccepted, type TestCase, type TestCaseSource, type TestProblem } from "./test-case.ts";

/** Longest test name in characters; some servers cut or refuse longer ones. */
export const MAX_TEST_NAME_LENGTH = 200;

/** All cases of a run, in the order in which they are printed. */
export function testCases(record: RunRecord): readonly TestCase[] {
  const addedAt = (wanted: TestCaseSource["position"]): readonly TestCase[] =>
    featureTestCases
      .filter(({ position }) => position === wanted)
      .flatMap(({ ofRun }) => ofRun(record));
  const others = [
    ...addedAt("before objectives"),
    ...record.objectives.map((each) => objectiveCase(each, record)),
    ...addedAt("after objectives"),
    ...record.assertions.map(checkCase),
  ];
  return withUniqueNames([...others, runCase(record, others)]);
}

function objectiveCase(objective: ObjectiveResult, record: RunRecord): TestCase {
  const { spec, promise, measured } = objective;
  const verdict = shownVerdict(objective.verdict, record);
  const because =
    verdict === objective.verdict ? objective.because : "not judged, because the run has no result";
  const isTime = spec.promise.kind !== "rpo-writes" && !countsRequests(spec.promise);
  const message = `measured ${measured}, promised ${promise}: ${because}`;
  return {
    group: "objective",
    name: `${promise} (${spec.id})`,
    timeMs: isTime ? (objective.measuredValue ?? 0) : 0,
    problem:
      verdict === "met"
        ? null
        : markAccepted(
            {
              element: verdict === "missed" ? "failure" : "error",
              type: verdict === "missed" ? `objective.${spec.promise.kind}` : "inconclusive",
              message,
              detail:
                spec.source === null
                  ? message
                  : `${message}\nsource of the objective: ${spec.source}`,
            },
            verdict === "missed" ? objective.accepted : undefined,
          ),
  };
}

function checkCase(assertion: AssertionChecked): TestCase {
  const where = assertion.step === null ? assertion.phase : `${assertion.phase} ${assertion.step}`;
  return {
    group: "check",
    name: `${assertion.title} (${assertion.assertion}, ${where})`,
    timeMs: assertion.tookMs ?? (assertion.ok ? 0 : assertion.withinMs),
    problem: assertion.ok
      ? null
      : {
          ...(assertion.unclear === true
            ? ({ element: "error", type: "inconclusive" } as const)
            : ({ element: "failure", type: `check.${assertion.assertion}` } as const)),
          message: assertion.observed,
          detail: assertion.observed,
        },
  };
}

/** The case for the run itself. It passes if another case already explains why the run did not. */
function runCase(record: RunRecord, others: readonly TestCase[]): TestCase {
  const detail = [record.verdict, ...record.reasons].join("\n");
  const problem = (element: TestProblem["element"], type: string): TestProblem => ({
    element,
    type,
    message: record.verdict,
    detail,
  });
  const base = { group: "run", name: "the run itself", timeMs: record.durationMs } as const;
  if (record.leftBroken) return { ...base, problem: problem("failure", "left-broken") };
  switch (record.outcome) {
    case "passed":
      return { ...base, problem: null };
    case "failed":
      return {
        ...base,
        problem: others.some((one) => one.problem?.element === "failure")
          ? null
          : problem("failure", "failed"),
      };
    case "inconclusive":
      return {
        ...base,
        problem: others.some((one) => one.problem?.type === "inconclusive")
          ? null
          : problem("error", "inconclusive"),
      };
    case "refused":
    case "aborted":
    case "error":
      return { ...base, problem: problem("error", record.outcome) };
  }
}

/** Numbers duplicate names, because GitLab keeps only the first case of each name. */
function withUniqueNames(cases: readonly TestCase[]): readonly TestCase[] {
  const taken = new Set(cases.map((one) => oneLine(one.name, MAX_TEST_NAME_LENGTH)));
  const used = new Set<string>();
  return cases.map((one) => {
    const plain = oneLine(one.name, MAX_TEST_NAME_LENGTH);
    let name = plain;
    for (let number = 2; used.has(name) || (name !== plain && taken.has(name)); number++)
      name = `${plain} #${number}`;
    used.add(name);
    return { ...one, name };
  });
}
