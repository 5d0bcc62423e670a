// Checks that the parts of a run's report agree, by reading what is rendered.

import { isReplicasProbe } from "../../src/core/probe-traits.ts";
import type { RunEvent } from "../../src/core/records/event.ts";
import { findLead } from "../../src/core/records/finding.ts";
import type { RunRecord } from "../../src/core/records/record.ts";
import { documentHtml } from "../../src/report/document/html.ts";
import { inlineText } from "../../src/report/document/text.ts";
import { runDocument } from "../../src/report/run/document.ts";
import { testCases } from "../../src/report/run/test-cases.ts";
import { ENGLISH, messageText } from "../../src/text/say.ts";
import { printedRun } from "../support/printed-run.ts";

const DURATION = /\d+ min(?: \d+ s)?\b|\d+(?:\.\d+)? m?s\b/g;
/** Durations in a headline that are not the measured figure. */
const ASIDES = new RegExp(
  `(?:limit|starting|recovered(?= (?:${DURATION.source}) later)|±) (?:${DURATION.source})|\\(\\S+ \\S+ to [^)]*\\)|; the true value.*`,
  "g",
);

interface Story {
  readonly record: RunRecord;
  readonly headline: string;
  readonly table: string;
  readonly notes: readonly string[];
  readonly page: string;
  /** The words that are drawn, without the chart's description, which repeats the verdict. */
  readonly timeline: string;
}

export function listContradictions(events: readonly RunEvent[]): readonly string[] {
  const story = render(printedRun(events, { head: "", problem: null }));
  const found = [
    checkFigure,
    checkLines,
    checkLater,
    checkCredit,
    checkMet,
    checkRedundancy,
  ].flatMap((check) => check(story));
  const screen = [story.headline, story.table, ...story.notes].join("\n");
  return found.map((each) => `${each}\n${screen}`);
}

function render(record: RunRecord): Story {
  const document = runDocument(record, ENGLISH);
  const blocks = document.opening.filter((block) => block !== false);
  const page = documentHtml(document, ENGLISH).replaceAll("\u00a0", " ");
  const print = (cell: Parameters<typeof inlineText>[0]): string => messageText(inlineText(cell));
  return {
    record,
    page,
    headline: messageText(blocks.find((block) => block.type === "banner")?.sentence ?? ""),
    table: (blocks.find((block) => block.type === "table")?.rows ?? [])
      .map((row) => row.map(print).join(" | "))
      .join("\n"),
    notes: (blocks.find((block) => block.type === "list")?.items ?? []).map(print),
    timeline: (page.match(/<figure.*?<\/figure>/gs) ?? [])
      .join("\n")
      .replace(/<(desc|title)\b.*?<\/\1>/gs, "")
      .replace(/<[^>]*>/g, " "),
  };
}

function listDurations(text: string): readonly string[] {
  return text.match(DURATION) ?? [];
}

/** The headline's figure is in the table. That of an outage is also on the timeline and its line. */
function checkFigure({ record, headline, table, timeline }: Story): readonly string[] {
  const lead = findLead(record.findings ?? []);
  const isResult = lead?.figure != null || lead?.verdict === "met";
  if (
    lead === undefined ||
    !isResult ||
    !["limit", "workload", "harm", "loss", "step"].includes(lead.kind)
  )
    return [];
  // A step that failed quotes its own deadline.
  if (lead.kind === "step" && lead.verdict !== "met") return [];
  // Without an outage, a doubt quotes how long the fault was held.
  if (lead.verdict === "inconclusive" && lead.figure?.startsWith("none seen") === true) return [];
  const [figure] = listDurations(headline.replace(ASIDES, ""));
  if (figure === undefined) return [];
  const isOutage =
    /recovered|down|missing|failed (?:for|until)|interrupted|quorum|no leader|No heartbeat|frozen|not resolve/.test(
      headline,
    );
  const lines = (record.findings ?? []).filter(({ kind }) => kind === "fault");
  return Object.entries({
    table,
    ...(isOutage && { timeline, "faults' lines": lines.map(({ what }) => what).join() }),
  }).flatMap(([part, text]) =>
    listDurations(text).includes(figure) ? [] : `The headline's ${figure} is not in the ${part}.`,
  );
}

