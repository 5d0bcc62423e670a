// A check as a document: the worst finding, each rule's findings with their fix, then what was not
// checked.

import { documentHtml, environmentTag } from "../../../report/document/html.ts";
import {
  type Block,
  type Blocks,
  badge,
  code,
  type Inline,
  link,
  list,
  paragraph,
  phrase,
  type ReportDocument,
  type Section,
  section,
  type Tone,
  unfold,
  wideFacts,
  withNote,
} from "../../../report/document/model.ts";
import { documentText, type TextOptions } from "../../../report/document/text.ts";
import { formatInstant } from "../../../report/format.ts";
import { layOutOpening, type Opening, OUTCOME_TONE } from "../../../report/opening/opening.ts";
import { ENVIRONMENT_TEXT, SEVERITY_TEXT } from "../../../report/terms.ts";
import { joinDetails, joinWith } from "../../../text/layout.ts";
import { listNames } from "../../../text/lists.ts";
import { counted, type Language, say, type Text } from "../../../text/say.ts";
import { PREDICTION_STYLE, predictionSections } from "../../predictions/report/sections.ts";
import { describeMethod } from "../../predictions/report/text.ts";
import {
  NOT_CHECKED,
  type ReadinessFinding,
  type ReadinessReport,
  type Severity,
} from "../core/records.ts";
import {
  checkedTarget,
  describeScope,
  type FindingGroup,
  groupFindings,
  groupFixes,
  listUnreadRules,
  ruleTitle,
  summarizeCheck,
} from "./groups.ts";

const SEVERITY_MEANING_TEXT = {
  high: say`the next routine failure will cause an outage or data loss`,
  medium: say`recovery would be slower or harder`,
  low: say`worth knowing`,
};
const SIGN: Readonly<Record<Severity, string>> = { high: "✗", medium: "!", low: "·" };
const TONE: Readonly<Record<Severity, Tone>> = {
  high: "missed",
  medium: "inconclusive",
  low: "none",
};

/** Without --all, a terminal shows this many fixes for each rule, and findings for each fix. */
const MAX_SHOWN = 5;
/** A page collapses longer lists. */
const MAX_OPEN = 12;

export function renderCheckHtml(report: ReadinessReport, language: Language): string {
  return documentHtml(checkDocument(report, language, true), language);
}

/** Ends with the verdict and the next step, because a terminal shows the end of a long output. */
export function renderCheckText(
  report: ReadinessReport,
  language: Language,
  { all, ...terminal }: Omit<TextOptions, "language"> & { readonly all: boolean },
): string {
  const { opening, sections } = checkDocument(report, language, all);
  const options = { ...terminal, language };
  const rank = (block: Block | false): number =>
    block === false ? -1 : ["banner", "action"].indexOf(block.type);
  return [
    documentText({ opening: [], sections }, options),
    documentText({ opening: opening.toSorted((a, b) => rank(a) - rank(b)), sections: [] }, options),
  ]
    .filter((text) => text !== "")
    .join("\n");
}

function checkDocument(
  report: ReadinessReport,
  language: Language,
  showsAll: boolean,
): ReportDocument {
  const {
    prediction,
    target: { type, kubernetes, environment },
  } = report;
  const version = kubernetes !== null && `Kubernetes ${kubernetes}`;
  const named = environment === "disposable" ? say`disposable` : ENVIRONMENT_TEXT[environment];
  return {
    title: say`Readiness of ${checkedTarget(report)}`,
    // A file doesn't say which environment it came from.
    labels: [
      say`Readiness check`,
      type === "file"
        ? environmentTag(say`saved cluster`, false)
        : environmentTag(named, environment === "production"),
    ],
    opening: layOutOpening(
      { ...openCheck(report), about: joinDetails([checkedTarget(report), version]) },
      language,
    ),
    byline: joinDetails([formatInstant(report.checkedAt), version]),
    sections: [
      ...(prediction === undefined ? [] : predictionSections(prediction, showsAll)),
      ...groupFindings(report).map((group) => groupSection(group, showsAll)),
      ...listOtherSections(report, showsAll),
    ],
    style: prediction === undefined ? "" : PREDICTION_STYLE,
  };
}

function severityBadge(severity: Severity): Inline {
  return badge(TONE[severity], SEVERITY_TEXT[severity], SIGN[severity]);
}

