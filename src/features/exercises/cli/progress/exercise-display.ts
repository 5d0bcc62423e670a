// Exercise display and input: a live board on a terminal, plain lines in a log, JSON for programs.

import { statSync } from "node:fs";
import { join } from "node:path";
import type { Display } from "../../../../app/display.ts";
import type { Io } from "../../../../app/io.ts";
import { openProgress } from "../../../../cli/progress/open.ts";
import { FiredrillError } from "../../../../core/errors.ts";
import { STATUS_TEXT } from "../../../../core/records/drill-status.ts";
import { oneLine } from "../../../../report/html/escape.ts";
import { storedEnglish } from "../../../../text/layout.ts";
import { type Language, messageJson, messageText, say, type Text } from "../../../../text/say.ts";
import { bestEffort } from "../../../../util/attempt.ts";
import { every, monoMs, wallNow } from "../../../../util/clock.ts";
import { ownCodes } from "../../../../util/terminal-text.ts";
import { guideRunbooks } from "../../../runbooks/cli/progress/guide.ts";
import { TYPED_AHEAD_MS } from "../../../runbooks/cli/progress/runbook-prompt.ts";
import type { ExerciseDisplay, Screen } from "../../app/display.ts";
import { ANSWERS, type Answer, type DrillProgress } from "../../core/records/exercise.ts";
import type { FoldedExercise } from "../../core/records/exercise-record.ts";
import { exerciseReader } from "../../evidence/files.ts";
import { EXERCISE_JOURNAL, readExercise } from "../../journal/exercise-journal.ts";
import { describeAnswer } from "../../measure/timeline.ts";
import { exerciseBoard, stopInstructions } from "../../report/board.ts";

const REDRAW_EVERY_MS = 500;
const HOME = ownCodes("\u001b[H");
const CLEAR_SCREEN = ownCodes("\u001b[2J");
const CLEAR_LINE = ownCodes("\u001b[K");
const CLEAR_BELOW = ownCodes("\u001b[J");

export const exerciseDisplay: ExerciseDisplay = { openScreen, stepPrompt };

async function openScreen(
  io: Io,
  dir: string,
  options: Display,
  hasLease: boolean,
  hasRunbook: boolean,
): Promise<Screen> {
  if (hasRunbook || options.blind === true)
    return {
      ...guideRunbooks(io, await logScreen(io, dir, options, hasLease), options),
      ask: io.ask,
    };
  const isBoard = io.isTTY && !options.json && !options.quiet && !options.verbose;
  return isBoard
    ? boardScreen(io, dir, options.language, hasLease)
    : await logScreen(io, dir, options, hasLease);
}

/**
 * Calls `onChange` when the journal has grown. Read errors are ignored so that a timer can't abort
 * a drill; the exercise detects them itself.
 */
function journalPoller(dir: string, onChange: () => void): () => void {
  let size = 0;
  return () => {
    const before = size;
    size = statSync(join(dir, EXERCISE_JOURNAL), { throwIfNoEntry: false })?.size ?? size;
    try {
      if (size !== before) onChange();
    } catch (error) {
      if (!(error instanceof FiredrillError)) throw error;
    }
  };
}

function boardScreen(io: Io, dir: string, language: Language, hasLease: boolean): Screen {
  const read = exerciseReader(dir);
  const board = exerciseBoard(language, hasLease);
  const problems: string[] = [];
  let record: FoldedExercise = read(language).record;
  let isAsking = false;
  const follow = journalPoller(dir, () => {
    record = read(language).record;
  });
  const draw = (): void => {
    if (isAsking) return;
    follow();
    const lines = board.lines(record, wallNow(), { columns: io.stdout.columns, color: io.color });
    io.stdout.write(
      `${HOME}${lines.map((line) => `${CLEAR_LINE}${line}\n`).join("")}${CLEAR_BELOW}`,
    );
  };
  io.stdout.write(CLEAR_SCREEN);
  const drawing = every(REDRAW_EVERY_MS, draw);
  return {
    event: board.event,
    line: ({ kind, text }) => {
      board.notify(text);
      // Keep errors for later: they are in no report, and the board draws over them.
      if (kind === "bad") problems.push(`${messageText(oneLine(text), language)}\n`);
    },
    ask: async (question, signal) => {
      draw();
      isAsking = true;
      try {
        return await io.ask(question, signal);
      } finally {
        isAsking = false;
      }
    },
    end: async () => {
      drawing[Symbol.dispose]();
      io.stdout.write(`${HOME}${CLEAR_BELOW}${problems.join("")}`);
    },
  };
}

