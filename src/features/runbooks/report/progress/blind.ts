// Holds back a blind run's events until its runbook ends or something goes wrong. Event types that
// aren't named here stay hidden.
import { isRawMeasurement, type RunEvent } from "../../../../core/records/event.ts";
import type { Progress } from "../../../../report/progress/progress.ts";
import { say } from "../../../../text/say.ts";
import { describeHealth } from "../progress.ts";

export function blindProgress(progress: Progress): Progress {
  const held: RunEvent[] = [];
  let isHidden = true;
  let isByPeople = false;
  let hasDecided = false;
  const reveal = (): void => {
    isHidden = false;
    if (held.length > 0) progress.line({ kind: "phase", text: say`What was hidden:` });
    for (const event of held.splice(0)) progress.event(event);
  };
  return {
    line: progress.line,
    event: (event) => {
      const { type, data } = event;
      if (isRawMeasurement(event)) return;
      if (type === "run.started" || (type === "step.started" && data.drill !== null))
        [isHidden, hasDecided] = [true, false];
      if (type === "runbook.started") isByPeople = data.by === "people";
      if (type === "runbook.answered" && data.stage === "decide") hasDecided = true;
      if (endsRun(event) || (type === "runbook.ended" && isByPeople)) reveal();
      if (!isHidden || isAlwaysShown(event, isByPeople)) return progress.event(event);
      held.push(event);
      if (type === "runbook.health" && hasDecided)
        progress.line({ kind: data.isHealthy ? "good" : "warn", text: describeHealth(data) });
    },
    end: () => {
      reveal();
      return progress.end();
    },
  };
}

function isAlwaysShown({ type, data }: RunEvent, isByPeople: boolean): boolean {
  const isStage = isByPeople && (type === "runbook.asked" || type === "runbook.answered");
  const isFromPeople = ["remark", "runbook.corrected", "runbook.assessed"].includes(type);
  return isStage || isFromPeople || (type === "act" && !data.ok);
}

function endsRun({ type, data }: RunEvent): boolean {
  return (
    type === "aborted" || type === "run.finished" || (type === "step.undone" && !data.verified)
  );
}
