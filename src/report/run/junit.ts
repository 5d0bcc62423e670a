// JUnit XML for CI. Elements and attributes keep to what Jenkins' junit-10.xsd allows, which GitLab
// and most others read.

import type { Finding } from "../../core/records/finding.ts";
import type { RunRecord } from "../../core/records/record.ts";
import { NO_VALUE } from "../format.ts";
import { escapeXml, oneLine } from "../html/escape.ts";
import type { TestCase } from "./test-case.ts";
import { MAX_TEST_NAME_LENGTH, testCases } from "./test-cases.ts";

type Pairs = readonly (readonly [name: string, value: string])[];

export interface JunitSuite {
  readonly name: string;
  readonly startedAt: string;
  readonly durationMs: number;
  readonly host: string;
  readonly properties: Pairs;
  readonly cases: readonly TestCase[];
  /** Each with its reason. */
  readonly skipped: Pairs;
}

export function renderJunit(record: RunRecord): string {
  const suite = junitSuite(record);
  return junitXml(suite.name, [suite]);
}

export function junitXml(name: string, suites: readonly JunitSuite[]): string {
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="${escapeXml(name)}" ${totals(suites)} time="${seconds(suites.reduce((sum, { durationMs }) => sum + durationMs, 0))}">
${suites.map(testSuite).join("")}</testsuites>
`;
}

function totals(suites: readonly JunitSuite[]): string {
  const all = suites.flatMap(({ cases }) => cases);
  const count = (element: "failure" | "error"): number =>
    all.filter((one) => one.problem?.element === element).length;
  return `tests="${all.length + suites.flatMap(({ skipped }) => skipped).length}" failures="${count("failure")}" errors="${count("error")}"`;
}

function testSuite(suite: JunitSuite): string {
  const name = escapeXml(suite.name);
  const accepted = suite.cases.filter(({ problem }) => problem?.element === "skipped");
  const skipped = suite.skipped.map(
    ([what, why]) =>
      `    <testcase classname="${name}.run" name="${escapeXml(what)}" time="0.000"><skipped message="${escapeXml(why)}"/></testcase>`,
  );
  return `  <testsuite name="${name}" ${totals([suite])} skipped="${skipped.length + accepted.length}" time="${seconds(suite.durationMs)}" timestamp="${timestamp(suite.startedAt)}" hostname="${escapeXml(suite.host)}">
    <properties>
${suite.properties.map(([key, value]) => `      <property name="${escapeXml(key)}" value="${escapeXml(value)}"/>`).join("\n")}
    </properties>
${[...suite.cases.map((one) => testCase(suite.name, one)), ...skipped].join("\n")}
  </testsuite>
`;
}

export function junitSuite(record: RunRecord): JunitSuite {
  const properties: Pairs = [
    ["firedrill.run", record.run.run],
    ["firedrill.outcome", record.outcome],
    ["firedrill.exit_code", String(record.exitCode)],
    ["firedrill.left_broken", String(record.leftBroken)],
    ["firedrill.target", record.run.target.name],
    ["firedrill.target.fingerprint", record.run.target.fingerprint],
    ["firedrill.playbook.sha256", record.run.playbook.sha256],
    ["firedrill.plan.sha256", record.planDigest ?? NO_VALUE],
    ["firedrill.journal.head", record.journal.head],
    ...(record.journal.salt === undefined
      ? []
      : [["firedrill.journal.salt", record.journal.salt] as const]),
    ...record.findings.flatMap(findingProperties),
    ...record.objectives.flatMap(
      ({ spec, recoveredBy }): Pairs =>
        recoveredBy === undefined ? [] : [[`firedrill.recovered_by.${spec.id}`, recoveredBy]],
    ),
  ];
  const { run, startedAt, durationMs } = record;
  const name = oneLine(run.playbook.name, MAX_TEST_NAME_LENGTH);
  return {
    name,
    startedAt,
    durationMs,
    host: run.host.name,
    properties,
    cases: testCases(record),
    skipped: [],
  };
}

function testCase(suite: string, one: TestCase): string {
  const head = `    <testcase classname="${escapeXml(`${suite}.${one.group}`)}" name="${escapeXml(one.name)}" time="${seconds(one.timeMs)}"`;
  if (one.problem === null) return `${head}/>`;
  if (one.problem.element === "skipped")
    return `${head}><skipped message="${escapeXml(oneLine(one.problem.message))}"/></testcase>`;
  const { element, type, message, detail } = one.problem;
  return `${head}>
      <${element} type="${escapeXml(type)}" message="${escapeXml(oneLine(message))}">${escapeXml(detail)}</${element}>
    </testcase>`;
}

/** The schema refuses more than three decimals. */
function seconds(ms: number): string {
  return (Math.max(0, Number.isFinite(ms) ? ms : 0) / 1000).toFixed(3);
}

/** Without fraction and zone, as the schema wants it; times are UTC. */
function timestamp(iso: string): string {
  return escapeXml(iso.replace(/(?:\.\d+)?Z$/, ""));
}

function findingProperties({ next, ...finding }: Finding, index: number): Pairs {
  const step = next && [next.text, next.line ?? [], next.commands].flat().join("\n");
  return Object.entries({ ...finding, next: step }).flatMap(
    ([field, value]): Pairs =>
      value === null ? [] : [[`firedrill.finding.${index + 1}.${field}`, String(value)]],
  );
}
