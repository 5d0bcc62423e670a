// All checkers. Results with the same verdict are reported in this order.

import { checkWorkloads } from "../../features/applications/measure/workloads.ts";
import type { RunbookResult } from "../../features/runbooks/core/records/runbook-result.ts";
import { describeRunbook } from "../../features/runbooks/measure/words.ts";
import { storedEnglish } from "../../text/layout.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { listFindings } from "../fold/findings.ts";
import { quotedList } from "../fold/words.ts";
import { checkHarms } from "../harms/judge.ts";
import { healingReasons } from "../healing.ts";
import {
  type Checked,
  type Checker,
  type CheckResult,
  doubtWithAdvice,
  results,
} from "./checker.ts";
import { checkJournal, checkRedundancy } from "./ending.ts";
import { checkAssertions, checkEffects, checkProcedures, checkProgress } from "./method.ts";
import { checkStillDown } from "./still-down.ts";
import { checkStranded } from "./stranded.ts";

const BAD = ["missed", "inconclusive"] as const;

/** Their findings were seen directly, so they stand even if an auto-undo timer interfered. */
export const DIRECT_CHECKERS: Readonly<Record<string, Checker>> = {
  sites: ({ sites }) => results("missed", sites.failures),
  runbooks: (run) => results("missed", runbookReasons(run, "failed")),
  "still down": checkStillDown,
};

export const CHECKERS: Readonly<Record<string, Checker>> = {
  journal: checkJournal,
  healing: ({ collected }) =>
    BAD.flatMap((verdict) => results(verdict, healingReasons(collected, verdict))),
  "runbook progress": checkRunbookProgress,
  effects: checkEffects,
  progress: checkProgress,
  objectives: checkObjectives,
  drills: ({ collected }) =>
    BAD.flatMap((verdict) => results(verdict, listFindings(collected, verdict))),
  harms: checkHarms,
  workloads: checkStranded,
  redundancy: checkRedundancy,
  procedures: checkProcedures,
  application: checkWorkloads,
  assertions: checkAssertions,
};

export function runbookReasons(
  { runbooks }: Pick<Checked, "runbooks">,
  ...wanted: readonly RunbookResult["result"][]
): readonly Text[] {
  return runbooks.filter(({ result }) => wanted.includes(result)).map(describeRunbook);
}

function checkRunbookProgress({ collected, runbooks }: Checked): readonly CheckResult[] {
  const reasons: Text[] = [];
  reasons.push(...runbookReasons({ runbooks }, "untested", "unfinished"));
  for (const { id, started } of collected.steps) {
    if (started?.kind === "runbook" && !runbooks.some(({ step }) => step === id))
      reasons.push(say`Never ran: ${quotedList([storedEnglish(started.name)])}.`);
  }
  return results("inconclusive", reasons);
}

function checkObjectives({ collected, objectives, finished }: Checked): readonly CheckResult[] {
  const reasons: Text[] = [];
  const open = objectives.filter(({ verdict }) => verdict === "inconclusive");
  const lostMs = Math.max(0, ...open.map((objective) => objective.lostMs ?? 0));
  // Advise a rerun only for a finished run: otherwise the cluster needs repair first, and a killed
  // process loses its last samples on any machine.
  if (lostMs > 0 && finished && !collected.diedBeforeFinish)
    reasons.push(
      say`This machine was too busy to measure: ${formatDuration(lostMs)} were lost. Close other programs and run it again.`,
    );
  return [
    ...reasons.map(doubtWithAdvice),
    ...objectives.map(({ verdict, because }) => ({ verdict, text: because })),
  ];
}
