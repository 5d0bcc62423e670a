// Renders a check as HTML: the verdict, findings with reason and fix, then what was not checked.

import type { ReadinessFinding, ReadinessReport, Severity } from "../../core/records/readiness.ts";
import { concat, joinWith } from "../../text/layout.ts";
import { counted, type Language, say, type Text } from "../../text/say.ts";
import { formatInstant } from "../format.ts";
import { type Markup, markup } from "../html/markup.ts";
import { htmlPage } from "../html/page.ts";
import {
  type Cell,
  code,
  facts,
  foldedPart,
  list,
  paragraph,
  section,
  table,
  unfold,
  withNote,
} from "../html/parts.ts";
import { assumptionsSection, PREDICTION_STYLE, predictionSections } from "../prediction/html.ts";
import { ENVIRONMENT_TEXT, SEVERITY_TEXT } from "../terms.ts";
import {
  checkedTarget,
  describeScope,
  type FindingGroup,
  groupFindings,
  groupFixes,
  ruleTitle,
  summarizeCheck,
} from "./groups.ts";

const SEVERITY_MEANING_TEXT = {
  high: say`the next routine failure will cause an outage or data loss`,
  medium: say`recovery would be slower or harder`,
  low: say`worth knowing`,
};

const SIGN: Readonly<Record<Severity, string>> = { high: "✗", medium: "!", low: "·" };
/** CSS classes, which add colour to the icon and label. */
const CLASS: Readonly<Record<Severity, string>> = {
  high: "missed",
  medium: "inconclusive",
  low: "refused",
};
/** Longer tables are collapsed. */
const MAX_OPEN_ROWS = 12;

export function renderCheckHtml(report: ReadinessReport, language: Language): string {
  const target = checkedTarget(report);
  const { type, kubernetes, environment } = report.target;
  const environmentName =
    environment === "disposable" ? say`disposable` : ENVIRONMENT_TEXT[environment];
  // A file doesn't say which environment it came from.
  const tag =
    type === "file"
      ? markup` <span class="tag">${say`saved cluster`}</span>`
      : markup` <span class="tag${environment === "production" && " live"}">${environmentName}</span>`;
  const version = kubernetes !== null && ` · Kubernetes ${kubernetes}`;
  const scope = report.findings.length > 0 && concat` · ${describeScope(report)}`;
  const { prediction } = report;
  const body = markup`<header id="top">
<p class="top"><span>${say`Readiness of ${target}`}</span>${tag}</p>
${verdict(report)}<p class="when">${formatInstant(report.checkedAt)}${version}${scope}</p>
</header>
<main id="main">
${prediction !== undefined && predictionSections(prediction)}${groupFindings(report).map(groupSection)}${prediction !== undefined && assumptionsSection(prediction)}${collapsedSections(report)}</main>
`;
  return htmlPage(
    say`Readiness of ${target}`,
    body,
    language,
    prediction === undefined ? "" : PREDICTION_STYLE,
  );
}

/** Leads with the worst finding, because the next likely failure matters more than a rule count. */
function verdict(report: ReadinessReport): Markup {
  const { findings } = report;
  const { status, sign, headline } = summarizeCheck(report);
  const meaning = findings[0]?.what ?? describeScope(report);
  return markup`<div class="verdict ${status}"><span class="sign" aria-hidden="true">${sign}</span><div><span class="sentence">${headline}</span><span class="meaning">${meaning}</span></div></div>
`;
}

function groupSection(group: FindingGroup): Markup {
  const { rule, severity } = group;
  const { title, why, source } = rule;
  const badge = markup`<span class="badge ${CLASS[severity]}"><span aria-hidden="true">${SIGN[severity]}</span> ${SEVERITY_TEXT[severity]}</span>`;
  return section(group.id, title, [
    markup`<p>${badge} <span class="soft">${SEVERITY_MEANING_TEXT[severity]}</span></p>\n`,
    ...groupFixes(group).flatMap(([fix, findings], index) => [
      findingsTable(title, findings),
      index === 0
        ? facts([
            [say`Why it matters`, why],
            [say`What to do`, fix],
            [say`Limits from`, markup`<a href="${source}">${new URL(source).host}</a>`],
          ])
        : markup`<p>${say`${say`What to do`}: ${fix}`}</p>\n`,
    ]),
  ]);
}

function findingsTable(caption: string, findings: readonly ReadinessFinding[]): Markup {
  const rows = table({
    caption,
    captionHidden: true,
    columns: [{ title: say`Finding{@rule}` }, { title: say`Id` }],
    rows: findings.map(findingRow),
  });
  return findings.length > MAX_OPEN_ROWS
    ? unfold(say`${counted(findings.length, "finding")}`, rows)
    : rows;
}

function findingRow({ what, evidence, id, expired }: ReadinessFinding): readonly Cell[] {
  const notes = [
    ...evidence,
    ...(expired === undefined
      ? []
      : [
          say`${expired.by} accepted this finding until ${expired.until}, but that date has passed`,
        ]),
  ];
  return [notes.length === 0 ? what : withNote(what, joinWith(notes, "; ")), code(id)];
}

/** The collapsed sections, which contain no active findings. */
function collapsedSections(report: ReadinessReport): readonly (Markup | false)[] {
  const { notChecked, accepted, unmatched, passed } = report;
  const part = (
    id: string,
    title: Text,
    count: number,
    body: readonly (Markup | false)[],
  ): Markup | false => count > 0 && foldedPart({ id, title, finding: String(count), body });
  const reasons = table({
    caption: say`Not checked`,
    captionHidden: true,
    columns: [{ title: say`Rule` }, { title: say`Reason` }],
    rows: notChecked.map(({ rule, why }) => [ruleTitle(report, rule), why]),
  });
  const agreed = accepted.map(({ what, id, acceptance: { by, until, why } }) =>
    withNote(markup`${what} ${code(id)}`, say`accepted until ${until} by ${by}: ${why}`),
  );
  return [
    part("not-checked", say`Not checked`, notChecked.length, [reasons]),
    part("accepted", say`Accepted by the baseline`, accepted.length, [list(agreed)]),
    part("unmatched", say`Baseline entries with no matching finding`, unmatched.length, [
      paragraph(
        say`These baseline entries no longer match any finding. Remove them, or correct their names.`,
      ),
      list(unmatched.map(({ finding }) => code(finding))),
    ]),
    part("passed", say`Checked, nothing found`, passed.length, [
      list(passed.map((id) => ruleTitle(report, id))),
    ]),
  ];
}
