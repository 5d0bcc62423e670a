// Recognises sample output and excerpts of files, which authors often mark as shell.
import { hasLikelyCommand } from "./command-lines.ts";
import { isComplete } from "./shell.ts";

const LABELS = [
  /^(?:(?:an? )?(?:example|sample|expected|typical|command) (?:of (?:the )?)?)?output(?: example)?(?: \(.*\))?:?$/i,
  /^(?:the )?output (?:is|looks|(?:should|will) (?:be|look)) (?:similar to|(?:something )?like)(?: this| the following)?:$/i,
  /^(?:示例|预期)?输出(?:示例|如下)?[:：]?$/,
];
const ANNOUNCEMENTS = [
  /(?:example|sample|expected) output:?$/i,
  /\boutput (?:is|should (?:be|look)|looks|will (?:be|look)) (?:similar|like|something)[^.]{0,40}$/i,
  /\b(?:(?:should|will|['’]ll) (?:see|get|print|return|show)|prints|returns|shows)(?: (?:an?|the|this|output|something|like|similar|to|following))*:$/i,
  /^(?:expected|(?:expected |example |sample )?(?:result|response)s?):$/i,
];
const TABLE_HEAD = /^ *(?:[A-Z]+(?: {2,}|\t)[A-Z]+\b(?![=_])|\+---)/;
const TABLE_ROW = /^ *[+|]|\S(?: {2}|\t)/;
const FIRST_LINES = [
  TABLE_HEAD,
  // Logs and JSON
  /^(?:\d{4}-\d\d-\d\d[T ]\d|[IWEF]\d{4} \d|\[[a-z-]+\] [A-Z]|\{\s*"[\w-]+":)/,
  // YAML and errors
  /^(?:- \S|[A-Za-z]+:\s)/,
  // What kubectl and etcdctl print
  /^(?:[\w.]+\/[\w.-]+ (?:created|configured|scaled|restarted|drained|(?:un)?cordoned)\b|\S+ is (?:un)?healthy:|[\da-f]{12,16}, |Snapshot saved |Member +[\da-f]{12,16} )/,
];
const CRONTAB = /^(?:(?:[\d*][\d*,/-]*[ \t]+){4}[\w*,/-]+|@(?:hourly|daily|weekly|reboot))\s/;

/** The paragraph says nothing else, as in "Example output:". */
export function isOutputLabel(paragraph: string): boolean {
  return LABELS.some((label) => label.test(paragraph));
}

export function announcesOutput(paragraph: string): boolean {
  return isOutputLabel(paragraph) || ANNOUNCEMENTS.some((words) => words.test(paragraph));
}

export function looksLikeOutput(text: string): boolean {
  const body = text.replace(/^[ \t]*#.*/gm, "").trimStart();
  return [...FIRST_LINES, CRONTAB].some((start) => start.test(body));
}

/** Blanks the tables that stand below commands. Those in here-documents and quotes stay. */
export function blankTables(text: string): string {
  const kept: string[] = [];
  let isInTable = false;
  for (const line of text.split("\n")) {
    // A row may begin with a program's name, but a command has no second column gap.
    const isCommand = hasLikelyCommand(line) && !/\S {2,}[^\s#-].*\S {2,}[^\s#-]/.test(line);
    isInTable = isInTable
      ? TABLE_ROW.test(line) && !isCommand
      : TABLE_HEAD.test(line) && isComplete(kept.join("\n"));
    kept.push(isInTable ? "" : line);
  }
  return kept.join("\n").trimEnd();
}
