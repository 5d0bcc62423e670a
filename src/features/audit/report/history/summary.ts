// A compact run summary for history. Ten thousand of these fit in memory; ten thousand records do
// not.

import { lostWrites } from "../../../../core/data/data-ledger.ts";
import type { RecoveryKind } from "../../../../core/fields.ts";
import type { ObjectiveSpec } from "../../../../core/objective.ts";
import { drilledPart } from "../../../../core/operations/index.ts";
import type { Outcome, Verdict } from "../../../../core/outcome.ts";
import type { AlarmStage } from "../../../../core/records/alarm.ts";
import type { ObjectiveResult, Recoverer, RunRecord } from "../../../../core/records/record.ts";
import { isRehearsal, runSubject, runTarget } from "../../../../core/records/subject.ts";
import { OUTCOME_SIGN, thresholdValue, VERDICT_SIGN } from "../../../../report/format.ts";
import { RECOVERER_TEXT } from "../../../../report/terms.ts";
import { readHeadline } from "../../../../stored/record.ts";
import { type Message, messageText, say } from "../../../../text/say.ts";
import { sha256 } from "../../../../util/digest.ts";
import { stableStringify } from "../../../../util/json.ts";
import { type BackupFigures, backupFigures } from "../../../backups/core/figures.ts";
import { allObjectives } from "../../../backups/measure/restore-time.ts";
import type { RunbookTimes } from "../../../runbooks/core/records/runbook-result.ts";
import { runbookTimes } from "../../../runbooks/measure/compare.ts";
import { attemptedTraits, type RunTrait, runTraits } from "../controls/traits.ts";
import { objectiveBounds } from "../objective-bounds.ts";
import type { SubjectKey } from "./subjects.ts";

/** The parts of a record that a summary is made of. */
export const SUMMARY_KEYS = [
  "schema",
  "run",
  "plan",
  "startedAt",
  "finishedAt",
  "durationMs",
  "outcome",
  "leftBroken",
  "complete",
  "journal",
  "verdict",
  "objectives",
  "steps",
  "facts",
  "data",
  "aborted",
  "recoveredLater",
] as const;
/** Probes are the largest part, so they are included only if an objective is a share. */
export type SummarySource = Pick<RunRecord, (typeof SUMMARY_KEYS)[number]> &
  Partial<Pick<RunRecord, "headline" | "probes" | "runbooks" | "sites">>;

export interface ObjectiveSummary {
  readonly id: string;
  readonly kind: ObjectiveSpec["promise"]["kind"];
  /** The recovery kind of an RTO, or the stage that an alarm must reach. */
  readonly of: RecoveryKind | AlarmStage | null;
  /** Set for a latency. */
  readonly percentile?: number;
  /** Measured from pod status, not from requests. */
  readonly isReplicas?: true;
  readonly recoveredBy?: Recoverer;
  /** Digest of what is measured: kind, probes and step, without the limit and its source. */
  readonly definition: string;
  /**
   * Unit of these four: ms for rto, rpo-time and detection, writes for rpo-writes, a share from 0
   * to 1 for availability.
   */
  readonly limit: number;
  readonly value: number | null;
  readonly low: number | null;
  readonly high: number | null;
  readonly verdict: Verdict;
  /** e.g. "RTO ≤ 5 s". */
  readonly promise: string;
  /** e.g. "1.24 s ± 20 ms". */
  readonly measured: string;
}

export interface RunSummary {
  readonly run: string;
  readonly playbook: RunRecord["run"]["playbook"];
  /** Parameters as JSON with sorted keys. */
  readonly parameters: string;
  readonly target: RunRecord["run"]["target"];
  /** The backup, database or service that was drilled; empty if playbook and target identify it. */
  readonly subject: string;
  /** It was meant to restore a backup that it had not taken itself. */
  readonly isRehearsal: boolean;
  readonly backup: BackupFigures | null;
  readonly operator: string;
  readonly tool: string;
  readonly ledgerHead: string;
  readonly journalHead: string;
  readonly startedAt: string;
  readonly finishedAt: string | null;
  readonly durationMs: number;
  readonly outcome: Outcome;
  readonly leftBroken: boolean;
  readonly complete: boolean;
  /** False for a refusal and for a run that was cut short before it found anything. */
  readonly hasResult: boolean;
  /** The verdict's sentence, without the outcome's word. */
  readonly text: string;
  readonly objectives: readonly ObjectiveSummary[];
  readonly runbooks?: readonly RunbookTimes[];
  /** Drills that were carried out, and whether their effect was proved. */
  readonly drills: readonly {
    readonly drill: string;
    readonly proved: boolean;
    readonly failed: boolean;
  }[];
  readonly traits: readonly RunTrait[];
  /** What it set out to do, however far it got. */
  readonly attempted: { readonly drills: readonly string[]; readonly traits: readonly RunTrait[] };
  /** Kinds of components that proved or failed drills acted on. */
  readonly components: readonly string[];
  readonly versions: Readonly<Record<string, string>>;
  readonly constants: Readonly<Record<string, string>>;
}

const INSTANT = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(?:\.\d+)?Z$/;

