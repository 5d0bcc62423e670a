import type { Attempt } from "../../src/features/offsite/core/records/bucket-records.ts";

const EXIT_CODES: Readonly<Record<string, number>> = {
  passed: 0,
  failed: 1,
  inconclusive: 3,
  error: 3,
  refused: 5,
  aborted: 130,
};

/** An attempt at pod-kill on a day (YYYY-MM-DD), as a cluster's record lists it. */
export function attempt(day: string, outcome: string | null, more: Partial<Attempt> = {}): Attempt {
  return {
    run: `${day.replaceAll("-", "")}T021700Z-pod-kill-7f3a9c`,
    writer: "writer",
    playbook: "pod-kill",
    cadence: "weekly",
    at: `${day}T02:17:00.000Z`,
    lines: outcome === null ? 1 : 2,
    outcome,
    exitCode: EXIT_CODES[outcome ?? ""] ?? null,
    hasResult: outcome === "passed" || outcome === "failed",
    hasFolder: true,
    text: `it ended as ${outcome}`,
    ...more,
  };
}
