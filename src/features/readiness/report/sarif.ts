// Renders a check as SARIF 2.1.0, for viewers that combine findings from several scanners.

import { plainText } from "../../../report/html/escape.ts";
import { version } from "../../../util/version.ts";
import {
  isUnmeasured,
  type ReadinessFinding,
  type ReadinessReport,
  type Severity,
} from "../core/records.ts";
import { checkedTarget } from "./groups.ts";

const LEVEL: Readonly<Record<Severity, string>> = { high: "error", medium: "warning", low: "note" };

export function renderCheckSarif(report: ReadinessReport): string {
  const indexes = new Map(report.rules.map(({ id }, index) => [id, index]));
  const target = checkedTarget(report);
  const fingerprint = ({ id }: ReadinessFinding): string => `${report.target.fingerprint}:${id}`;
  const result = (finding: ReadinessFinding): object => ({
    ruleId: finding.rule,
    ruleIndex: indexes.get(finding.rule),
    level: LEVEL[finding.severity],
    message: {
      text: plainText([finding.what, ...finding.evidence, finding.fix ?? []].flat().join("\n")),
    },
    locations: [
      {
        // Viewers expect a file, so the cluster object serves as its path.
        physicalLocation: {
          artifactLocation: { uri: buildUri([target, finding.subject]) },
          region: { startLine: 1 },
        },
        logicalLocations: [
          {
            fullyQualifiedName: plainText(finding.subject === "" ? target : finding.subject),
            kind: "resource",
          },
        ],
      },
    ],
    // GitHub reads only the second one.
    partialFingerprints: {
      "firedrillFinding/v1": fingerprint(finding),
      primaryLocationLineHash: fingerprint(finding),
    },
  });
  const sarif = {
    $schema: "https://json.schemastore.org/sarif-2.1.0.json",
    version: "2.1.0",
    runs: [
      {
        tool: {
          driver: {
            name: "firedrill check",
            version: version(),
            rules: report.rules.map(({ id, title, why, fix, source }) => ({
              id,
              shortDescription: { text: title },
              fullDescription: { text: why },
              help: { text: fix },
              helpUri: source,
            })),
          },
        },
        invocations: [
          {
            executionSuccessful: !report.notChecked.some(isUnmeasured),
            endTimeUtc: report.checkedAt,
            toolExecutionNotifications: report.notChecked.map((each) => ({
              descriptor: { id: each.rule },
              level: isUnmeasured(each) ? "error" : "note",
              message: { text: plainText(`not checked: ${each.why}`) },
            })),
          },
        ],
        results: [
          ...report.findings.map(result),
          ...report.accepted.map((finding) => ({
            ...result(finding),
            suppressions: [
              {
                kind: "external",
                justification: plainText(
                  `${finding.acceptance.by}, until ${finding.acceptance.until}: ${finding.acceptance.why}`,
                ),
              },
            ],
          })),
        ],
      },
    ],
  };
  return `${JSON.stringify(sarif, null, 2)}\n`;
}

function buildUri(parts: readonly string[]): string {
  return parts
    .flatMap((part) => part.split("/"))
    .filter((part) => part !== "")
    .map((part) => encodeURIComponent(plainText(part)))
    .join("/");
}
