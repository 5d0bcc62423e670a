// A run as a pull request comment or CI job summary, with the verdict first and details collapsed.

import { describeKept, wasNotNeeded } from "../../core/operations/results.ts";
import type { Act } from "../../core/records/event.ts";
import type { ObjectiveResult, RunRecord, StepResult } from "../../core/records/record.ts";
import { probeReasons } from "../../measure/failure-reasons.ts";
import { measuredText } from "../../measure/fold/words.ts";
import { formatCount } from "../../text/count.ts";
import { concat, joinWith, printLines, type Reworded, reword } from "../../text/layout.ts";
import { listNames } from "../../text/lists.ts";
import { ENGLISH, type Language, messageText, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import {
  ANSWER_TEXT,
  ANSWER_VERDICT,
  backupVerdicts,
  evidenceSentences,
  QUESTION_TEXT,
} from "../backup/answers.ts";
import { allBackupFacts } from "../backup/facts.ts";
import {
  LEVEL_COLUMNS,
  type RebuildRow,
  rebuildViews,
  WORKLOAD_COLUMNS,
} from "../backup/rebuild.ts";
import {
  bareVerdict,
  effectWord,
  environmentWord,
  formatInstant,
  formatMoment,
  formatRecovery,
  formatShare,
  furtherReasons,
  NO_VALUE,
  OUTCOME_SIGN,
  probeLabel,
  VERDICT_SIGN,
} from "../format.ts";
import { escapeMarkdown, markdownCode } from "../html/escape.ts";
import { MARKED_TITLE, markedLines } from "../prediction/marked.ts";
import {
  ACT_TEXT,
  OUTCOME_MEANING_TEXT,
  OUTCOME_TEXT,
  recoveryName,
  VERDICT_TEXT,
  WHEN_TEXT,
} from "../terms.ts";
import { DEPLOYED_COLUMNS, listCauses, listDeployed } from "./application.ts";
import { dataFindings } from "./data-finding.ts";
import { nextStep } from "./next-step.ts";
import { runMoments } from "./phases.ts";
import {
  factsLine,
  joinDetails,
  proposalLines,
  remarkLines,
  STAGE_COLUMNS,
  sourceFacts,
  stageRows,
  timeFacts,
} from "./runbook.ts";
import { siteBlocks } from "./sites.ts";
import { changesMarkdown, workloadTableMarkdown } from "./workload-table.ts";

/**
 * GitHub allows 65 536 characters in a comment and counts some twice. This many bytes always fit.
 */
const MAX_BYTES = 60_000;

/** A runbook's sentences must not push a loss of data out of the headline. */
const MAX_RUNBOOK_HEADLINE = 800;

/** Bytes reserved for the note about omitted parts. */
const OMISSION_NOTE_BYTES = 300;

/**
 * The run as Markdown in at most `largestBytes` (at least 20 000). Parts that don't fit are omitted
 * entirely, least important first, and named.
 */
export function renderMarkdown(
  record: RunRecord,
  largestBytes: number = MAX_BYTES,
  language: Language = ENGLISH,
): string {
  const parts: readonly (readonly [name: Text, text: Text])[] = [
    [say`Would this backup have saved you?`, answers(record)],
    [say`Objectives`, objectives(record)],
    [say`Workloads`, workloadTableMarkdown([record], language)],
    [say`Changes to make`, changesMarkdown(listCauses([record]), language)],
    ...siteBlocks(record.sites).map(({ title, facts }) =>
      listPart(
        title,
        facts.map(([name, value]) => say`${name}: ${value}`),
        language,
      ),
    ),
    listPart(MARKED_TITLE, markedLines(record), language),
    [say`Runbook`, runbooks(record)],
    listPart(say`What to do next`, proposalLines(record), language),
    listPart(say`Notes and decisions`, remarkLines(record), language),
    [say`Data`, data(record)],
    [say`Deviations`, deviations(record)],
    [say`Backup`, backups(record)],
    [say`Recoveries`, recoveries(record)],
    [say`Timeline`, timelineSection(record)],
    [say`Commands`, acts(record)],
    [say`Probes`, probes(record)],
    [say`Checks`, checks(record)],
    [say`Deployed`, deployed(record)],
  ];
  const last = messageText(footer(record), language);
  let text = `${head(record, language).trimEnd()}\n\n`;
  const left: Text[] = [];
  for (const [name, content] of parts) {
    const part = messageText(content, language);
    if (part === "") continue;
    if (
      Buffer.byteLength(text) + Buffer.byteLength(part) + Buffer.byteLength(last) >
      largestBytes - OMISSION_NOTE_BYTES
    )
      left.push(name);
    else text += `${part.trimEnd()}\n\n`;
  }
  if (left.length > 0)
    text += printLines(
      [say`These sections were left out to save space (see report.html): ${listNames(left)}.`, ""],
      language,
    );
  return text + last;
}

function head(record: RunRecord, language: Language): string {
  const { run } = record;
  const headline = escapeMarkdown(
    cut(
      bareVerdict(record, language),
      record.runbooks === undefined ? undefined : MAX_RUNBOOK_HEADLINE,
    ),
  );
  const lines = [
    concat`### ${say`${OUTCOME_SIGN[record.outcome]} ${escapeMarkdown(run.playbook.title.slice(0, 200))}: ${OUTCOME_TEXT[record.outcome]}`}`,
    "",
    concat`**${headline}**${outcomeMeaning(record)}`,
    "",
  ];
  if (record.leftBroken)
    lines.push(
      concat`> ${say`**Still broken.** Repair it now: ${markdownCode(`firedrill recover ${run.run}`)}`}`,
      "",
    );
  if (!record.complete)
    lines.push(
      concat`> ${say`**Incomplete record:** ${text(record.journal.problem ?? say`the runner died, or is still running`)}.`}`,
      "",
    );
  if (record.aborted !== null)
    lines.push(
      concat`> ${say`**Stopped early** by ${record.aborted.by}: ${text(record.aborted.reason)}`}`,
      "",
    );
  const reasons = bullets(furtherReasons(record, language), 10, 8000);
  if (reasons.length > 0) lines.push(...reasons, "");
  const next = nextStep(record, markdownCode);
  if (next !== null) lines.push(next, "");
  return printLines(lines, language);
}

function objectives(record: RunRecord): Text {
  if (record.objectives.length === 0) return "";
  const row = (objective: ObjectiveResult): readonly Text[] => [
    text(objective.promise),
    text(objective.measured),
    objective.verdict === "met"
      ? concat`${VERDICT_SIGN.met} ${say`met`}`
      : concat`**${VERDICT_SIGN[objective.verdict]} ${VERDICT_TEXT[objective.verdict]}**`,
    text(objective.because),
    objective.spec.source === null ? NO_VALUE : text(objective.spec.source),
  ];
  return markdownTable(
    [say`Objective`, say`Measured`, say`Verdict`, say`Why`, say`Source{@limit}`],
    record.objectives.map(row),
  );
}

function deployed({ facts }: RunRecord): Text {
  if (facts?.deployed === undefined) return "";
  const rows = listDeployed(facts.deployed).map(([name, about, digest]) => [
    text(name),
    text(about),
    markdownCode(digest),
  ]);
  return collapsible(say`Deployed`, markdownTable(DEPLOYED_COLUMNS, rows));
}

function runbooks(record: RunRecord): Text {
  const parts = (record.runbooks ?? []).flatMap((runbook) => [
    concat`**${text(say`Runbook ${runbook.file}`)}**\n`,
    concat`${text(factsLine(timeFacts(runbook)))}\n`,
    concat`${markdownTable(
      STAGE_COLUMNS,
      stageRows(runbook).map(({ label, began, took, result, detail }) =>
        [label, began, took, joinDetails([result, detail])].map(text),
      ),
    )}<sub>${text(factsLine(sourceFacts(runbook)))}</sub>\n`,
  ]);
  return joinWith(parts, "\n");
}

function listPart(
  title: Text,
  lines: readonly Text[],
  language: Language,
): readonly [name: Text, text: Text] {
  const printed = lines.map((line) => messageText(line, language));
  return [
    title,
    lines.length === 0
      ? ""
      : joinWith([concat`**${title}**`, "", ...bullets(printed, 20, 8000)], "\n"),
  ];
}

function data(record: RunRecord): Text {
  return dataFindings(record).reduce(
    (all: Text, finding) => concat`${all}${say`Data: ${text(finding)}`}\n`,
    "",
  );
}

/** Deviations from the plan, such as an undo timer that fired. */
function deviations(record: RunRecord): Text {
  const found = record.notes.filter(({ kind }) => kind === "deviation").map((note) => note.text);
  return found.length === 0
    ? ""
    : joinWith(
        [concat`**${say`Deviations from the plan`}**`, "", ...bullets(found, 10, 8000)],
        "\n",
      );
}

function recoveries(record: RunRecord): Text {
  const rows = record.steps.flatMap((step) =>
    step.recoveries.map((recovery) => [
      text(step.name),
      recoveryName(recovery),
      formatRecovery(recovery),
      recovery.sinceRepairMs === null ? NO_VALUE : formatDuration(recovery.sinceRepairMs),
    ]),
  );
  return collapsible(
    say`Recoveries`,
    rows.length === 0
      ? ""
      : markdownTable(
          [say`Fault`, say`Recovery`, say`After the fault`, say`After the repair began`],
          rows,
        ),
  );
}

function answers(record: RunRecord): Text {
  const tables = backupVerdicts(record).map((verdict) =>
    markdownTable(
      [say`Question`, say`Answer`, say`Evidence`],
      verdict.answers.map((each) => [
        QUESTION_TEXT[each.question],
        concat`${VERDICT_SIGN[ANSWER_VERDICT[each.answer]]} ${ANSWER_TEXT[each.answer]}`,
        joinWith(evidenceSentences(each).map(text), " "),
      ]),
    ),
  );
  const rebuilds = rebuildViews(record, MAX_WORKLOADS).flatMap(({ levels, stopped }) => [
    ...rebuildTable(LEVEL_COLUMNS, levels),
    ...rebuildTable(WORKLOAD_COLUMNS, stopped),
  ]);
  return tables.length === 0 ? "" : joinWith([...rebuilds, ...tables], "");
}

const MAX_WORKLOADS = 100;

function rebuildTable(columns: readonly Text[], rows: readonly RebuildRow[]): readonly Text[] {
  const cells = rows.map(({ name, verdict, result, evidence }) => [
    text(name),
    concat`${VERDICT_SIGN[verdict]} ${result}`,
    text(evidence),
  ]);
  return rows.length === 0 ? [] : [markdownTable(columns, cells), "\n"];
}

function backups(record: RunRecord): Text {
  const facts = [
    ...allBackupFacts(record),
    ...rebuildViews(record, MAX_WORKLOADS).flatMap((view) => view.facts),
  ];
  return joinWith(
    facts.map(([name, value]) => concat`- ${escapeMarkdown(name)}: ${escapeMarkdown(value)}\n`),
    "",
  );
}

function timelineSection(record: RunRecord): Text {
  const rows = runMoments(record).map((moment) => [formatMoment(moment.atMs), text(moment.text)]);
  return collapsible(
    say`Timeline`,
    rows.length === 0 ? "" : markdownTable([say`At`, say`What`], rows),
  );
}

function describeAct(act: Act): Text {
  const kept = describeKept(act);
  return kept === null ? code(act.exact) : text(kept);
}

function acts(record: RunRecord): Text {
  const rows = record.steps.flatMap((step) =>
    step.acts.map((act) => [
      formatMoment(act.startedAtMs),
      ACT_TEXT[act.phase],
      describeAct(act),
      actResult(act),
    ]),
  );
  const proofs = record.steps.flatMap((step) => proof(step));
  if (rows.length + proofs.length === 0) return "";
  return collapsible(
    say`Commands`,
    concat`${rows.length === 0 ? "" : markdownTable([say`At`, say`What`, say`Command`, say`Result`], rows)}${joinWith(
      proofs.map((line) => concat`- ${line}\n`),
      "",
    )}`,
  );
}

function actResult({ ok, evidence }: StepResult["acts"][number]): Text {
  if (!ok) return concat`**✗ ${say`failed{@call}`}**`;
  return concat`✓ ${wasNotNeeded(evidence) ? say`not needed` : say`done`}`;
}

function proof(step: StepResult): readonly Text[] {
  const name = text(step.name);
  const lines: Text[] = [];
  if (step.effect !== null) {
    const { proved, failed, because } = step.effect;
    const sign = failed === true ? "✗" : "?";
    const state = proved ? concat`✓ ${effectWord(step)}` : concat`**${sign} ${effectWord(step)}**`;
    lines.push(say`${name}: ${state}: ${text(because)}`);
  }
  if (step.undo !== null)
    lines.push(
      step.undo.verified
        ? say`${name}: ${concat`✓ ${say`undone and verified`}`}`
        : say`${name}: ${concat`**✗ ${say`Undo not verified`}**`}: ${text(step.undo.because)}`,
    );
  if (step.problem !== null) lines.push(say`${name}: **✗** ${text(step.problem)}`);
  return lines;
}

function probes(record: RunRecord): Text {
  const rows = record.probes.map((probe) => [
    text(probeLabel(probe)),
    formatCount(probe.ok),
    probe.failed === 0 ? "0" : concat`${formatCount(probe.failed)} (${text(probeReasons(probe))})`,
    formatCount(probe.notSampled),
    probe.longestGap === null ? NO_VALUE : measuredText(probe.longestGap),
    formatShare(probe.availability),
  ]);
  return collapsible(
    say`Probes`,
    rows.length === 0
      ? ""
      : markdownTable(
          [
            say`Probe`,
            say`Succeeded`,
            say`Failed{@calls}`,
            say`Not sampled`,
            say`Longest outage`,
            say`Availability`,
          ],
          rows,
        ),
  );
}

function checks(record: RunRecord): Text {
  const rows = record.assertions.map((one) => [
    text(one.title),
    WHEN_TEXT[one.phase],
    checkResult(one),
    text(one.observed),
  ]);
  return collapsible(
    say`Checks`,
    rows.length === 0
      ? ""
      : markdownTable([say`Check`, say`When`, say`Result`, say`Observed`], rows),
  );
}

function checkResult({ ok, unclear }: RunRecord["assertions"][number]): Text {
  if (unclear === true) return concat`? ${say`inconclusive{@objective}`}`;
  return ok ? concat`✓ ${say`passed`}` : concat`**✗ ${say`failed`}**`;
}

function footer(record: RunRecord): Text {
  const { run } = record;
  const shown = bullets(record.notShown, 12, 10_000);
  const limits = collapsible(
    say`What this report doesn't show`,
    shown.length === 0 ? "" : concat`${joinWith(shown, "\n")}\n`,
  );
  const parts = [
    say`${environmentWord(run.target)} target ${text(run.target.name)}`,
    ...(record.approval === undefined
      ? []
      : [say`approved by ${text(record.approval.approver.name)}`]),
    formatInstant(record.startedAt),
    formatDuration(record.durationMs),
    say`run ${code(run.run)}`,
    say`playbook ${code(run.playbook.sha256.slice(0, 16))}`,
    say`journal ${code(record.journal.head.slice(0, 16))}`,
  ];
  return concat`${limits}\n<sub>${joinWith(parts, " · ")}</sub>\n`;
}

/**
 * A list of at most `max` lines and `largestBytes`, with a count of the rest. Escaping can turn one
 * character into ten.
 */
function bullets(lines: readonly string[], max: number, largestBytes: number): readonly Text[] {
  const shown: string[] = [];
  let bytes = 0;
  for (const line of lines.slice(0, max)) {
    const bullet = `- ${text(line)}`;
    bytes += Buffer.byteLength(bullet);
    if (bytes > largestBytes) break;
    shown.push(bullet);
  }
  const missing = lines.length - shown.length;
  return missing === 0 ? shown : [...shown, concat`- ${say`… and ${missing} more in report.html`}`];
}

export function markdownTable(columns: readonly Text[], rows: readonly (readonly Text[])[]): Text {
  const line = (cells: readonly Text[]): Text => concat`| ${joinWith(cells, " | ")} |\n`;
  return concat`${line(columns)}${line(columns.map(() => "---"))}${joinWith(rows.map(line), "")}\n`;
}

function collapsible(title: Text, body: Text): Text {
  return body === ""
    ? ""
    : concat`<details><summary>${title}</summary>\n\n${reword(body, (words) => words.trimEnd())}\n\n</details>\n`;
}

/** Truncates and escapes; the HTML report has the full text. */
function text<T extends Text>(value: T): Reworded<T> {
  return reword(value, (words) => escapeMarkdown(cut(words)));
}

function code(value: string): string {
  return markdownCode(cut(value));
}

function cut(value: string, max = 300): string {
  return value.length <= max ? value : `${value.slice(0, max)}…`;
}

/** A run can fail by a check, and pass without objectives. */
function outcomeMeaning({ outcome, objectives }: RunRecord): Text {
  if (outcome === "failed" && objectives.every(({ verdict }) => verdict !== "missed")) return "";
  return outcome === "passed" && objectives.length === 0
    ? ""
    : concat` ${OUTCOME_MEANING_TEXT[outcome]}`;
}
