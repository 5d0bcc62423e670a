// Finds the error lines of a log, and those among them that are new since a fault. Two lines are
// the same error if they differ only in times, ids and numbers.

import { isObject, parseJson } from "../../../../util/json.ts";
import type { NewError } from "../../core/records.ts";
import { lastLines } from "../../deploy/programs.ts";
import type { Mask } from "../../deploy/secrets.ts";

/** It is not masked yet, so it must stay in memory. */
export interface ErrorLine {
  readonly container: string;
  /** By the node's clock, in ms since 1970. NaN if the line has no time. */
  readonly atMs: number;
  readonly text: string;
  readonly shape: string;
  readonly weight: number;
}

const MAX_READ_LENGTH = 2000;
const MAX_NEW_ERRORS = 5;

/** A frame of a stack trace, or the source line that a runtime prints above one. */
const TRACE = /^\s+(?:at |File "|raise |from |\/)|^\s*throw |^Traceback |^goroutine /;
/** Words that only report that nothing went wrong, or name a setting. */
const HARMLESS =
  /\b(?:no|0|without) (?:errors?|failures?|failed)\b|\b(?:err(?:ors?)?|fail(?:ed|ures?)|exception)"?[=:] ?(?:null|<nil>|nil|none|false|0\b(?!\.)|""|\[\])|time.?out\w*"?[=:] ?"?\d/gi;
const QUIET_LEVEL =
  /\b(?:level|lvl|severity)"?[=:] ?"?(?:info|debug|trace|notice)|\[(?:info|debug|notice|note|i)\]/i;
const QUIET_WORD = /(?:^|\s)(?:INFO|DEBUG|TRACE|NOTICE|LOG):?\s/;
const ERROR =
  /(?<![\w/-])(?:err(?:or)?|fail(?:s|ed|ure)?|unable|cannot|can't|could not|couldn't)\b|\w(?:Error|Exception)\b|\[e\]|^E\d{4} |"level":50/i;
const FATAL = /\b(?:fatal|panic|emerg|critical|uncaught|unhandled)\b|\[f\]|"level":60/i;
/** Errors about a program's own data, files or settings. */
const REASON =
  /does(?: not|n't) exist|no such|unknown column|denied|violates|duplicate|incompatible|invalid|missing|not set|is required|already (?:exists|in use)|read-only|out of memory|syntax error|authentication failed/i;
/** Errors about another program. */
const CONNECTION =
  /refused|connection reset|timed out|timeout|unreachable|bad connection|broken pipe|\bE(?:CONN\w+|NOTFOUND|TIMEDOUT|AI_AGAIN)\b/i;
const SERVER_STATUS = /HTTP\/[\d.]+" 5\d\d |\bstatus(?:_?code)?"?[=:] ?"?5\d\d\b/i;
/** Most programs log some of these whenever they stop or start. */
const ROUTINE =
  /SIGTERM|shutting down|is starting up|administrator command|context canceled|server closed$|^npm (?:error|ERR!)/i;
const WARNING = /\bwarn(?:ing)?\b|\[w\]/i;

/** Weighs how much a line says about a failure's cause. 0 if it is no error. */
export function weighLine(whole: string): number {
  if (TRACE.test(whole)) return 0;
  const line = whole.slice(0, MAX_READ_LENGTH).replaceAll(HARMLESS, "");
  const has = (pattern: RegExp): number => Number(pattern.test(line));
  const isQuiet = QUIET_LEVEL.test(line) || QUIET_WORD.test(line);
  const level = isQuiet ? 0 : 2 * has(ERROR) + 3 * has(FATAL);
  const detail = 3 * has(REASON) + has(CONNECTION);
  // A line that calls itself information must name both a failure and its reason.
  if (isQuiet && (detail === 0 || !ERROR.test(line))) return has(SERVER_STATUS);
  if (level + detail === 0) return has(SERVER_STATUS);
  return ROUTINE.test(line) ? 1 : Math.max(1, 1 + level + detail - 2 * has(WARNING));
}

const DATE_WORD =
  /^(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|[AP]M)$/;
const NAMED_ID = /((?:\b|[_-])id"?[=:] ?"?|[a-z]I[dD]"?[=:] ?"?)[\w-]+/g;

/** Reduces a line to what stays the same each time that its error occurs. */
export function readShape(line: string): string {
  return line
    .slice(0, MAX_READ_LENGTH)
    .replaceAll(NAMED_ID, "$1#")
    .replaceAll(/[\p{L}\d_-]+/gu, (word) =>
      /\d|^[a-f-]{8,}$/i.test(word) || DATE_WORD.test(word) ? "#" : word,
    )
    .replaceAll(/#(?: ?(?:[mn]?s|min)\b)?[\s.,:/+]*/g, "#")
    .replaceAll(/#+/g, "#")
    .replaceAll(/\s+/g, " ")
    .trim();
}

const LEADING_TIME =
  /^(?:(?:time|ts|t|timestamp)=)?["[]?\d{4}[-/]\d\d[-/]\d\d[T ][\d:.,]+(?:Z| ?[+-]\d\d:?\d\d| UTC)?["\]]?\s+/;
const MESSAGE_KEYS = ["msg", "message", "event", "err", "error", "exception"];

/** Leaves out a line's time, and of JSON all but the message, so that a short quote holds the error. */
function condense(line: string): string {
  const entry = line.startsWith("{") ? parseJson(line) : undefined;
  if (!isObject(entry)) return line.trim().replace(LEADING_TIME, "");
  const parts = MESSAGE_KEYS.map((key) => entry[key])
    .map((value) => (isObject(value) ? value["message"] : value))
    .filter((value) => typeof value === "string" && value !== "");
  const message = [...new Set(parts)].join(": ");
  return weighLine(message) > 1 ? message : line;
}

/** Lists the errors whose shape is not `known`, the most telling first. */
export function listNewErrors(
  lines: readonly ErrorLine[],
  known: ReadonlySet<string>,
  mask: Mask,
): readonly NewError[] {
  const fresh = lines.filter(({ shape }) => !known.has(shape));
  return [...Map.groupBy(fresh, ({ shape }) => shape).values()]
    .flatMap(([first, ...more]) => (first ? { ...first, count: more.length + 1 } : []))
    .toSorted((a, b) => b.weight - a.weight || a.atMs - b.atMs || 0)
    .slice(0, MAX_NEW_ERRORS)
    .flatMap(({ container, text, count, weight }) =>
      lastLines(mask(condense(text)).replaceAll("\n", " "), 1).map((line) => ({
        container,
        line,
        count,
        weight,
      })),
    );
}
