import { ENGLISH, type Language, messageText } from "../../text/say.ts";
import { cutColumns } from "../columns.ts";
import { type Progress, type ProgressLine, progressLine } from "./progress.ts";

/** Where lines go. */
interface Sink {
  readonly write: (text: string) => void;
}

interface PlainOptions {
  readonly quiet?: boolean;
  readonly verbose?: boolean;
}

const MARK = { phase: "==", detail: "  ", good: "ok", bad: "!!", warn: "??" } as const;

/** Of a line in a log, unless somebody wants all of it. */
const LONGEST_LINE = 200;

/** One line an event with the time since the run's start: for logs, pipes and CI. `quiet` keeps phases and what is not good; `verbose` cuts nothing. */
export function plainProgress(sink: Sink, { quiet = false, verbose = false }: PlainOptions, language: Language = ENGLISH): Progress {
  const write = (at: string, { kind, text: told }: ProgressLine, isWhole = verbose): void => {
    if (quiet && (kind === "detail" || kind === "good")) return;
    const line = `${at.padStart(8)}  ${MARK[kind]} ${told}`;
    sink.write(`${isWhole ? line : cutColumns(line, LONGEST_LINE)}\n`);
  };
  return {
    event: (event) => {
      const line = progressLine(event, language, verbose);
      if (line !== null) write(`${(event.atMs / 1000).toFixed(2)}s`, line);
    },
    // No report repeats these problems, and their remedy comes last.
    line: (line) => write("", { ...line, text: messageText(line.text, language) }, verbose || line.kind === "bad"),
    end: async () => undefined,
  };
}

/** Nothing but one JSON object a line: the journal's own events. Samples are left out: they are in events.jsonl. */
export function jsonProgress(sink: Sink): Progress {
  return {
    event: (event) => {
      if (event.type !== "samples" && event.type !== "sentinel") sink.write(`${JSON.stringify(event)}\n`);
    },
    line: () => undefined,
    end: async () => undefined,
  };
}
