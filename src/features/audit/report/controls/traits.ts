// Kinds of evidence in a run, derived from its operations and measurements, never from a drill's
// name.

import type { RecoveryKind } from "../../../../core/fields.ts";
import { opFacts } from "../../../../core/operations/index.ts";
import type { RunRecord } from "../../../../core/records/record.ts";
import { ownField } from "../../../../util/json.ts";
import { itemsWithState } from "../../../backups/core/restored.ts";
import { allObjectives, restoresCopy } from "../../../backups/measure/restore-time.ts";
import { rehearsedBackups, restoredCopies } from "../../../backups/report/facts.ts";

/** Description of each trait, and its location in the run's folder. */
export const TRAIT_TEXT = {
  faultInjected: {
    what: "a fault was injected at a recorded time",
    where: "events.jsonl (step.intent, act, step.injected); report.html",
  },
  effectProved: {
    what: "the fault was shown to be in effect",
    where: "events.jsonl (effect.checked)",
  },
  objectiveMeasured: {
    what: "objectives set beforehand were compared with what was measured",
    where: "run.json (objectives, or steps for a restore); report.html",
  },
  serviceRecovered: {
    what: "the time until clients were served again was measured",
    where: "run.json (steps, recoveries; probes)",
  },
  redundancyRestored: {
    what: "redundancy was lost, and the time until it was back was measured",
    where: "run.json (steps, recoveries)",
  },
  switchedOver: {
    what: "writes moved to another site, with one writer at a time",
    where: "run.json (sites)",
  },
  normalRestored: {
    what: "the steady state was checked again after the recovery",
    where: "run.json (assertions; steps, recoveries)",
  },
  snapshotTaken: { what: "a snapshot was taken", where: "events.jsonl (act, snapshot.save)" },
  snapshotVerified: {
    what: "a backup was verified",
    where: "events.jsonl (act, effect.checked)",
  },
  restored: {
    what: "data was restored from a backup",
    where: "events.jsonl (act, effect.checked); report.html",
  },
  restoredDataChecked: {
    what: "after data was restored from a snapshot, acknowledged writes were compared with the stored data",
    where: "events.jsonl (act, data.restore); run.json (data)",
  },
  dataChecked: {
    what: "acknowledged writes were compared with the stored data",
    where: "run.json (data)",
  },
  journalSealed: {
    what: "a chained, sealed record of every event with UTC times",
    where:
      "events.jsonl; events.digests; SHA256SUMS.sig where it was signed (original.SHA256SUMS.sig in a redacted copy)",
  },
} as const;

export type RunTrait = keyof typeof TRAIT_TEXT;

/** A run's traits. A refused run has only its sealed journal. */
export function runTraits(
  record: Pick<RunRecord, "plan" | "steps" | "objectives" | "data" | "complete" | "sites">,
): ReadonlySet<RunTrait> {
  const { steps, data } = record;
  const faults = steps.filter((step) => step.faultAtMs !== null && !restoresCopy(step));
  // A failed injection also has a timestamp, so require a successful act.
  const injected = faults.some(
    ({ kind, acts }) => kind === "drill" && acts.some(({ phase, ok }) => phase === "break" && ok),
  );
  const snapshots = new Set(
    steps.flatMap(({ acts }) => acts.filter(({ ok }) => ok).map(({ op }) => opFacts(op).snapshot)),
  );
  const rehearsed = steps.some(({ effect }) => effect?.backup !== undefined)
    ? steps.some(({ effect }) => effect?.backup !== undefined && effect.proved)
    : rehearsedBackups(record).some(({ found }) => found.problem === null) ||
      restoredCopies(record).some(
        (found) => found.of === "backup" && itemsWithState("missing", found).length === 0,
      );
  const recovered = (kind: RecoveryKind): boolean =>
    faults.some((step) =>
      step.recoveries.some((one) => one.kind === kind && one.measured !== null && !one.neverLost),
    );
  const has: Readonly<Record<RunTrait, boolean>> = {
    faultInjected: injected,
    effectProved: faults.some((step) => step.effect?.proved === true),
    objectiveMeasured:
      (injected || steps.some(restoresCopy)) &&
      allObjectives(record).some((objective) => objective.verdict !== "inconclusive"),
    serviceRecovered: recovered("serviceRestored"),
    redundancyRestored: recovered("redundancyRestored"),
    switchedOver:
      record.sites !== undefined &&
      record.sites.switches.length > 0 &&
      record.sites.twoWritersMs === 0,
    normalRestored: recovered("normalRestored"),
    snapshotTaken: snapshots.has("taken"),
    snapshotVerified: snapshots.has("verified") || rehearsed,
    restored: snapshots.has("restored") || rehearsed,
    // A crash without a restore says nothing about a backup.
    restoredDataChecked: snapshots.has("restored") && data?.complete === true,
    dataChecked: data?.complete === true,
    journalSealed: record.complete,
  };
  return new Set((Object.keys(has) as RunTrait[]).filter((trait) => has[trait]));
}

/** The traits that a run was on its way to, as far as its own record tells. */
export function attemptedTraits(
  record: Pick<RunRecord, "run" | "plan" | "steps" | "objectives">,
): readonly RunTrait[] {
  const { run, plan, steps } = record;
  const isCopy = run.copyOnly === true || steps.some(restoresCopy);
  const hasLimit = [run.parameters, ...(plan?.steps ?? []).map((step) => step.with)].some(
    (settings) => ownField(settings, "within") !== undefined,
  );
  const snapshots = new Set(
    steps.flatMap(({ acts }) => acts.map(({ op }) => opFacts(op).snapshot)),
  );
  const recoveries = steps.flatMap((step) => (restoresCopy(step) ? [] : step.recoveries));
  const awaited = (kind: RecoveryKind): boolean =>
    recoveries.some((one) => one.kind === kind && !one.neverLost) ||
    run.objectives.some(({ promise }) => promise.kind === "rto" && promise.of === kind);
  const tried: Partial<Record<RunTrait, boolean>> = {
    objectiveMeasured: allObjectives(record).length > 0 || (isCopy && hasLimit),
    serviceRecovered: awaited("serviceRestored"),
    redundancyRestored: awaited("redundancyRestored"),
    normalRestored: awaited("normalRestored"),
    switchedOver: run.sites !== undefined,
    snapshotTaken: snapshots.has("taken"),
    snapshotVerified: isCopy || snapshots.has("verified"),
    restored: isCopy || snapshots.has("restored"),
    restoredDataChecked: snapshots.has("restored"),
  };
  return (Object.keys(tried) as RunTrait[]).filter((trait) => tried[trait]);
}
