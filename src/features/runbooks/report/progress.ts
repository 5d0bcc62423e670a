// Progress lines for a runbook's events.

import { recordedText } from "../../../core/records/recorded.ts";
import { oneLine } from "../../../report/html/escape.ts";
import type { ProgressLine } from "../../../report/progress/line.ts";
import { say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import type {
  Amendment,
  Assessment,
  Doubt,
  RunbookEnded,
  RunbookEvent,
  RunbookHealth,
  Stage,
  StageAnswer,
} from "../core/records/runbook.ts";
import { describeDoubt } from "../measure/credit.ts";

const ANSWER_TEXT = {
  done: say`done`,
  skipped: say`skipped`,
  other: say`did something else`,
  failed: say`failed{@call}`,
};

export function runbookLine(event: RunbookEvent): ProgressLine<Text> {
  const { kind, text } = describeEvent(event);
  return { kind, text: oneLine(text) };
}

function describeEvent({ type, data }: RunbookEvent): ProgressLine<Text> {
  switch (type) {
    case "runbook.started":
      return {
        kind: "detail",
        text: say`runbook ${data.file} must repair the cluster within ${formatDuration(data.limitMs)}`,
      };
    case "runbook.asked":
      return { kind: "phase", text: say`runbook: ${stageLabel(data.stage)}` };
    case "runbook.answered":
      // "Done" gets no tick, because only probes and checks judge a step.
      return { kind: data.answer === "failed" ? "bad" : "detail", text: describeStageAnswer(data) };
    case "runbook.corrected":
      return { kind: "warn", text: describeCorrection(data) };
    case "runbook.assessed":
      return { kind: data.answer === "no" ? "bad" : "phase", text: describeAssessment(data) };
    case "runbook.doubted":
      return { kind: "warn", text: describeDoubt(data) };
    case "runbook.ran": {
      const { line, on, exitCode } = data;
      const took = formatDuration(data.tookMs);
      if (exitCode === null)
        return {
          kind: "bad",
          text: say`the code block at line ${line} timed out on ${on} (${took})`,
        };
      return {
        kind: exitCode === 0 ? "detail" : "warn",
        text: say`the code block at line ${line} exited with ${exitCode} on ${on} (${took})`,
      };
    }
    case "runbook.health":
      return {
        kind: data.isHealthy ? "good" : "warn",
        text: say`${describeHealth(data)}: ${recordedText(data.because, data.message)}`,
      };
    case "runbook.fragile":
      return { kind: "warn", text: recordedText(data.what, data.message) };
    case "runbook.ended":
      return endLine(data);
  }
}

export function stageLabel(stage: Stage): Text {
  if (typeof stage === "number") return say`step ${stage}`;
  return stage === "notice" ? say`noticing` : say`deciding`;
}

export function describeStageAnswer({ stage, answer, by, note }: Omit<StageAnswer, "step">): Text {
  const text = say`${stageLabel(stage)}: ${say`${ANSWER_TEXT[answer]} (${by})`}`;
  return note === undefined ? text : say`${text}: ${note}`;
}

export function describeCorrection(answer: Omit<StageAnswer, "step">): Text {
  return say`correction to ${describeStageAnswer(answer)}`;
}

const ASSESSMENT_TEXT = {
  runbook: {
    yes: say`the runbook was enough`,
    no: say`we had to do more than the runbook says`,
    unsure: say`not sure whether the runbook was enough`,
  },
  step: {
    yes: say`would have worked as written`,
    no: say`would not have worked as written`,
    unsure: say`not sure whether it would have worked`,
  },
};

export function describeAssessment({ stage, answer, by, note }: Omit<Assessment, "step">): Text {
  const what =
    stage === null
      ? ASSESSMENT_TEXT.runbook[answer]
      : say`${stageLabel(stage)}: ${ASSESSMENT_TEXT.step[answer]}`;
  const text = say`${what} (${by})`;
  return note === undefined ? text : say`${text}: ${note}`;
}

export function describeAmendment({ type, data }: Amendment): Text {
  return type === "runbook.corrected" ? describeCorrection(data) : describeAssessment(data);
}

export function doubtQuestion({ stage }: Pick<Doubt, "stage">): Text {
  return stage === null
    ? say`Was the runbook enough, or did you have to do more?`
    : say`Would step ${stage} have worked as written?`;
}

export function describeHealth({ isHealthy, isServing }: RunbookHealth): Text {
  if (isHealthy) return say`the cluster is healthy`;
  return isServing
    ? say`service is up, but the cluster is not healthy`
    : say`probes are not succeeding`;
}

function endLine({ result, netFired, because, message }: RunbookEnded): ProgressLine<Text> {
  const why = recordedText(because, message);
  if (result === "repaired") return { kind: "good", text: say`the cluster is repaired: ${why}` };
  if (result === "untested") return { kind: "warn", text: say`the runbook was not tested: ${why}` };
  return {
    kind: "bad",
    text: netFired
      ? say`the runbook failed, so the safety net is undoing the fault: ${why}`
      : say`the runbook failed: ${why}`,
  };
}
