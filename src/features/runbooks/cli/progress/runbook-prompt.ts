// Reads people's answers at the runner's terminal. They go through the inbox, like those from
// anywhere else.
import type { Io } from "../../../../app/io.ts";
import { errorText } from "../../../../core/errors.ts";
import type { RunEvent } from "../../../../core/records/event.ts";
import type { RunStarted } from "../../../../core/records/run-started.ts";
import { oneLine } from "../../../../report/html/escape.ts";
import { requestStop } from "../../../../runner/state.ts";
import { printLines } from "../../../../text/layout.ts";
import { type Language, messageText, say, type Text } from "../../../../text/say.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import { monoMs } from "../../../../util/clock.ts";
import { parseReply } from "../../app/parse-reply.ts";
import type { Doubt } from "../../core/records/runbook.ts";
import { assessWords } from "../../report/progress/stage.ts";
import { doubtQuestion, stageLabel } from "../../report/progress.ts";
import { isAssessment, type Reply, toAmendment } from "../../runner/amend.ts";
import { openInbox, type Question } from "../../runner/inbox.ts";

/**
 * Input that arrives sooner was typed before the prompt, such as a second person's answer to the
 * previous one.
 */
export const TYPED_AHEAD_MS = 300;

/** What the prompt asks about. With neither, people can still amend their answers. */
export interface Topic {
  readonly question?: Question | undefined;
  readonly doubt?: Doubt | undefined;
}

export interface Terminal {
  readonly io: Io;
  readonly run: RunStarted;
  /** The runbooks' events so far. */
  readonly events: readonly RunEvent[];
  readonly language: Language;
  readonly showFile: () => void;
}

function describeTopic({ question, doubt }: Topic): Text {
  if (question !== undefined) {
    const words =
      typeof question.stage === "number"
        ? "done, skip, other NOTE, more NOTE, note TEXT, stop, file"
        : "done, note TEXT, stop";
    return say`${stageLabel(question.stage)}: type one of: ${words}`;
  }
  return doubt === undefined
    ? say`Until the run ends, you can type: ${"more NOTE, step N done|skip|other NOTE, note TEXT, stop"}`
    : say`${doubtQuestion(doubt)} Type one of: ${assessWords(doubt).join(", ")}`;
}

export async function prompt(terminal: Terminal, topic: Topic, signal: AbortSignal): Promise<void> {
  const { io, run, events, language, showFile } = terminal;
  const { question, doubt } = topic;
  const inbox = openInbox(io.home, run.run);
  const by = run.operator;
  const warn = (problem: Text): void => io.stderr.write(printLines([oneLine(problem)], language));
  /** Returns whether the reply settles the topic. */
  const send = (reply: Reply): boolean => {
    const amendment = toAmendment(events, reply);
    if (amendment !== null) inbox.amend(amendment);
    else if (!isAssessment(reply)) inbox.answer({ ...reply, step: question?.step ?? "" });
    return (
      amendment === null ||
      (question === undefined && isAssessment(reply) && reply.stage === doubt?.stage)
    );
  };
  const askedMs = monoMs();
  while (!signal.aborted) {
    // If the terminal's input ends, answers can still come from elsewhere.
    const typed = await orUnknown(io.ask(messageText(describeTopic(topic), language), signal));
    if (typed === null) return;
    const [first = "", ...rest] = typed.trim().split(/\s+/);
    const [word, note] = [first.toLowerCase(), rest.join(" ")];
    try {
      if (word === "stop")
        return requestStop(io.home, run.exercise?.id ?? run.run, note || `asked by ${by}`);
      // A habitual "done" must not correct the step that a doubt is about.
      const asked = doubt !== undefined && assessWords(doubt).includes(word) ? doubt : question;
      const reply = parseReply([word, ...rest], by, asked?.stage);
      if (word === "note") inbox.remark({ kind: "note", text: note, by });
      else if (word === "file" && note === "" && typeof question?.stage !== "string") showFile();
      else if (reply === null)
        warn(say`That is not a valid answer. To run the runbook's commands, use another terminal.`);
      else if (monoMs() - askedMs <= TYPED_AHEAD_MS)
        warn(
          say`"${word}" was ignored because it came too soon after the question. Type it again.`,
        );
      else if (send(reply)) return;
    } catch (error) {
      warn(errorText(error));
    }
  }
}
