// Builds index entries from records, so a test specifies only what differs.

import type { ObjectiveSpec } from "../../src/core/objective.ts";
import type { RunRecord } from "../../src/core/records/record.ts";
import type { RunStarted } from "../../src/core/records/run-started.ts";
import {
  type AuditedAttempt,
  auditAttempts,
} from "../../src/features/audit/report/controls/attempts.ts";
import type { IndexEntry } from "../../src/features/audit/report/history/attempts.ts";
import {
  type IndexInput,
  type IndexModel,
  indexModel,
} from "../../src/features/audit/report/history/model.ts";
import { summarizeRecord } from "../../src/features/audit/report/history/summary.ts";

type Started = Omit<Partial<RunStarted>, "playbook" | "target"> & {
  readonly playbook?: Partial<RunStarted["playbook"]>;
  readonly target?: Partial<RunStarted["target"]>;
};

/** A record with other run.started data. */
export function startedAs(record: RunRecord, started: Started): RunRecord {
  const { playbook, target, ...rest } = started;
  return {
    ...record,
    run: {
      ...record.run,
      ...rest,
      playbook: { ...record.run.playbook, ...playbook },
      target: { ...record.run.target, ...target },
    },
  };
}

/** A record whose objective `id` has another definition or limit. */
export function withObjective(
  record: RunRecord,
  id: string,
  spec: Partial<ObjectiveSpec>,
): RunRecord {
  return {
    ...record,
    objectives: record.objectives.map((each) =>
      each.spec.id === id ? { ...each, spec: { ...each.spec, ...spec } } : each,
    ),
  };
}

/** A record with another service recovery time, at 20 ms resolution. */
export function restoredAfter(record: RunRecord, valueMs: number): RunRecord {
  const measured = { valueMs, lowMs: valueMs - 20, highMs: valueMs + 20, resolutionMs: 20 };
  return {
    ...record,
    objectives: record.objectives.map((each) =>
      each.spec.id === "writes-back" ? { ...each, measuredValue: valueMs } : each,
    ),
    steps: record.steps.map((step) => ({
      ...step,
      recoveries: step.recoveries.map((each) =>
        each.kind === "serviceRestored" ? { ...each, measured } : each,
      ),
    })),
  };
}

/** An entry of the index: the record under another run's id and time. */
export function entry(record: RunRecord, run: string, startedAt: string): IndexEntry {
  return { dir: run, record: summarizeRecord({ ...startedAs(record, { run }), startedAt }) };
}

/** The index as of 2026-11-21 by default. */
export function model(input: Partial<IndexInput>): IndexModel {
  return indexModel({ runs: [], attempts: [], asOf: "2026-11-21", ...input });
}

/** Records as the controls page takes them. */
export function audit(records: readonly RunRecord[]): readonly AuditedAttempt[] {
  const runs = records.map((record) => entry(record, record.run.run, record.startedAt));
  return auditAttempts({ runs, attempts: [], asOf: "2026-11-21" });
}
