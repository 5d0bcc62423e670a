// Answers and notes from the page. They take the same paths as `firedrill answer` and
// `firedrill note`.

import { dirname } from "node:path";
import { z } from "zod";
import { createError } from "../../../core/errors.ts";
import { MAX_REMARK_LENGTH, type Remark } from "../../../core/records/remark.ts";
import { say } from "../../../text/say.ts";
import { parseJson } from "../../../util/json.ts";
import { lastStep } from "../../exercises/core/records/exercise.ts";
import { appendExercise } from "../../exercises/journal/exercise-journal.ts";
import { recordAnswer } from "../../exercises/runner/question.ts";
import { ASSESSMENTS, STAGE_ANSWERS } from "../../runbooks/core/records/runbook.ts";
import { toAmendment } from "../../runbooks/runner/amend.ts";
import { openInbox } from "../../runbooks/runner/inbox.ts";
import { findAmendable } from "../report/amend.ts";
import { MAX_NAME_LENGTH } from "../report/page.ts";
import { isOver, type LiveRun, openRunbook, openStage, questionKey } from "../report/run.ts";
import { type Followed, ownRuns } from "./follow.ts";

const actionShape = z.object({
  action: z.enum(["stop", "note", "decision", "go", "skip", ...STAGE_ANSWERS, ...ASSESSMENTS]),
  by: z.string().trim().max(MAX_NAME_LENGTH).default(""),
  text: z.string().trim().default(""),
  /** The question that the page showed. */
  key: z.string().default(""),
});
type Action = Readonly<z.infer<typeof actionShape>>;

export function parseAction(body: string, operator: string): Action {
  const { data } = actionShape.safeParse(parseJson(body));
  if (data === undefined)
    throw createError("USAGE", say`the request is not valid`, say`reload the page`);
  return { ...data, by: data.by || operator };
}

function exerciseFolder(home: string): string | null {
  const active = ownRuns(home).find(({ isExercise }) => isExercise === true);
  return active === undefined ? null : dirname(active.journal);
}

export function answerQuestion(home: string, { run, exercise }: Followed, given: Action): void {
  const { action, key, by, text } = given;
  const dir = exerciseFolder(home);
  if ((action === "go" || action === "skip") && dir !== null && exercise?.asked?.key === key)
    return recordAnswer(dir, { drill: exercise.asked.drill, answer: action, by });
  if (action === "other" && text === "")
    throw createError(
      "USAGE",
      say`describe what you did in the note field, then press the button again`,
    );
  if (run === null || isOver(run) || !answerRunbook(home, run, given))
    throw createError(
      "GUARD_REFUSED",
      say`that question is no longer open, so your answer was not recorded`,
    );
}

/** Returns false if the page offered something that no longer applies. */
function answerRunbook(home: string, run: LiveRun, { action, key, by, text }: Action): boolean {
  const inbox = openInbox(home, run.started.run);
  const signed = { by, ...(text !== "" && { note: text }) };
  const answer = STAGE_ANSWERS.find((each) => each === action);
  const asked = openRunbook(run)?.by === "people" ? openStage(run) : undefined;
  if (answer !== undefined && asked !== undefined && questionKey(asked) === key) {
    inbox.answer({ step: asked.data.step, stage: asked.data.stage, answer, ...signed });
    return true;
  }
  const subject = findAmendable(run, key);
  if (subject === undefined) return false;
  const { step, stage } = subject;
  const assessed = ASSESSMENTS.find((each) => each === action);
  const reply =
    answer !== undefined && stage !== null
      ? { stage, answer }
      : assessed && { stage, answer: assessed };
  const amendment = reply && toAmendment(run.events, { ...reply, ...signed }, step);
  if (amendment != null) inbox.amend(amendment);
  return amendment != null;
}

export function addRemark(home: string, { run }: Followed, data: Remark): void {
  if (data.text === "" || data.text.length > MAX_REMARK_LENGTH)
    throw createError("USAGE", say`a note must have 1 to ${MAX_REMARK_LENGTH} characters`);
  const refusal = createError(
    "GUARD_REFUSED",
    say`no drill is running, so the note was not recorded`,
  );
  const dir = exerciseFolder(home);
  if (dir !== null)
    return appendExercise(dir, { type: "note", data }, (events) => {
      if (["exercise.paused", "exercise.finished"].includes(lastStep(events).type)) throw refusal;
    });
  if (run === null || isOver(run)) throw refusal;
  openInbox(home, run.started.run).remark(data);
}
