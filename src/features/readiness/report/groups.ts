// Groups findings by rule and severity, so that each reason and fix is shown once.

import { SEVERITY_TEXT } from "../../../report/terms.ts";
import { joinWith } from "../../../text/layout.ts";
import { listNames } from "../../../text/lists.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import { countAnswers } from "../../predictions/core/records.ts";
import {
  type CheckedRule,
  isUnmeasured,
  type ReadinessFinding,
  type ReadinessReport,
  SEVERITIES,
  type Severity,
} from "../core/records.ts";

export interface FindingGroup {
  readonly rule: CheckedRule;
  /** Unique in the report. */
  readonly id: string;
  readonly severity: Severity;
  readonly findings: readonly ReadinessFinding[];
}

/** Returns the groups, worst first. */
export function groupFindings({
  rules,
  findings,
}: Pick<ReadinessReport, "rules" | "findings">): readonly FindingGroup[] {
  const byRule = Map.groupBy(findings, ({ rule }) => rule);
  const groups = rules.flatMap((rule): readonly FindingGroup[] => {
    const own = byRule.get(rule.id) ?? [];
    return [...Map.groupBy(own, ({ severity }) => severity)].map(([severity, alike], index) => ({
      rule,
      id: index === 0 ? rule.id : `${rule.id}-${severity}`,
      severity,
      findings: alike,
    }));
  });
  return groups.toSorted((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity));
}

/** Counts the findings, as in "3 findings: 1 high, 2 low". */
export function findingsHeadline(findings: readonly ReadinessFinding[]): Text {
  return findings.length === 0
    ? say`No findings`
    : say`${say`${counted(findings.length, "finding")}`}: ${countsText(findings)}`;
}

/** Counts the rules that passed and those that could not be fully checked. */
export function describeScope({ passed, rules, notChecked }: ReadinessReport): Text {
  const clean = say`${passed.length} of ${counted(rules.length, "rule")} found no problems.`;
  return notChecked.length === 0
    ? clean
    : joinWith([clean, say`${notChecked.length} could not be checked in full.`], " ");
}

function countsText(findings: readonly ReadinessFinding[]): Text {
  return listNames(
    SEVERITIES.flatMap((severity) => {
      const count = findings.filter((finding) => finding.severity === severity).length;
      return count === 0 ? [] : [say`${count} ${SEVERITY_TEXT[severity]}{@findings}`];
    }),
  );
}

export interface CheckSummary {
  readonly status: "passed" | "failed" | "inconclusive";
  readonly sign: string;
  readonly headline: Text;
}

/**
 * Gives a check its status and headline. Findings of low severity pass, but unread rules, and
 * workloads that a prediction has no answer for, don't.
 */
export function summarizeCheck(report: ReadinessReport): CheckSummary {
  const { findings, prediction } = report;
  const unread = listUnreadRules(report).length;
  const { unknown } = countAnswers(prediction ?? { losses: [] });
  const found = findingsHeadline(findings);
  const answered =
    unknown === 0 ? found : say`${found}; no answer for ${counted(unknown, "workload")}`;
  const headline =
    unread === 0
      ? answered
      : say`${answered}; could not read the data for ${counted(unread, "rule")}`;
  if (findings.some(({ severity }) => severity !== "low"))
    return { status: "failed", sign: "✗", headline };
  return unknown + unread === 0
    ? { status: "passed", sign: "✓", headline }
    : { status: "inconclusive", sign: "?", headline };
}

/** The ids of the rules that keep the check from passing, because a read failed. */
export function listUnreadRules({ notChecked }: ReadinessReport): readonly string[] {
  return [...new Set(notChecked.filter(isUnmeasured).map(({ rule }) => rule))];
}

/** Each fix with the findings that it applies to. A finding's own fix overrides its rule's. */
export function groupFixes({
  rule,
  findings,
}: Pick<FindingGroup, "rule" | "findings">): readonly (readonly [
  string,
  readonly ReadinessFinding[],
])[] {
  return [...Map.groupBy(findings, ({ fix }) => fix ?? rule.fix)];
}

/** Names the checked target, as in "local:lab". */
export function checkedTarget({
  target: { type, name, against },
}: Pick<ReadinessReport, "target">): string {
  return `${type}:${name}${against === undefined ? "" : ` → ${against}`}`;
}

export function ruleTitle({ rules }: Pick<ReadinessReport, "rules">, id: string): string {
  return rules.find((rule) => rule.id === id)?.title ?? id;
}
