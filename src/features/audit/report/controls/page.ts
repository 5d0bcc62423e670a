// The control mapping of a pack, as Markdown and as a page.

import { OUTCOME_SIGN } from "../../../../report/format.ts";
import { escapeMarkdown } from "../../../../report/html/escape.ts";
import { type Markup, markup } from "../../../../report/html/markup.ts";
import { htmlPage } from "../../../../report/html/page.ts";
import { list, paragraph, section, table } from "../../../../report/html/parts.ts";
import { plural } from "../../../../text/count.ts";
import { ENGLISH, messageText } from "../../../../text/say.ts";
import { outcomesText, relativeLink } from "../history/playbook.ts";
import type { AuditedAttempt, Topics } from "./attempts.ts";
import { CONTROLS, type Control } from "./controls.ts";
import { TRAIT_TEXT } from "./traits.ts";

const INTRODUCTION: readonly string[] = [
  "This table says where a reader can find evidence relevant to a control. Whether that evidence is enough is for the reader to judge: Firedrill makes no statement about any control or framework.",
  "Ids are those of the frameworks. The summaries are paraphrases, and no substitute for the original text.",
  "Every attempt is listed wherever its pass would be, also if it failed, was refused or cut short, or its folder is gone.",
];

/** Renders docs/reference/controls.md: the table that packs are made with. */
export function controlsDoc(): string {
  const rows = CONTROLS.map(({ framework, id, tag, gist, relevant, notShown }) => {
    const evidence = relevant
      .map((trait) => `${TRAIT_TEXT[trait].what} (${TRAIT_TEXT[trait].where})`)
      .join("; ");
    return `| ${framework} ${id} | \`${tag}\` | ${gist} | ${evidence} | ${notShown} |\n`;
  });
  return [
    "# Controls\n\n",
    "Which controls a run holds evidence relevant to, by what the run contains. `firedrill report pack` writes this for the runs it packs, each with its\n",
    "evidence. Firedrill makes no statement about any control or framework: whether evidence is enough is for its reader to judge. Ids are those of the\n",
    "frameworks. The summaries are paraphrases, and no substitute for the original text.\n\n",
    "Of DORA, articles 26 and 27 (threat-led penetration testing by qualified testers) are out of scope. Of PCI DSS 12.10.2, a drill\n",
    "exercises two of the seven elements that 12.10.1 lists.\n\n",
    "| Control | In a playbook | What it is about | What a run can hold | What no run shows |\n| --- | --- | --- | --- | --- |\n",
    ...rows,
  ].join("");
}

/** Run ids and backup paths need half of the table. */
const STYLE = "@media(min-width:50rem){#controls td:nth-child(3){width:50%}}";

interface Row {
  readonly control: Control;
  readonly runs: readonly {
    readonly label: string;
    readonly dir: string | undefined;
    readonly notes: readonly string[];
  }[];
}

function controlRows(attempts: readonly AuditedAttempt[]): readonly Row[] {
  return CONTROLS.flatMap((control) => {
    const runs = attempts
      .filter(({ tried }) => relevantTraits(control, tried).length > 0)
      .map((attempt) => describeAttempt(attempt, control));
    return runs.length === 0 ? [] : [{ control, runs }];
  });
}

function relevantTraits({ relevant }: Control, { traits }: Topics): Control["relevant"] {
  return relevant.filter((trait) => traits.includes(trait));
}

function describeAttempt(attempt: AuditedAttempt, control: Control): Row["runs"][number] {
  const { run, subject, outcome, text, entry, shown } = attempt;
  const ending = outcome === null ? "– unfinished" : `${OUTCOME_SIGN[outcome]} ${outcome}`;
  const parts = [ending, entry === null ? "only in the ledger" : "", run, subject];
  const evidence = relevantTraits(control, shown).map(
    (trait) => `${TRAIT_TEXT[trait].what}: ${TRAIT_TEXT[trait].where}`,
  );
  return {
    label: parts.filter((part) => part !== "").join(", "),
    dir: entry?.dir,
    notes: outcome === "passed" && entry !== null ? evidence : [...evidence, text],
  };
}

