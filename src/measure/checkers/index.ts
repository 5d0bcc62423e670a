// All checkers. Results with the same verdict are reported in this order.

import type { Advised } from "../../text/advised.ts";
import { say } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { listFindings } from "../fold/findings.ts";
import { checkHarms } from "../harms/judge.ts";
import { healingReasons } from "../healing.ts";
import type { Opinion } from "../judges/run-judge.ts";
import {
  type Checked,
  type Checkers,
  type CheckResult,
  doubtWithAdvice,
  results,
} from "./checker.ts";
import { checkJournal, checkRedundancy } from "./ending.ts";
import { checkAssertions, checkEffects, checkProcedures, checkProgress } from "./method.ts";
import { checkPromises } from "./promises.ts";
import { checkStillDown } from "./still-down.ts";
import { checkStranded } from "./stranded.ts";

const BAD = ["missed", "inconclusive"] as const;

/** Their findings were seen directly, so they stand even if an auto-undo timer interfered. */
export function listDirectCheckers(opinions: readonly Opinion[]): readonly Checkers[] {
  return [
    ...opinions.map(({ directCheckers }) => directCheckers ?? {}),
    { "still down": checkStillDown },
  ];
}

/** The groups stay apart, so that no checker can replace another of the same name. */
export function listCheckers(opinions: readonly Opinion[]): readonly Checkers[] {
  return [
    {
      journal: checkJournal,
      healing: ({ collected }) =>
        BAD.flatMap((verdict) => results(verdict, healingReasons(collected, verdict))),
    },
    ...opinions.map(({ methodCheckers }) => methodCheckers ?? {}),
    {
      effects: checkEffects,
      progress: checkProgress,
      objectives: checkObjectives,
      drills: ({ collected }) =>
        BAD.flatMap((verdict) => results(verdict, listFindings(collected, verdict))),
      harms: checkHarms,
      workloads: checkStranded,
      redundancy: checkRedundancy,
      procedures: checkProcedures,
    },
    ...opinions.map(({ impactCheckers }) => impactCheckers ?? {}),
    { assertions: checkAssertions, promises: checkPromises },
  ];
}

function checkObjectives({ collected, objectives, finished }: Checked): readonly CheckResult[] {
  const reasons: Advised[] = [];
  const open = objectives.filter(({ verdict }) => verdict === "inconclusive");
  const lostMs = Math.max(0, ...open.map((objective) => objective.lostMs ?? 0));
  // Advise a rerun only for a finished run: otherwise the cluster needs repair first, and a killed
  // process loses its last samples on any machine.
  if (lostMs > 0 && finished && !collected.diedBeforeFinish)
    reasons.push({
      what: say`This machine was too busy to measure: ${formatDuration(lostMs)} were lost.`,
      advice: say`Close other programs and run it again.`,
    });
  return [
    ...reasons.map(doubtWithAdvice),
    ...objectives
      .filter(({ accepted }) => accepted === undefined)
      .map(({ verdict, because }) => ({ verdict, text: because })),
  ];
}
