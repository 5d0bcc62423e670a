// Summary records stored in a bucket, so that a fleet can be judged without reading its runs.
// Fields from newer versions are preserved.
import { z } from "zod";
import type { RunRecord } from "../../../../core/records/record.ts";
import { sourceShape } from "../../../../core/records/source.ts";
import { isRehearsal, runSubject, runTarget } from "../../../../core/records/subject.ts";
import { ENVIRONMENTS } from "../../../../core/target/environment.ts";
import { figuresShape } from "../../../backups/core/figures.ts";

export const RECORDS_FORMAT = 1;

/** Used as a folder name. */
const safeName = z.string().regex(/^[A-Za-z0-9][\w-]*$/);

export const attemptShape = z.looseObject({
  run: safeName,
  /** Names the ledger that lists it. */
  writer: safeName,
  playbook: z.string(),
  /**
   * The backup, database or service that it drilled; empty if the playbook alone identifies it.
   * Absent if unknown.
   */
  subject: z.string().optional(),
  /** "TYPE:NAME" of a target that outlasts the run. */
  target: z.string().optional(),
  /** Its branch and commit. Absent outside CI. */
  source: sourceShape.optional(),
  cadence: z.string().nullable(),
  /** Start time, by the bucket's clock. */
  at: z.iso.datetime(),
  /**
   * Number of lines about it in its ledger or exercise journal. Of two copies, the one with more
   * lines is newer.
   */
  lines: z.int(),
  /** Null while it is open. */
  outcome: z.string().nullable(),
  exitCode: z.int().nullable(),
  /** It passed or failed, and nothing cut it short. */
  hasResult: z.boolean(),
  /** It has no verdict, but saw harm that a second try would hide. */
  sawHarm: z.boolean().optional(),
  hasFolder: z.boolean(),
  text: z.string(),
  restoredBackup: z.boolean().optional(),
  /** It was meant to restore a backup that it did not take itself. */
  isRehearsal: z.boolean().optional(),
  backup: figuresShape.optional(),
  /** The target that `recover` needs; present until the run is closed and undone. */
  openOn: z.object({ type: z.string(), name: z.string(), fingerprint: z.string() }).optional(),
  approval: z.object({ nonce: safeName, usedBy: z.string() }).optional(),
  /** The fleet's round that it belongs to. */
  round: z.string().optional(),
  /** For an exercise, the digest of its plan. */
  exercise: z.string().optional(),
});
export type Attempt = Readonly<z.infer<typeof attemptShape>>;

export type SubjectFields = Pick<Attempt, "subject" | "target" | "isRehearsal">;

export function subjectFields(record: Pick<RunRecord, "run" | "plan">): SubjectFields {
  const target = runTarget(record.run.target);
  return {
    subject: runSubject(record),
    ...(target !== "" && { target }),
    ...(isRehearsal(record) && { isRehearsal: true }),
  };
}

/** clusters/NAME.json. Oldest first. */
export const clusterRecordShape = z.looseObject({ attempts: z.array(attemptShape) });

/** fleets/NAME.json lists the expected runs, since a run that never happens leaves no record. */
export const fleetRecordShape = z.looseObject({
  withinMs: z.number(),
  backupWithinMs: z.number(),
  roundMs: z.number(),
  retired: z.array(z.string()),
  clusters: z.array(
    z.looseObject({
      name: z.string(),
      environment: z.enum(ENVIRONMENTS),
      playbooks: z.array(z.string()),
      hasBackup: z.boolean(),
      /** Time that it was first listed. */
      since: z.iso.datetime(),
      /** Its Secret is gone. */
      isMissing: z.boolean(),
    }),
  ),
});
export type FleetRecord = Readonly<z.infer<typeof fleetRecordShape>>;

export function clusterPage(cluster: string): string {
  return `cluster-${cluster}.html`;
}

/** Merges two lists. An attempt keeps its original time and round. */
export function mergeAttempts(
  known: readonly Attempt[],
  added: readonly Attempt[],
): readonly Attempt[] {
  const merged = new Map(known.map((attempt) => [attempt.run, attempt]));
  for (const attempt of added) {
    const old = merged.get(attempt.run);
    if (old === undefined) merged.set(attempt.run, attempt);
    else if (attempt.lines > old.lines || (attempt.lines === old.lines && attempt.hasFolder))
      merged.set(attempt.run, {
        ...old,
        openOn: undefined,
        ...attempt,
        at: old.at,
        round: old.round,
      });
  }
  return [...merged.values()].toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at));
}