/** Summarizes a record. Throws if it is malformed, since a folder can hold anything. */
export function summarizeRecord(record: SummarySource): RunSummary {
  const { run, outcome, startedAt } = record;
  if (!(outcome in OUTCOME_SIGN)) throw new Error(`"${outcome}" is no outcome`);
  if (!INSTANT.test(startedAt)) throw new Error(`"${startedAt}" is not a valid timestamp`);
  const drilled = record.steps.filter(
    (step) => step.kind === "drill" && step.drill !== null && step.effect !== null,
  );
  const acts = drilled
    .filter(({ effect }) => effect?.proved === true || effect?.failed === true)
    .flatMap((step) => step.acts);
  const touched = acts
    .filter(({ ok, phase }) => ok && (phase === "break" || phase === "recover"))
    .flatMap(({ op }) => drilledPart(op) ?? []);
  const traits = runTraits(record);
  const lost = lostWrites(record);
  // Each night's file has another name, which must not break the trend.
  const series = isRehearsal(record) && { backup: runSubject(record) };
  return {
    run: run.run,
    playbook: run.playbook,
    parameters: stableStringify({ ...run.parameters, ...series }),
    target: run.target,
    subject: runSubject(record),
    isRehearsal: run.copyOnly === true || isRehearsal(record),
    backup: backupFigures(record),
    operator: run.operator,
    tool: run.tool.version,
    ledgerHead: run.ledgerHead,
    journalHead: record.journal.head,
    startedAt,
    finishedAt: record.finishedAt,
    durationMs: record.durationMs,
    outcome,
    leftBroken: record.leftBroken,
    complete: record.complete,
    hasResult: hasResult(record, traits.has("faultInjected")),
    text: readHeadline(record),
    objectives: allObjectives(record).map((objective) => objectiveSummary(objective, record, lost)),
    ...(record.runbooks && { runbooks: record.runbooks.map(runbookTimes) }),
    drills: drilled.map(({ drill, effect }) => ({
      drill: drill ?? "",
      proved: effect?.proved === true,
      failed: effect?.failed === true,
    })),
    traits: [...traits],
    attempted: {
      drills: (record.plan?.steps ?? record.steps).flatMap(({ drill }) => drill ?? []),
      traits: attemptedTraits(record),
    },
    components: [...new Set(touched)].sort(),
    versions: record.facts?.versions ?? {},
    constants: record.facts?.constants ?? {},
  };
}

/**
 * Bad news always counts: stopping a drill that is going badly must not bring the previous pass
 * back.
 */
function hasResult(
  { outcome, objectives, aborted, complete, recoveredLater, runbooks }: SummarySource,
  hadFault: boolean,
): boolean {
  if (outcome === "refused" || aborted?.voidsResult === true) return false;
  if (
    outcome === "failed" ||
    (aborted?.by === "guard" && hadFault) ||
    objectives.some(({ verdict }) => verdict === "missed")
  )
    return true;
  if (runbooks?.some(({ result }) => result === "failed") === true) return true;
  return (outcome === "passed" || outcome === "inconclusive") && complete && !recoveredLater;
}

function objectiveSummary(
  objective: ObjectiveResult,
  record: SummarySource,
  lost: number | null,
): ObjectiveSummary {
  const { spec, verdict, promise, measured, measuredValue } = objective;
  if (!(verdict in VERDICT_SIGN)) throw new Error(`"${verdict}" is no verdict`);
  const limit = thresholdValue(spec.promise);
  if (!Number.isFinite(limit))
    throw new Error(`objective "${spec.id}" promises nothing that is known`);
  const bounds = objectiveBounds(objective, record, lost);
  return {
    id: spec.id,
    kind: spec.promise.kind,
    of: thresholdStage(spec.promise),
    ...percentileField(spec.promise),
    ...(objective.subject === "replicas" && { isReplicas: true }),
    ...(objective.recoveredBy !== undefined &&
      objective.recoveredBy in RECOVERER_TEXT && { recoveredBy: objective.recoveredBy }),
    definition: definitionDigest(spec),
    limit,
    value:
      typeof measuredValue === "number" && Number.isFinite(measuredValue) ? measuredValue : null,
    low: bounds?.low ?? null,
    high: bounds?.high ?? null,
    verdict,
    promise,
    measured,
  };
}

/**
 * Digest of what two objectives must share to be comparable: the measure, the probes and the step.
 */
export function definitionDigest(spec: ObjectiveSpec): string {
  const { promise, probes, step } = spec;
  const alert = promise.kind === "detection" ? { alert: promise.alert } : {};
  return sha256(
    stableStringify({
      kind: promise.kind,
      of: thresholdStage(promise),
      probes,
      step,
      ...alert,
      ...percentileField(promise),
    }),
  ).slice(0, 12);
}

function percentileField(
  threshold: ObjectiveResult["spec"]["promise"],
): Pick<ObjectiveSummary, "percentile"> {
  return threshold.kind === "latency" ? { percentile: threshold.percentile } : {};
}

function thresholdStage(threshold: ObjectiveSpec["promise"]): ObjectiveSummary["of"] {
  return "of" in threshold ? threshold.of : null;
}

/** Properties whose change makes two runs incomparable. */
export const BASES = ["playbook", "parameters", "objective", "environment"] as const;
export type Basis = (typeof BASES)[number];

/** The values that two runs must share to be plotted on one line, keyed by their display name. */
export function comparisonBasis(
  run: RunSummary,
  objective: ObjectiveSummary | undefined,
): Readonly<Record<Basis, string>> {
  return {
    playbook: run.playbook.sha256,
    parameters: run.parameters,
    objective: objective?.definition ?? "",
    environment: messageText(environmentClass(run.target)),
  };
}

/** The history that a run belongs to. */
export function subjectKey({ playbook, target, subject }: RunSummary): SubjectKey {
  return { playbook: playbook.name, target: runTarget(target), subject };
}

/** The class of environment that a run was measured in. */
export function environmentClass({ type, disposable }: RunRecord["run"]["target"]): Message {
  return disposable ? say`${type}, disposable` : say`${type}, not disposable`;
}
