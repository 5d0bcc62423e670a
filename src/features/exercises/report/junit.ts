// An exercise as JUnit XML: one suite per counted run, and one for the exercise itself.

import { type JunitSuite, junitSuite, junitXml } from "../../../report/run/junit.ts";
import type { TestCase } from "../../../report/run/test-case.ts";
import { messageText } from "../../../text/say.ts";
import type { ShownExercise } from "./summary.ts";

export function exerciseJunit({ record, runs }: ShownExercise): string {
  const { name, drills, outcome, leftBroken, state } = record;
  const suites = drills.flatMap(({ run, drill, playbook }) => {
    const ran = runs.get(run ?? "");
    return ran === undefined ? [] : [{ ...junitSuite(ran), name: `${drill}-${playbook}` }];
  });
  const message = messageText(record.verdict);
  const isReported =
    outcome === "passed" ||
    (state === "finished" &&
      suites.some(({ cases }) => cases.some(({ problem }) => problem !== null)));
  const problem: TestCase["problem"] = isReported
    ? null
    : {
        element: leftBroken ? "failure" : "error",
        type: leftBroken ? "left-broken" : outcome,
        message,
        detail: message,
      };
  const own: JunitSuite = {
    name,
    startedAt: record.startedAt,
    durationMs: 0,
    host: record.target.name,
    properties: [
      ["firedrill.exercise", record.id],
      ["firedrill.outcome", outcome],
      ["firedrill.plan.sha256", record.planDigest],
    ],
    cases: [{ group: "run", name: "the exercise itself", timeMs: 0, problem }],
    skipped: [
      ...drills
        .filter(({ run }) => run === null)
        .map(({ drill, playbook, status }) => [`${drill}-${playbook}`, status] as const),
      ...record.leftOut.map(
        ({ playbook, reasons }) =>
          [playbook, reasons.map((reason) => messageText(reason)).join("; ")] as const,
      ),
    ],
  };
  return junitXml(name, [...suites, own]);
}