/** Each fault has a line, unless the screen is full and says so. */
function checkLines({ record, notes }: Story): readonly string[] {
  const faults = record.steps.filter(({ faultAtMs }) => faultAtMs !== null).length;
  const lines = notes.filter((note) => /^(?:Fault|Change)(?: \d+)?: /.test(note)).length;
  const isFull = notes.some((note) => note.startsWith("The sections below have"));
  return lines === faults || isFull ? [] : [`${faults} faults have ${lines} lines.`];
}

function listLines({ findings, faults = [] }: RunRecord) {
  const lines = findings.filter(({ kind }) => kind === "fault");
  return faults.map(({ step }, index) => ({ step, line: lines[index]?.what ?? "" }));
}

/** A later interruption is called that, if the timeline or the recovery times show one. */
function checkLater({ record, timeline }: Story): readonly string[] {
  const lines = listLines(record);
  const isNamed = (line: string): boolean => /second interruption|later interruptions/.test(line);
  const unnamed = lines.filter(({ step, line }) => {
    const recovery = record.steps.find(({ id }) => id === step)?.recoveries[0];
    return /interrupted \d+ times/.test(recovery?.why ?? "") && !isNamed(line);
  });
  return unnamed.length > 0 ||
    (timeline.includes("second interruption") && !lines.some(({ line }) => isNamed(line)))
    ? ["A later interruption is not named."]
    : [];
}

/** The system gets no credit for an outage that the objectives credit to another. */
function checkCredit({ record, headline, notes }: Story): readonly string[] {
  const lines = listLines(record);
  const wrong = record.objectives.filter(({ spec, recoveredBy = "system", measured }) => {
    if (spec.promise.kind !== "rto" || spec.promise.of !== "serviceRestored") return false;
    const [figure] = listDurations(measured);
    // An earlier interruption may have ended by itself.
    const claims = lines.filter(({ line }) => !/interruption/.test(line));
    return (
      recoveredBy !== "system" &&
      claims.some(({ line }) => line.includes(` ${figure}, until the system recovered by itself`))
    );
  });
  const loose = [headline, ...notes].filter(
    (note) => note.includes("system recovered by itself") && !/^(?:Fault|Change)/.test(note),
  );
  const isUndoHidden =
    /, ended by the undo/.test(findLead(record.findings ?? [])?.figure ?? "") &&
    // A headline that gives a cause or a doubt leaves the undo to a note.
    !(/recovered/.test(headline) ? [headline] : [headline, ...notes]).some((each) =>
      /until (?:just before |.+ after )?Firedrill/.test(each),
    );
  return [
    ...wrong.map(({ spec }) => `The system is credited with "${spec.id}".`),
    ...loose.map(() => `"By itself" is said of no particular fault.`),
    ...(isUndoHidden ? ["The headline doesn't say that the undo ended the outage."] : []),
  ];
}

function checkMet({ record, page }: Story): readonly string[] {
  if (record.complete && !["aborted", "error", "refused"].includes(record.outcome)) return [];
  const passed = testCases(record).filter(
    ({ group, problem }) => group === "objective" && problem === null,
  );
  return /✓ met\b/.test(page.replace(/<[^>]*>/g, "")) || passed.length > 0
    ? ["A limit is met in a run without a result."]
    : [];
}

/** Redundancy is not full before the last missing replica is back. */
function checkRedundancy({ record: { faults = [], steps, probes } }: Story): readonly string[] {
  const isOfReplicas = (id: string): boolean =>
    probes.some(({ probe, type }) => probe === id && isReplicasProbe(type));
  return faults.flatMap(({ step, interruptions }) => {
    const { faultAtMs, recoveries } = steps.find(({ id }) => id === step) ?? {};
    const full = recoveries?.find(({ kind }) => kind === "redundancyRestored");
    if (full?.measured == null) return [];
    const fullAtMs = (faultAtMs ?? 0) + (full.neverLost ? 0 : full.measured.valueMs);
    return interruptions
      .filter(({ probe, toMs }) => isOfReplicas(probe) && toMs !== null && toMs > fullAtMs + 1)
      .map(() => "Redundancy is full while replicas are missing.");
  });
}
