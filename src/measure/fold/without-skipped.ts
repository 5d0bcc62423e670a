// Removes skipped probes, such as one that found no Service to ask, from a run's objectives before
// those are judged.

import type { ObjectiveSpec } from "../../core/objective.ts";
import { declaredProbe, type ProbeSkipped } from "../../core/records/customers.ts";
import type { ProbeRow } from "../../core/records/event.ts";
import type { RunStarted } from "../../core/records/run-started.ts";

/** One that has no probe left is dropped. Any other is judged by its remaining probes. */
export function withoutSkipped(
  { objectives }: RunStarted,
  skipped: readonly ProbeSkipped[],
  rows: readonly ProbeRow[],
): readonly ObjectiveSpec[] {
  const wasSkipped = (id: string): boolean =>
    skipped.some(({ probe }) => probe === id) &&
    !rows.some(({ probe }) => declaredProbe(probe) === id);
  const isUnneeded = (id: string): boolean =>
    skipped.some((each) => each.probe === id && each.isUnneeded === true);
  return objectives.flatMap((spec) => {
    if (spec.probes.some(isUnneeded)) {
      const needed = spec.probes.filter((id) => !isUnneeded(id));
      return needed.length === 0 ? [] : { ...spec, probes: needed };
    }
    if (spec.optional !== true || spec.probes.length === 0) return spec;
    const probes = spec.probes.filter((id) => !wasSkipped(id));
    return probes.length === 0 ? [] : { ...spec, probes };
  });
}
