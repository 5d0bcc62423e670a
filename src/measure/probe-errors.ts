// The errors that servers gave to a run's probes.

import type { ProbeError } from "../core/records/probe-error.ts";
import type { Collected } from "./fold/collect.ts";

/** Each error with its latest count, the most frequent first. */
export function listProbeErrors({ entries }: Pick<Collected, "entries">): readonly ProbeError[] {
  const all = entries.flatMap(({ type, data }) => (type === "probe.error" ? [data] : []));
  const same = Map.groupBy(all, ({ probe, code, text, firstMs }) =>
    JSON.stringify([probe, code, text, firstMs]),
  );
  return [...same.values()]
    .flatMap((reports) => reports.slice(-1))
    .toSorted((a, b) => b.count - a.count);
}
