// Lists, for each attempted run, what it showed and what it set out to show. The auditor's pages
// use both, so that a failed run appears under every control that its pass would have counted for.
import { targetArgument } from "../../../../core/records/subject.ts";
import { compareText } from "../../../../util/compare.ts";
import { attemptCluster, groupRuns, type IndexRow } from "../history/attempts.ts";
import type { IndexInput } from "../history/model.ts";
import type { ObjectiveSummary, RunSummary } from "../history/summary.ts";
import type { KnownDrill } from "./coverage.ts";
import type { RunTrait } from "./traits.ts";

/** What controls and clauses look for in a run. */
export interface Topics {
  readonly drills: readonly KnownDrill[];
  readonly traits: readonly RunTrait[];
  readonly objectives: readonly ObjectiveSummary["kind"][];
}

export interface AuditedAttempt extends IndexRow {
  readonly playbook: string;
  readonly subject: string;
  /** In --target form. */
  readonly cluster: string;
  readonly shown: Topics;
  /** Includes `shown`. */
  readonly tried: Topics;
}

/** Every attempt in the ledger or in a folder, oldest first. */
export function auditAttempts(input: IndexInput): readonly AuditedAttempt[] {
  const { runs, attempts, drills: known = [] } = input;
  const ledger = new Map(attempts.map((each) => [each.run, each]));
  const shownByPlaybook = new Map(
    [...Map.groupBy(runs, ({ record }) => record.playbook.name)].map(([name, own]) => [
      name,
      mergeTopics(own.map(({ record }) => shownTopics(record, known))),
    ]),
  );
  const audit = (row: IndexRow, playbook: string, subject: string): AuditedAttempt => {
    const record = row.entry?.record;
    const cluster = record === undefined ? attemptCluster(row) : targetArgument(record.target);
    const shown = record === undefined ? mergeTopics([]) : shownTopics(record, known);
    const attempt = { ...row, playbook, subject, cluster, shown };
    if (record?.outcome === "passed" && row.hasResult) return { ...attempt, tried: shown };
    const ids = ledger.get(row.run)?.drills ?? record?.attempted.drills ?? [];
    // Older ledgers name no drills, but a shipped rehearsal is named after its own.
    const drills = known.filter(({ id }) => (ids.length > 0 ? ids.includes(id) : id === playbook));
    const others = shownByPlaybook.get(playbook) ?? {};
    return { ...attempt, tried: mergeTopics([others, plannedTopics(drills, record)]) };
  };
  return groupRuns(runs, attempts)
    .flatMap(({ playbook, subject, rows }) => rows.map((row) => audit(row, playbook, subject)))
    .sort((a, b) => compareText(a.startedAt, b.startedAt) || compareText(a.run, b.run));
}

export function injectsFault({ scenario, restoresBackup }: KnownDrill): boolean {
  return scenario !== "backup" && (scenario !== "site" || restoresBackup !== true);
}

function shownTopics(record: RunSummary, known: readonly KnownDrill[]): Topics {
  const done = record.drills.filter(({ proved, failed }) => proved || failed);
  return {
    drills: known.filter(({ id }) => done.some(({ drill }) => drill === id)),
    traits: record.traits,
    objectives: record.objectives.flatMap(({ kind, verdict }) =>
      verdict === "inconclusive" ? [] : [kind],
    ),
  };
}

function plannedTopics(drills: readonly KnownDrill[], record: RunSummary | undefined): Topics {
  // The ledger doesn't name limits, and nearly every drill has one for its recovery.
  const hasTimeLimit =
    record === undefined
      ? drills.length > 0
      : record.isRehearsal && record.attempted.traits.includes("objectiveMeasured");
  return mergeTopics([
    { drills, traits: ["journalSealed", ...drills.flatMap(drillTraits)] },
    {
      traits: record?.attempted.traits ?? [],
      objectives: record?.objectives.map(({ kind }) => kind) ?? [],
    },
    hasTimeLimit ? { traits: ["objectiveMeasured"], objectives: ["rto"] } : {},
  ]);
}

function drillTraits(drill: KnownDrill): readonly RunTrait[] {
  const restores = drill.restoresBackup === true;
  if (!injectsFault(drill)) return ["snapshotVerified", restores ? "restored" : "snapshotTaken"];
  const fault = ["faultInjected", "serviceRecovered", "normalRestored"] as const;
  return restores ? [...fault, "restored", "restoredDataChecked"] : fault;
}

function mergeTopics(all: readonly Partial<Topics>[]): Topics {
  return {
    drills: [...new Set(all.flatMap(({ drills = [] }) => drills))],
    traits: [...new Set(all.flatMap(({ traits = [] }) => traits))],
    objectives: [...new Set(all.flatMap(({ objectives = [] }) => objectives))],
  };
}
