import type { RunActivity } from "../../../cli/command-part.ts";
import { plainText } from "../../../report/html/escape.ts";
import type { ActiveRun } from "../../../runner/state.ts";
import { messageText } from "../../../text/say.ts";
import { wallNow } from "../../../util/clock.ts";
import { findOpenRunbook, findRunDoubt, type OpenRunbook } from "../app/participate.ts";
import type { Doubt } from "../core/records/runbook.ts";
import { answerCommand, assessCommand, describeNet } from "../report/progress/stage.ts";
import { doubtQuestion, stageLabel } from "../report/progress.ts";

/** For `status`: the runbook's current stage, and the question that waits for an answer. */
export function readActivity(run: ActiveRun): RunActivity {
  const [runbook, doubt] = [findOpenRunbook(run), findRunDoubt(run)];
  return { fields: { runbook, doubt }, lines: [...runbookLines(runbook), ...doubtLines(doubt)] };
}

function runbookLines(runbook: OpenRunbook | undefined): readonly string[] {
  if (runbook === undefined) return [];
  const { file, by, stage, netAt, problem } = runbook;
  return [
    `  runbook ${plainText(file)}: ${stage === null ? "checking the cluster" : messageText(stageLabel(stage))}`,
    `  ${messageText(describeNet(new Date(netAt), wallNow()))}`,
    ...(by === "people" && stage !== null ? [`  answer with: ${answerCommand(stage)}`] : []),
    ...(problem === undefined ? [] : [`  not healthy yet: ${plainText(problem)}`]),
  ];
}

function doubtLines(doubt: Doubt | undefined): readonly string[] {
  if (doubt === undefined) return [];
  return [`  ${messageText(doubtQuestion(doubt))}`, `  answer with: ${assessCommand(doubt)}`];
}
