// One run as one page. Pure: the same record gives the same bytes.

import type { RunRecord } from "../../../core/records/record.ts";
import { ENGLISH, type Language, say } from "../../../text/say.ts";
import { isRehearsalOnly } from "../../backup/facts.ts";
import { OUTCOME_SIGN } from "../../format.ts";
import { type Markup, markup } from "../../html/markup.ts";
import { htmlPage } from "../../html/page.ts";
import { foldedPart, type Part } from "../../html/parts.ts";
import { markedPart } from "../../prediction/marked.ts";
import { textures } from "../../svg/defs.ts";
import { OUTCOME_TEXT } from "../../terms.ts";
import { deployedPart, workloadsSection } from "./application.ts";
import { backupPart } from "./backup.ts";
import { backupVerdictSection, rebuildSection } from "./backup-verdict.ts";
import { checksPart } from "./checks.ts";
import { contextPart, residuePart, runPart } from "./context.ts";
import { dataLedgerParts, dataPart } from "./data.ts";
import { evidencePart, notShownPart } from "./evidence.ts";
import { harmsPart } from "./harms.ts";
import { headSection } from "./head.ts";
import { marginSection } from "./margin.ts";
import { methodPart } from "./method.ts";
import { objectivesSection } from "./objectives.ts";
import { pictureSection } from "./picture.ts";
import { probesPart } from "./probes.ts";
import { recoveriesPart } from "./recoveries.ts";
import { restoredPart } from "./restored.ts";
import { RUNBOOK_STYLE, runbookParts } from "./runbook.ts";
import { sitesSection } from "./sites.ts";

export interface HtmlOptions {
  /** Overrides the playbook's title. */
  readonly title?: string;
  /** Must match the language the record was printed in. Defaults to English. */
  readonly language?: Language;
}

/**
 * Renders the report as one file with no scripts or external requests. The verdict comes first and
 * the details are collapsed.
 */
export function renderHtml(record: RunRecord, options: HtmlOptions): string {
  const title = options.title ?? record.run.playbook.title;
  const language = options.language ?? ENGLISH;
  const parts = [
    ...runbookParts(record),
    markedPart(record),
    backupPart(record),
    restoredPart(record),
    methodPart(record),
    harmsPart(record),
    recoveriesPart(record),
    dataPart(record),
    ...dataLedgerParts(record),
    checksPart(record),
    probesPart(record),
    residuePart(record),
    deployedPart(record),
    contextPart(record),
    runPart(record),
    notShownPart(record),
    evidencePart(record),
  ].filter((part) => part !== null);
  const sections = [
    rebuildSection(record),
    backupVerdictSection(record),
    objectivesSection(record, language),
    workloadsSection(record),
    sitesSection(record),
    marginSection(record),
    isRehearsalOnly(record) ? "" : pictureSection(record),
    parts.map(foldedPart),
  ];
  const body = markup`${textures()}${headSection(record, title, language)}${contents(parts)}<main id="main">
${sections}</main>
`;
  const [sign, outcome] = [OUTCOME_SIGN[record.outcome], OUTCOME_TEXT[record.outcome]];
  const windowTitle = record.complete
    ? say`${sign} ${outcome}: ${title}`
    : say`${sign} ${outcome}, incomplete record: ${title}`;
  return htmlPage(windowTitle, body, language, record.runbooks === undefined ? "" : RUNBOOK_STYLE);
}

/** Sidebar navigation for wide screens. On narrow ones the collapsed headings serve as the list. */
function contents(parts: readonly Part[]): Markup {
  const links = parts.map(({ id, title }) => markup`<li><a href="#${id}-all">${title}</a></li>`);
  return markup`<nav class="contents" aria-label="${say`On this page`}"><ul><li><a href="#top">${say`Result`}</a></li>${links}</ul></nav>
`;
}
