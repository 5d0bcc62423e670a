// Runbooks on a run's time axis.

import type { RunRecord } from "../../../core/records/record.ts";
import type { Moment, RepairAttempt } from "../../../report/run/timeline-source.ts";
import { say } from "../../../text/say.ts";
import type { RunbookResult } from "../core/records/runbook-result.ts";

export function runbookRepairs(record: RunRecord): readonly RepairAttempt[] {
  return (record.runbooks ?? []).map((runbook) => ({
    faults: runbook.stages.some(({ stage }) => typeof stage === "number") ? runbook.faults : [],
    label: say`runbook`,
    startedText: say`First step of the runbook`,
    finishedText: say`Cluster healthy`,
    endedAtMs: runbook.endedAtMs,
    undoFromMs: undoStart(runbook, record),
  }));
}

function undoStart({ endedAtMs, faults }: RunbookResult, { steps }: RunRecord): number | undefined {
  return (
    endedAtMs ??
    steps.findLast(({ id }) => faults.includes(id))?.acts.find(({ phase }) => phase === "undo")
      ?.startedAtMs
  );
}

export function safetyNetMoments(record: RunRecord): readonly Moment[] {
  return (record.runbooks ?? []).flatMap(({ netFired, endedAtMs }): Moment[] =>
    netFired && endedAtMs !== null
      ? [{ atMs: endedAtMs, kind: "repair", text: say`Safety net fired` }]
      : [],
  );
}
