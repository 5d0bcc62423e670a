// Turns a workload's result into a JUnit test case, with its causes, patches and evidence.
import { markAccepted, type TestCase } from "../../../report/run/test-case.ts";
import type { WorkloadResult } from "../core/records.ts";
import { mergePatches } from "./merge-patches.ts";

export function workloadCase({
  name,
  verdict,
  because,
  causes,
  accepted,
  evidence = [],
}: WorkloadResult): TestCase {
  const message = [...causes.map(({ text }) => text), because].join(" ");
  const kind =
    verdict === "missed"
      ? ({ element: "failure", type: "workload" } as const)
      : ({ element: "error", type: "inconclusive" } as const);
  const detail = [
    message,
    ...mergePatches(causes.map(({ patch }) => patch)),
    ...evidence.map(({ text, output = [] }) => [text, ...output].join("\n  ")),
  ].join("\n\n");
  return {
    group: "workload",
    name,
    timeMs: 0,
    problem: verdict === "met" ? null : markAccepted({ ...kind, message, detail }, accepted),
  };
}