async function logScreen(
  io: Io,
  dir: string,
  options: Display,
  hasLease: boolean,
): Promise<Screen> {
  const progress = await openProgress({ ...io, isTTY: false }, options);
  const { events } = readExercise(dir);
  const { drills } = events[0].data.plan;
  let shown = events.length - 1;
  const follow = journalPoller(dir, () => {
    for (const event of readExercise(dir).events.slice(shown)) {
      shown += 1;
      const { type, data } = event;
      if (options.json) io.stdout.write(`${messageJson(event)}\n`);
      if (type === "note")
        progress.line({ kind: "phase", text: oneLine(say`${data.by}: ${data.text}`) });
      if (type === "drill.answered")
        progress.line({ kind: "phase", text: oneLine(say`${data.by}: ${describeAnswer(data)}`) });
      if (type !== "drill.started") continue;
      const [now = "", next = say`the report`] = drills
        .slice(data.drill - 1)
        .map(({ title }) => shownTitle(title, options.blind));
      progress.line({
        kind: "phase",
        text: oneLine(say`Drill ${data.drill} of ${drills.length}: ${now}. Next: ${next}`),
      });
    }
  });
  for (const text of stopInstructions(hasLease)) progress.line({ kind: "phase", text });
  const following = every(REDRAW_EVERY_MS, follow);
  return {
    ...progress,
    ask: io.ask,
    event: (event) => {
      if (event.type === "run.started" || event.type === "runbook.asked") follow();
      progress.event(event);
      if (event.type === "run.finished" && !options.json)
        progress.line({ kind: "phase", text: say`Result: ${STATUS_TEXT[event.data.outcome]}` });
    },
    end: async () => {
      following[Symbol.dispose]();
      follow();
    },
  };
}

function shownTitle(title: string, isBlind = false): Text {
  return isBlind ? say`Blind drill` : storedEnglish(title);
}

/**
 * Asks "go, skip or stop" at the terminal, or reads the next line from a pipe. Returns null if
 * there is no answer.
 */
export function stepPrompt(
  io: Io,
  screen: Screen,
  language: Language,
  isBlind = false,
): (next: DrillProgress, signal: AbortSignal) => Promise<Answer | null> {
  let piped: Promise<string[]> | undefined;
  let asking: Promise<unknown> = Promise.resolve();
  // Serialize prompts: one that was answered elsewhere closes late, and would steal the next
  // prompt's display and input.
  const askInTurn: Io["ask"] = (question, signal) => {
    const answer = asking.then(() => screen.ask(question, signal));
    asking = bestEffort(answer);
    return answer;
  };
  const parseAnswer = (line = ""): Answer | null =>
    ANSWERS.find((answer) => answer === line.trim().toLowerCase()) ?? null;
  return async ({ drill, planned }, signal) => {
    screen.line({
      kind: "warn",
      text: say`waiting for an answer; type it here, or run: firedrill answer ${drill} go|skip|stop`,
    });
    const question = messageText(
      oneLine(say`Drill ${drill}, "${shownTitle(planned.title, isBlind)}": go, skip or stop?`),
      language,
    );
    try {
      for (let remark = ""; ;) {
        const askedMs = monoMs();
        const typed = await askInTurn(`${remark}${question}`, signal);
        const answer = parseAnswer(typed);
        if (answer === "stop" || (answer !== null && monoMs() - askedMs > TYPED_AHEAD_MS))
          return answer;
        const why =
          answer === null
            ? say`"${typed.trim()}" is not an answer. Type go, skip or stop.`
            : say`"${answer}" was ignored because it came too soon after the question. Type it again.`;
        remark = typed.trim() === "" ? "" : `${messageText(oneLine(why), language)}\n`;
      }
    } catch (error) {
      // Any other error means that terminal input ended or the answer came from elsewhere.
      if (!(error instanceof FiredrillError)) return null;
      piped ??= io.stdin().then((bytes) => new TextDecoder().decode(bytes).split("\n"));
      const lines = await piped;
      return signal.aborted ? null : parseAnswer(lines.shift());
    }
  };
}