/** Controls that a playbook names, but under which none of its attempts is listed. */
function unsupportedControls(attempts: readonly AuditedAttempt[]): readonly string[] {
  return [...Map.groupBy(attempts, ({ playbook }) => playbook)].flatMap(([playbook, own]) => {
    const listed = new Set(controlRows(own).map(({ control }) => control.tag));
    const named = new Set(own.flatMap(({ entry }) => entry?.record.playbook.controls ?? []));
    return [...named]
      .filter((tag) => !listed.has(tag))
      .map((tag) => `${tag}, named by ${playbook}`);
  });
}

function introduction(attempts: readonly AuditedAttempt[]): readonly string[] {
  const total = `${plural(attempts.length, "attempt")}: ${messageText(outcomesText(attempts))}.`;
  return attempts.length === 0 ? INTRODUCTION : [total, ...INTRODUCTION];
}

/** The mapping as Markdown. `period`: e.g. "2026Q4". */
export function controlsMarkdown(attempts: readonly AuditedAttempt[], period: string): string {
  const rows = controlRows(attempts).map(({ control, runs }) => {
    const evidence = runs.map(
      ({ label, notes }) => `${escapeMarkdown(label)}: ${notes.map(escapeMarkdown).join("; ")}`,
    );
    return `| ${control.framework} ${control.id} | ${escapeMarkdown(control.gist)} | ${evidence.join("<br>")} | ${escapeMarkdown(control.notShown)} |\n`;
  });
  const none = unsupportedControls(attempts).map((line) => `- ${escapeMarkdown(line)}\n`);
  return [
    `# Evidence relevant to controls, ${escapeMarkdown(period)}\n\n${introduction(attempts).join("\n\n")}\n\n`,
    rows.length === 0
      ? "No run in this period has evidence for any listed control.\n"
      : `| Control | What it is about | Evidence relevant to it | What no run shows |\n| --- | --- | --- | --- |\n${rows.join("")}`,
    none.length === 0 ? "" : `\n## Named by a playbook, and nothing found\n\n${none.join("")}`,
  ].join("");
}

/** The mapping as a self-contained page with no scripts or requests. */
export function controlsHtml(attempts: readonly AuditedAttempt[], period: string): string {
  const rows = controlRows(attempts).map(({ control, runs }) => [
    `${control.framework} ${control.id}`,
    control.gist,
    markup`<div>${runs.map(({ label, dir, notes }) => {
      // The link stays outside <summary>, which must not contain another interactive element.
      const link =
        dir !== undefined && markup`<p><a href="${relativeLink(dir)}">Report of ${dir}</a></p>`;
      return markup`<details><summary>${label}</summary>${link}${list(notes)}</details>`;
    })}</div>`,
    control.notShown,
  ]);
  const none = unsupportedControls(attempts);
  const body: readonly Markup[] = [
    ...introduction(attempts).map(paragraph),
    rows.length === 0
      ? paragraph("No run in this period has evidence for any listed control.")
      : table({
          caption: "Controls and runs",
          captionHidden: true,
          columns: [
            { title: "Control" },
            { title: "What it is about" },
            { title: "Evidence relevant to it" },
            { title: "What no run shows" },
          ],
          rows,
        }),
  ];
  const unfound =
    none.length > 0 &&
    section("unfound", "Named by a playbook, and nothing found", [markup`${list(none)}`]);
  return htmlPage(
    `Evidence relevant to controls, ${period}`,
    markup`<header><h1>Evidence relevant to controls, ${period}</h1></header>
<main>
${section("controls", "Controls", body)}${unfound}</main>
`,
    ENGLISH,
    STYLE,
  );
}