/** Leads with the worst finding, because the next likely failure matters more than a count. */
function openCheck(report: ReadinessReport): Opening {
  const { prediction, target } = report;
  const { status, sign, headline } = summarizeCheck(report);
  const groups = groupFindings(report);
  const worst = groups[0]?.findings[0];
  const mayPredict =
    prediction === undefined && target.kubernetes !== null && target.against === undefined;
  const calm =
    status === "passed"
      ? say`Nothing to fix. Run a drill to test the recovery itself.`
      : say`Run a drill to test the workloads that have no answer.`;
  const advice = adviseOnUnread(report);
  const fix = worst?.fix ?? groups[0]?.rule.fix;
  return {
    tone: OUTCOME_TONE[status],
    sign,
    word: headline,
    line: headline,
    sentence: worst?.what ?? describeScope(report),
    columns: [say`Rule`, say`Count`, say`Severity`],
    rows: groups.map(({ rule, findings, severity }) => [
      rule.title,
      String(findings.length),
      severityBadge(severity),
    ]),
    notes: [
      ...(prediction === undefined ? [] : [describeMethod(prediction)]),
      ...(worst === undefined ? [] : [describeScope(report)]),
      ...(status === "failed" && advice !== null ? [advice] : []),
      ...(mayPredict
        ? [say`To see what losing each node or zone would do, add --lose node or --lose zone.`]
        : []),
    ],
    next: { text: (status === "failed" ? null : advice) ?? fix ?? calm, commands: [] },
  };
}

/** Null if everything was read, or the baseline accepts the rest. */
function adviseOnUnread(report: ReadinessReport): Text | null {
  const [rule] = listUnreadRules(report);
  if (rule === undefined) return null;
  const role = `firedrill rbac ${report.prediction === undefined ? "--check" : "--predict"}`;
  const grant =
    report.target.against === undefined
      ? say`If access was denied, apply the role that "${role}" prints.`
      : say`If access was denied, grant the permissions in docs/reference/sites.md.`;
  const accept = say`To do without a rule, accept it in the --baseline file, as in "finding: ${NOT_CHECKED + rule}".`;
  return joinWith([say`Fix the errors under "Not checked".`, grant, accept], " ");
}

function groupSection(group: FindingGroup, showsAll: boolean): Section {
  const { rule, severity } = group;
  const limit = showsAll ? group.findings.length : MAX_SHOWN;
  const fixes = groupFixes(group);
  const more = (count: number): Block | false =>
    count > 0 && paragraph(say`and ${count} more: --all lists them`);
  return section(group.id, rule.title, [
    paragraph(
      withNote(phrase(severityBadge(severity), code(rule.id)), SEVERITY_MEANING_TEXT[severity]),
    ),
    ...fixes.slice(0, limit).flatMap(([fix, alike]) => {
      const items = alike.slice(0, limit).map((finding) => describeFinding(finding, showsAll));
      return [
        items.length > MAX_OPEN
          ? unfold(say`${counted(items.length, "finding")}`, list(items))
          : list(items),
        more(alike.length - limit),
        wideFacts([[say`What to do`, fix]]),
      ];
    }),
    more(fixes.slice(limit).flatMap(([, alike]) => alike).length),
    wideFacts([
      [say`Why it matters`, rule.why],
      ...(showsAll
        ? [[say`Limits from`, link(rule.source, new URL(rule.source).host)] as const]
        : []),
    ]),
  ]);
}

function describeFinding(
  { what, evidence, id, expired }: ReadinessFinding,
  showsAll: boolean,
): Inline {
  const notes = [
    ...(expired === undefined
      ? []
      : [
          say`${expired.by} accepted this finding until ${expired.until}, but that date has passed`,
        ]),
    ...(showsAll ? [...evidence, id] : []),
  ];
  return withNote(what, joinWith(notes, "; "));
}

/** The collapsed sections, which hold no open findings. */
function listOtherSections(report: ReadinessReport, showsAll: boolean): readonly Section[] {
  const { notChecked, accepted, unmatched, passed, prediction } = report;
  const waived = notChecked.flatMap(({ rule, why, acceptance }) =>
    acceptance === undefined ? [] : [{ what: why, id: NOT_CHECKED + rule, acceptance }],
  );
  const part = (
    id: string,
    title: Text,
    items: readonly Inline[],
    ...end: Blocks
  ): readonly Section[] =>
    items.length === 0
      ? []
      : [{ id, title, summary: String(items.length), body: [list(items), ...end] }];
  return [
    ...part(
      "not-checked",
      say`Not checked`,
      [
        ...Map.groupBy(
          notChecked.filter(({ acceptance }) => acceptance === undefined),
          ({ why }) => why,
        ),
      ].map(([why, of]) => say`${listNames(of.map(({ rule }) => rule))}: ${why}`),
    ),
    ...part(
      "accepted",
      say`Accepted by the baseline`,
      [...accepted, ...waived].map(({ what, id, acceptance: { by, until, why } }) =>
        withNote(phrase(what, code(id)), say`accepted until ${until} by ${by}: ${why}`),
      ),
    ),
    ...part(
      "unmatched",
      say`Baseline entries with no matching finding`,
      unmatched.map(({ finding }) => code(finding)),
      paragraph(
        say`These baseline entries no longer match any finding. Remove them, or correct their names.`,
      ),
    ),
    ...part("assumptions", say`Assumptions`, prediction?.assumptions ?? []),
    ...part(
      "passed",
      say`Checked, nothing found`,
      showsAll ? passed.map((id) => ruleTitle(report, id)) : [],
    ),
  ];
}
