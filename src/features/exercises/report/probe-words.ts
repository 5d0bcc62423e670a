// Explains the names of probes, for readers who don't know the playbook.

import { probeTraits } from "../../../core/probe-traits.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { say, type Text } from "../../../text/say.ts";

/** One line for each probe that a sentence quotes, or that a chart's label names. */
export function explainProbes(
  { probes }: RunRecord,
  sentence: string,
  labels: readonly string[],
): readonly Text[] {
  const charted = new Set(labels.flatMap((label) => label.split(/[^\w-]+/)));
  return [
    ...new Map(probes.map(({ probe, type }) => [probe, probeTraits(type).explanation])),
  ].flatMap(([probe, words]) => {
    const isQuoted = [`"${probe}"`, `“${probe}”`].some((name) => sentence.includes(name));
    return words !== undefined && (isQuoted || charted.has(probe)) ? [say`${probe}: ${words}`] : [];
  });
}
