// Finds the earlier run to compare a new one with.
import { readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { targetArgument } from "../../../core/records/subject.ts";
import type { RunSummary } from "../report/history/summary.ts";
import { readSummary } from "./run-summary.ts";

/**
 * The run in `dir`, and the latest earlier one beside it that passed or failed the same playbook on
 * the same cluster and subject.
 */
export function withPreviousRun(
  dir: string,
): { readonly now: RunSummary; readonly before: RunSummary } | null {
  const now = judgedRun(dir);
  if (now === null || (now.objectives.length === 0 && now.runbooks === undefined)) return null;
  // An id is TIME-PLAYBOOK-RANDOM, so other playbooks' runs need not be opened.
  const playbookPart = (id: string): string => id.slice(id.indexOf("-"), id.lastIndexOf("-"));
  const earlier = readdirSync(dirname(dir)).filter(
    (id) => id < basename(dir) && playbookPart(id) === playbookPart(now.run),
  );
  for (const id of earlier.toSorted().toReversed()) {
    const before = judgedRun(join(dirname(dir), id));
    if (
      before?.playbook.name === now.playbook.name &&
      before.runbooks?.[0]?.by === now.runbooks?.[0]?.by &&
      before.subject === now.subject &&
      targetArgument(before.target) === targetArgument(now.target)
    )
      return { now, before };
  }
  return null;
}

function judgedRun(dir: string): RunSummary | null {
  try {
    const { summary } = readSummary(dir);
    return summary?.outcome === "passed" || summary?.outcome === "failed" ? summary : null;
  } catch {
    // The index reports unreadable folders.
    return null;
  }
}
