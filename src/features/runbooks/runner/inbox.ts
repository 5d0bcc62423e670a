// Answers and notes for a running drill, from any process on this machine. Only the runner writes
// its journal, so they wait here as files.
import { existsSync, linkSync, mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { createError } from "../../../core/errors.ts";
import { MAX_REMARK_LENGTH, type Remark } from "../../../core/records/remark.ts";
import { inboxFolder } from "../../../runner/state.ts";
import { say } from "../../../text/say.ts";
import { wallNow } from "../../../util/clock.ts";
import { writeFileAtomic } from "../../../util/files/atomic-file.ts";
import { randomHex } from "../../../util/random.ts";
import type { Amendment, StageAnswer } from "../core/records/runbook.ts";

export type Question = Pick<StageAnswer, "step" | "stage">;

export interface Inbox {
  /** The runner opens a question, or closes it with null. */
  readonly ask: (question: Question | null) => void;
  readonly question: () => Question | null;
  /** Throws GUARD_REFUSED unless this is the first answer to the open question. */
  readonly answer: (given: StageAnswer) => void;
  readonly findAnswer: (question: Question) => StageAnswer | null;
  readonly remark: (given: Remark) => void;
  /** Removes the waiting remarks and returns them, oldest first. */
  readonly takeRemarks: () => readonly Remark[];
  readonly amend: (given: Amendment) => void;
  /** Like `takeRemarks`. */
  readonly takeAmendments: () => readonly Amendment[];
  /** The run is about to be judged, so `amend` throws from now on. */
  readonly closeAmendments: () => void;
}

export function openInbox(home: string, run: string): Inbox {
  const folder = inboxFolder(home, run);
  const read = (name: string): unknown =>
    existsSync(join(folder, name)) ? JSON.parse(readFileSync(join(folder, name), "utf8")) : null;
  const write = (name: string, value: unknown): string => {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    writeFileAtomic(join(folder, name), JSON.stringify(value));
    return join(folder, name);
  };
  const answerName = ({ step, stage }: Question): string =>
    encodeURIComponent(`answer-${step}-${stage}`);
  const question = (): Question | null => read("question") as Question | null;
  const findAnswer = (asked: Question): StageAnswer | null =>
    read(answerName(asked)) as StageAnswer | null;
  const enqueue = (kind: string, value: unknown): void =>
    void write(`${wallNow().getTime()}-${randomHex(4)}.${kind}`, value);
  const takeAll = (kind: string): readonly unknown[] =>
    (existsSync(folder) ? readdirSync(folder) : [])
      .filter((name) => name.endsWith(`.${kind}`))
      .toSorted()
      .map((name) => {
        const value = read(name);
        rmSync(join(folder, name));
        return value;
      });
  return {
    ask: (asked) => void write("question", asked),
    question,
    findAnswer,
    answer: (given) => {
      if (given.answer === "other" || given.note !== undefined) checkLength(given.note ?? "");
      const open = question();
      const isOpen = open !== null && answerName(open) === answerName(given);
      if (
        isOpen &&
        moveUnlessTaken(write(`draft-${randomHex(4)}`, given), join(folder, answerName(given)))
      )
        return;
      const first = findAnswer(given);
      throw createError(
        "GUARD_REFUSED",
        first === null
          ? say`the run is not waiting for an answer to that step`
          : say`${first.by} already answered "${first.answer}" for that step`,
      );
    },
    remark: (given) => {
      checkLength(given.text);
      enqueue("remark", given);
    },
    takeRemarks: () => takeAll("remark") as readonly Remark[],
    amend: (given) => {
      if (given.data.note !== undefined) checkLength(given.data.note);
      if (read("closed") !== null)
        throw createError(
          "GUARD_REFUSED",
          say`that question is no longer open, so your answer was not recorded`,
        );
      enqueue("amendment", given);
    },
    closeAmendments: () => void write("closed", true),
    takeAmendments: () => takeAll("amendment") as readonly Amendment[],
  };
}

function checkLength(note: string): void {
  if (note.trim() === "" || note.length > MAX_REMARK_LENGTH)
    throw createError("USAGE", say`a note must have 1 to ${MAX_REMARK_LENGTH} characters`);
}

/** link(2) fails if the name exists, so only one of two simultaneous answers succeeds. */
function moveUnlessTaken(from: string, to: string): boolean {
  try {
    linkSync(from, to);
    return true;
  } catch (error) {
    if (!existsSync(to)) throw error;
    return false;
  } finally {
    rmSync(from, { force: true });
  }
}
