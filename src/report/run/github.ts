// GitHub Actions output for runs: the step summary, and one annotation per problem.
import type { RunRecord } from "../../core/records/record.ts";
import { concat, joinWith, printLines } from "../../text/layout.ts";
import { counted, ENGLISH, type Language, messageText, say, type Text } from "../../text/say.ts";
import { bareVerdict, OUTCOME_SIGN, thresholdValue } from "../format.ts";
import { clip, escapeMarkdown, oneLine } from "../html/escape.ts";
import { OUTCOME_TEXT } from "../terms.ts";
import { listCauses } from "./application.ts";
import { renderMarkdown } from "./markdown.ts";
import { badness } from "./objective-value.ts";
import { type TestCase, testCases } from "./test-cases.ts";
import { changesMarkdown, workloadTableMarkdown } from "./workload-table.ts";

/**
 * GitHub drops a step's entire summary above 1 MiB. This limit per command leaves room for others.
 */
export const SUMMARY_BYTES = 100_000;
/** Minimum bytes for a useful report of one run; see `renderMarkdown`. */
const MIN_RUN_BYTES = 20_000;
/** Runs in the table; more would push the verdicts of the first ones out of sight. */
const MAX_ROWS = 100;
/** Each takes up to a kilobyte. */
const MAX_CHANGES = 20;
/** GitHub shows ten annotations per level and step, and silently drops the rest. */
const MAX_ANNOTATIONS = 10;

const WORST_FIRST: readonly RunRecord["outcome"][] = [
  "failed",
  "error",
  "aborted",
  "refused",
  "inconclusive",
  "passed",
];

/**
 * Lines for $GITHUB_OUTPUT. The worst limit is a missed one, else the one that was closest to being
 * missed.
 */
export function stepOutputs(records: readonly RunRecord[]): string {
  const outcome = records.some(({ leftBroken }) => leftBroken)
    ? "left-broken"
    : WORST_FIRST.find((each) => records.some((record) => record.outcome === each));
  const limits = records.flatMap(({ run, objectives }) =>
    objectives.map(({ spec, verdict, measured, measuredValue, promise }) => {
      const { kind } = spec.promise;
      const used =
        badness(kind, measuredValue ?? Number.NaN) / badness(kind, thresholdValue(spec.promise)) ||
        0;
      return {
        rank: ["missed", "inconclusive", "met"].indexOf(verdict),
        used,
        text: `${run.playbook.name}/${spec.id}: ${measured} (${promise})`,
      };
    }),
  );
  const [worst] = limits.toSorted((a, b) => a.rank - b.rank || b.used - a.used);
  return `outcome=${outcome ?? "error"}\nworst-limit=${oneLine(worst?.text ?? "")}\n`;
}

/**
 * A step's summary in at most SUMMARY_BYTES: a table when there are several runs, then each run as
 * far as there is room.
 */
export function renderStepSummary(
  records: readonly RunRecord[],
  language: Language = ENGLISH,
): string {
  const [only] = records;
  if (only === undefined) return "";
  if (records.length === 1) return renderMarkdown(only, SUMMARY_BYTES, language);
  let text =
    messageText(overview(records, language), language) +
    workloadTableMarkdown(records, language) +
    changesMarkdown(listCauses(records).slice(0, MAX_CHANGES), language);
  const inOrder = [...records].sort(
    (a, b) => Number(a.outcome === "passed") - Number(b.outcome === "passed"),
  );
  for (const [index, record] of inOrder.entries()) {
    const room = SUMMARY_BYTES - Buffer.byteLength(text) - 200;
    if (room < MIN_RUN_BYTES) {
      text += printLines(
        [say`See the run folders for ${counted(records.length - index, "more report")}.`],
        language,
      );
      break;
    }
    text += `${renderMarkdown(record, Math.max(MIN_RUN_BYTES, Math.floor(room / (records.length - index))), language)}\n`;
  }
  return text;
}

function overview(records: readonly RunRecord[], language: Language): Text {
  const cell = (text: string): string => escapeMarkdown(clip(text, 120));
  const rows = records
    .slice(0, MAX_ROWS)
    .map(
      (record) =>
        concat`| ${OUTCOME_SIGN[record.outcome]} ${OUTCOME_TEXT[record.outcome]} | ${cell(record.run.playbook.title)} | ${cell(bareVerdict(record, language))} |\n`,
    );
  const passed = records.filter(({ outcome }) => outcome === "passed").length;
  const more =
    records.length > MAX_ROWS
      ? concat`\n${say`${counted(records.length - MAX_ROWS, "more run")} not shown.`}\n`
      : "";
  return concat`### ${say`${passed} of ${records.length} drills passed`}\n\n| ${say`Outcome`} | ${say`Drill`} | ${say`What happened`} |\n| --- | --- | --- |\n${joinWith(rows, "")}${more}\n`;
}

/**
 * Workflow commands, one per line: an error for each missed objective and a warning for each
 * unmeasured one. At most ten per level; the tenth counts the rest. `locate` turns a runbook's path
 * into one from the repository's root.
 */
export function annotations(
  records: readonly RunRecord[],
  locate = (file: string): string => file,
): readonly string[] {
  const found = records.flatMap((record) =>
    testCases(record).flatMap((one) =>
      one.problem === null ? [] : [{ record, one, problem: one.problem }],
    ),
  );
  return (["error", "warning"] as const).flatMap((level) => {
    const lines = found
      .filter(({ problem }) => (problem.element === "failure") === (level === "error"))
      .map(({ record, one, problem }) =>
        command(
          level,
          annotationTitle(record, one),
          problem.message,
          one.place && { ...one.place, file: locate(one.place.file) },
        ),
      );
    if (lines.length <= MAX_ANNOTATIONS) return lines;
    const shown = lines.slice(0, MAX_ANNOTATIONS - 1);
    return [
      ...shown,
      command(level, "Firedrill", `${lines.length - shown.length} more are in the reports`),
    ];
  });
}

function annotationTitle(record: RunRecord, one: TestCase): string {
  return `${record.run.playbook.name}: ${one.name}`;
}

/**
 * Escapes for the Actions runner, where a comma or colon ends a property and a newline ends the
 * message.
 */
export function command(
  level: "error" | "warning",
  title: string,
  message: string,
  place?: TestCase["place"],
): string {
  const property = (text: string): string =>
    escapeData(text).replaceAll(":", "%3A").replaceAll(",", "%2C");
  const where =
    place === undefined ? "" : `file=${property(oneLine(place.file))},line=${place.line},`;
  return `::${level} ${where}title=${property(oneLine(title, 200))}::${escapeData(oneLine(message, 500))}`;
}

function escapeData(text: string): string {
  return text.replaceAll("%", "%25").replaceAll("\r", "%0D").replaceAll("\n", "%0A");
}
