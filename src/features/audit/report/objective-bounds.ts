// Error bounds of a measured objective. Two runs differ only if their bounds don't overlap.
import { declaredProbe } from "../../../core/records/customers.ts";
import type { ObjectiveResult, RunRecord } from "../../../core/records/record.ts";
import { lossSpan } from "../../../measure/loss.ts";

export interface Bounds {
  readonly low: number;
  readonly high: number;
}

type Source = Pick<RunRecord, "steps"> & Partial<Pick<RunRecord, "probes">>;

/**
 * Bounds in the unit of `measuredValue` (ms, writes or a share); null without a value or a recorded
 * resolution. Recovery times take theirs from their step. Write counts are exact. A span of lost
 * writes is accurate to one writer interval at each end; without a resolution, it is
 * estimated as lost time over lost writes. A share is accurate to the unsampled part plus one
 * sample.
 */
export function objectiveBounds(
  objective: ObjectiveResult,
  { steps, probes }: Source,
  lostWrites: number | null,
): Bounds | null {
  const { measuredValue: value, spec } = objective;
  if (value === null || !Number.isFinite(value)) return null;
  if (objective.bounds !== undefined) return objective.bounds;
  const { promise } = spec;
  switch (promise.kind) {
    case "failed-requests":
    case "failed-share":
    case "latency":
      return null;
    case "rto": {
      const candidates = steps.filter(
        ({ id, name }) => spec.step === null || spec.step === name || spec.step === id,
      );
      const measured = candidates
        .flatMap(({ recoveries }) => recoveries)
        .filter(({ kind }) => kind === promise.of)
        .map(({ longest, measured: sinceFault }) => longest ?? sinceFault)
        .find((each) => each !== null && (each.valueMs === value || each.highMs === value));
      if (measured === null || measured === undefined) return null;
      // No interruption was observed, so the value is the longest that could have gone unnoticed.
      return measured.valueMs === value
        ? { low: measured.lowMs, high: measured.highMs }
        : { low: 0, high: measured.highMs };
    }
    case "rpo-writes":
      return { low: value, high: value };
    case "rpo-time": {
      const { lowMs, highMs } = lossSpan(value, lostWrites ?? 0, objective.resolution ?? null);
      return { low: lowMs, high: highMs };
    }
    case "detection":
      return { low: Math.max(0, value - (objective.resolution ?? 0)), high: value };
    case "availability":
      return availabilityBounds(value, spec, probes);
  }
}

function availabilityBounds(
  value: number,
  spec: ObjectiveResult["spec"],
  probes: Source["probes"],
): Bounds | null {
  const rows =
    probes?.filter(
      ({ probe, shots }) =>
        shots > 0 && (spec.probes.length === 0 || spec.probes.includes(declaredProbe(probe))),
    ) ?? [];
  if (rows.length === 0) return null;
  const unknown = Math.max(...rows.map(({ shots, notSampled }) => (1 + notSampled) / shots));
  return { low: Math.max(0, value - unknown), high: Math.min(1, value + unknown) };
}
