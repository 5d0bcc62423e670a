// A check as JUnit XML: a test case for each rule.

import { escapeXml, oneLine } from "../../../report/html/escape.ts";
import { isAtLeast, type ReadinessReport, type Severity } from "../core/records.ts";
import { checkedTarget, groupFixes, listUnreadRules } from "./groups.ts";

/**
 * Renders the XML. `failOn` is the lowest severity that fails a test case. Lesser findings go to
 * the case's output.
 */
export function renderCheckJunit(report: ReadinessReport, failOn: Severity): string {
  const byRule = Map.groupBy(report.findings, ({ rule }) => rule);
  const unread = listUnreadRules(report);
  const cases = report.rules.map((rule) => {
    const { id, title } = rule;
    const findings = byRule.get(id) ?? [];
    const failing = findings.filter(({ severity }) => isAtLeast(severity, failOn));
    const skipReasons = report.notChecked.filter((each) => each.rule === id).map(({ why }) => why);
    const findingLines = groupFixes({ rule, findings })
      .flatMap(([fix, alike]) => [
        ...alike.map((each) => `${each.severity}: ${each.what} [${each.id}]`),
        fix,
      ])
      .join("\n");
    const head = `    <testcase classname="check.${escapeXml(id)}" name="${escapeXml(title)}" time="0"`;
    if (failing.length > 0) {
      const message = oneLine(failing[0]?.what ?? "");
      const body = `<failure type="${failing[0]?.severity ?? ""}" message="${escapeXml(message)}">${escapeXml(findingLines)}</failure>`;
      return { kind: "failure", xml: `${head}>\n      ${body}\n    </testcase>` };
    }
    const reasons = escapeXml(oneLine(skipReasons.join("; ")));
    if (unread.includes(id))
      return {
        kind: "error",
        xml: `${head}>\n      <error message="${reasons}"/>\n    </testcase>`,
      };
    if (findings.length > 0)
      return {
        kind: "passed",
        xml: `${head}>\n      <system-out>${escapeXml(findingLines)}</system-out>\n    </testcase>`,
      };
    if (skipReasons.length > 0)
      return {
        kind: "skipped",
        xml: `${head}>\n      <skipped message="${reasons}"/>\n    </testcase>`,
      };
    return { kind: "passed", xml: `${head}/>` };
  });
  const count = (kind: string): number => cases.filter((one) => one.kind === kind).length;
  const name = escapeXml(`firedrill check ${checkedTarget(report)}`);
  const totals = `tests="${cases.length}" failures="${count("failure")}" errors="${count("error")}"`;
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="${name}" ${totals} time="0">
  <testsuite name="${name}" ${totals} skipped="${count("skipped")}" time="0" timestamp="${report.checkedAt.replace(/(?:\.\d+)?Z$/, "")}">
${cases.map(({ xml }) => xml).join("\n")}
  </testsuite>
</testsuites>
`;
}
