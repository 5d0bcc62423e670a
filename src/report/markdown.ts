// A run as a comment on a pull request or a CI job's summary: verdict first, details folded.
import type { ObjectiveResult, RunRecord, StepResult } from "../core/record.ts";
import { measuredText } from "../measure/words.ts";
import { en } from "../text/en.ts";
import type { Messages } from "../text/messages.ts";
import { formatCount } from "../text/count.ts";
import { formatDuration } from "../util/duration.ts";
import { backupFacts, rehearsedIn } from "./backup-facts.ts";
import { dataFinding } from "./data-finding.ts";
import { escapeMarkdown, markdownCode } from "./escape.ts";
import {
  environmentWord,
  formatInstant,
  formatMoment,
  formatRecovery,
  formatShare,
  furtherReasons,
  NO_VALUE,
  OUTCOME_SIGN,
  probeLabel,
  sentenceAlone,
  VERDICT_SIGN,
} from "./format.ts";
import { momentsOf } from "./phases.ts";

/** GitHub takes 65 536 characters in a comment, and counts some twice; below that in bytes fits in any case. */
const LARGEST_BYTES = 60_000;

/** What the sentence about parts that do not fit needs at most, bytes. */
const FOR_THE_REST = 300;

/** The run as Markdown in at most `largestBytes` (at least 20 000): parts that do not fit are left out whole, least important first, and named. */
export function renderMarkdown(record: RunRecord, largestBytes: number = LARGEST_BYTES, messages: Messages = en): string {
  const { sections, noRoom } = messages.brief;
  const parts: readonly (readonly [name: string, text: string])[] = [
    [sections.objectives, objectives(record, messages)],
    [sections.data, data(record, messages)],
    [sections.deviations, deviations(record, messages)],
    [messages.backup.title, backups(record, messages)],
    [sections.recoveries, recoveries(record, messages)],
    [sections.timeline, timelineOf(record, messages)],
    [sections.done, acts(record, messages)],
    [sections.probes, probes(record, messages)],
    [sections.checks, checks(record, messages)],
  ];
  const last = footer(record, messages);
  let text = `${head(record, messages).trimEnd()}\n\n`;
  const left: string[] = [];
  for (const [name, part] of parts) {
    if (part === "") continue;
    if (Buffer.byteLength(text) + Buffer.byteLength(part) + Buffer.byteLength(last) > largestBytes - FOR_THE_REST) left.push(name);
    else text += `${part.trimEnd()}\n\n`;
  }
  if (left.length > 0) text += `${noRoom(left.join(messages.fold.comma))}\n\n`;
  return text + last;
}

function head(record: RunRecord, messages: Messages): string {
  const { brief: say, terms } = messages;
  const { run } = record;
  const lines = [
    `### ${say.title(OUTCOME_SIGN[record.outcome], escapeMarkdown(run.playbook.title.slice(0, 200)), terms.outcome[record.outcome])}`,
    "",
    `**${text(sentenceAlone(record, messages))}** ${terms.outcomeMeaning[record.outcome]}`,
    "",
  ];
  if (record.leftBroken) lines.push(`> ${say.leftBroken(markdownCode(`firedrill recover ${run.run}`))}`, "");
  if (!record.complete) lines.push(`> ${say.incomplete(text(record.journal.problem ?? terms.noSeal))}`, "");
  if (record.aborted !== null) lines.push(`> ${say.stopped(record.aborted.by, text(record.aborted.reason))}`, "");
  const reasons = bullets(furtherReasons(record, messages), 10, 8000, messages);
  if (reasons.length > 0) lines.push(...reasons, "");
  return lines.join("\n");
}

function objectives(record: RunRecord, { page: { objectives: say }, terms }: Messages): string {
  if (record.objectives.length === 0) return "";
  const row = (objective: ObjectiveResult): readonly string[] => [
    text(objective.promise),
    text(objective.measured),
    objective.verdict === "met"
      ? `${VERDICT_SIGN.met} ${terms.verdict.met}`
      : `**${VERDICT_SIGN[objective.verdict]} ${terms.verdict[objective.verdict]}**`,
    text(objective.because),
    objective.spec.source === null ? NO_VALUE : text(objective.spec.source),
  ];
  return table([say.promise, say.measured, say.verdict, say.why, say.setBy], record.objectives.map(row));
}

function data(record: RunRecord, messages: Messages): string {
  return record.data === null ? "" : `${messages.brief.data(text(dataFinding(record.data, messages)))}\n`;
}

/** What went otherwise than planned, such as a dead-man timer that fired because nobody came. */
function deviations(record: RunRecord, messages: Messages): string {
  const found = record.notes.filter(({ kind }) => kind === "deviation").map((note) => note.text);
  return found.length === 0 ? "" : [`**${messages.brief.deviations}**`, "", ...bullets(found, 10, 8000, messages)].join("\n");
}

function recoveries(record: RunRecord, messages: Messages): string {
  const { recovery: title, fromFault, fromRepair } = messages.page.recoveries;
  const rows = record.steps.flatMap((step) =>
    step.recoveries.map((recovery) => [
      text(step.name),
      messages.terms.recovery[recovery.kind],
      formatRecovery(recovery, messages),
      recovery.sinceRepairMs === null ? NO_VALUE : formatDuration(recovery.sinceRepairMs),
    ]),
  );
  return folded(
    messages.brief.sections.recoveries,
    rows.length === 0 ? "" : table([messages.brief.fault, title, fromFault, fromRepair], rows),
  );
}

function backups(record: RunRecord, messages: Messages): string {
  const facts = rehearsedIn(record).flatMap((each) => backupFacts(each, messages));
  return facts.map(([name, value]) => `- ${escapeMarkdown(name)}: ${escapeMarkdown(value)}\n`).join("");
}

function timelineOf(record: RunRecord, messages: Messages): string {
  const { at, what } = messages.page.method;
  const rows = momentsOf(record, messages).map((moment) => [formatMoment(moment.atMs), text(moment.text)]);
  return folded(messages.brief.sections.timeline, rows.length === 0 ? "" : table([at, what], rows));
}

function acts(record: RunRecord, messages: Messages): string {
  const say = messages.page.method;
  const rows = record.steps.flatMap((step) =>
    step.acts.map((act) => [
      formatMoment(act.startedAtMs),
      messages.terminal.progress.act[act.phase],
      code(act.exact),
      act.ok ? `✓ ${say.done}` : `**✗ ${say.failed}**`,
    ]),
  );
  const proofs = record.steps.flatMap((step) => proof(step, messages));
  if (rows.length + proofs.length === 0) return "";
  return folded(
    messages.brief.sections.done,
    `${rows.length === 0 ? "" : table([say.at, say.what, say.command, say.result], rows)}${proofs.map((line) => `- ${line}\n`).join("")}`,
  );
}

function proof(step: StepResult, { brief, fold, page: { method: say } }: Messages): readonly string[] {
  const name = text(step.name);
  const lines: string[] = [];
  if (step.effect !== null) {
    const { proved, failed, because } = step.effect;
    const state = proved ? `✓ ${say.proved}` : failed === true ? `**✗ ${say.notAccomplished}**` : `**? ${say.unproved}**`;
    lines.push(brief.step(name, state, text(because)));
  }
  if (step.undo !== null)
    lines.push(
      step.undo.verified
        ? `${name}${fold.colon}✓ ${brief.takenBack}`
        : brief.step(name, `**✗ ${say.notTakenBack}**`, text(step.undo.because)),
    );
  if (step.problem !== null) lines.push(brief.problem(name, text(step.problem)));
  return lines;
}

function probes(record: RunRecord, messages: Messages): string {
  const say = messages.detail.probes;
  const rows = record.probes.map((probe) => [
    text(probeLabel(probe, messages)),
    formatCount(probe.ok),
    formatCount(probe.failed),
    formatCount(probe.notSampled),
    probe.longestGap === null ? NO_VALUE : measuredText(probe.longestGap, messages),
    formatShare(probe.availability),
  ]);
  return folded(
    messages.brief.sections.probes,
    rows.length === 0 ? "" : table([say.probe, say.ok, say.failed, say.notSampled, say.longestGap, say.availability], rows),
  );
}

function checks(record: RunRecord, messages: Messages): string {
  const say = messages.detail.checks;
  const rows = record.assertions.map((one) => [
    text(one.title),
    messages.terms.when[one.phase],
    one.unclear === true ? `? ${messages.terms.verdict.inconclusive}` : one.ok ? `✓ ${say.holds}` : `**✗ ${say.doesNotHold}**`,
    text(one.observed),
  ]);
  return folded(messages.brief.sections.checks, rows.length === 0 ? "" : table([say.check, say.when, say.result, say.seen], rows));
}

function footer(record: RunRecord, messages: Messages): string {
  const { run } = record;
  const say = messages.brief;
  const shown = bullets(record.notShown, 12, 10_000, messages);
  const limits = folded(messages.detail.notShown.title, shown.length === 0 ? "" : `${shown.join("\n")}\n`);
  const parts = [
    say.footer(environmentWord(run.target, messages), text(run.target.name)),
    ...(record.approval === undefined ? [] : [say.approvedBy(text(record.approval.approver.name))]),
    formatInstant(record.startedAt),
    formatDuration(record.durationMs),
    say.run(code(run.run)),
    say.playbook(code(run.playbook.sha256.slice(0, 16))),
    say.journal(code(record.journal.head.slice(0, 16))),
  ];
  return `${limits}\n<sub>${parts.join(" · ")}</sub>\n`;
}

/** A list of at most `most` lines and `largestBytes`; what is missing is counted. Escaping can make ten characters of one. */
function bullets(lines: readonly string[], most: number, largestBytes: number, { brief }: Messages): readonly string[] {
  const shown: string[] = [];
  let bytes = 0;
  for (const line of lines.slice(0, most)) {
    const bullet = `- ${text(line)}`;
    bytes += Buffer.byteLength(bullet);
    if (bytes > largestBytes) break;
    shown.push(bullet);
  }
  const missing = lines.length - shown.length;
  return missing === 0 ? shown : [...shown, `- ${brief.moreLines(missing)}`];
}

function table(columns: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(" | ")} |\n`;
  return `${line(columns)}${line(columns.map(() => "---"))}${rows.map(line).join("")}\n`;
}

function folded(title: string, body: string): string {
  return body === "" ? "" : `<details><summary>${title}</summary>\n\n${body.trimEnd()}\n\n</details>\n`;
}

/** Long texts are whole in the HTML report. */
function text(value: string): string {
  return escapeMarkdown(cut(value));
}

function code(value: string): string {
  return markdownCode(cut(value));
}

function cut(value: string): string {
  return value.length <= 300 ? value : `${value.slice(0, 300)}…`;
}
