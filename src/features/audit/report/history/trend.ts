// Every measured objective over time, one point per run and objective. The format is stable and
// documented in docs/reference/history.md.

import type { Message, Text } from "../../../../text/say.ts";
import type { PlaybookHistory } from "./history.ts";
import type { SubjectKey } from "./subjects.ts";
import { environmentClass, type ObjectiveSummary } from "./summary.ts";

export interface TrendPoint extends SubjectKey {
  readonly run: string;
  readonly objective: string;
  readonly startedAt: string;
  readonly outcome: string;
  readonly kind: ObjectiveSummary["kind"];
  /** The recovery kind of an RTO, or the stage that an alarm must reach. */
  readonly of: string | null;
  readonly unit: "ms" | "writes" | "requests" | "share";
  readonly value: number | null;
  readonly low: number | null;
  readonly high: number | null;
  readonly limit: number;
  readonly verdict: string;
  readonly measured: string;
  readonly environment: Message;
  /**
   * Changes since the previous point of the same playbook, subject and objective. Don't compare
   * across them.
   */
  readonly changed: readonly string[];
}

export interface Trend {
  readonly schema: "firedrill.dev/trend/v1";
  readonly asOf: string;
  readonly problems: readonly Text[];
  /** By playbook, subject, objective, time. */
  readonly points: readonly TrendPoint[];
}

export const OBJECTIVE_UNIT: Readonly<Record<ObjectiveSummary["kind"], TrendPoint["unit"]>> = {
  rto: "ms",
  "rpo-time": "ms",
  "rpo-writes": "writes",
  detection: "ms",
  availability: "share",
  "failed-requests": "requests",
  "failed-share": "share",
  latency: "ms",
};

/**
 * The trend of all histories; `playbook` picks one. Attempts without a folder have no values, and
 * no point.
 */
export function buildTrend(
  histories: readonly PlaybookHistory[],
  options: {
    readonly asOf: string;
    readonly problems: readonly Text[];
    readonly playbook?: string | undefined;
  },
): Trend {
  const { asOf, problems, playbook } = options;
  const chosen = histories.filter(
    (history) => playbook === undefined || history.playbook === playbook,
  );
  return { schema: "firedrill.dev/trend/v1", asOf, problems, points: chosen.flatMap(trendPoints) };
}

function trendPoints({
  playbook,
  target: lasting,
  subject,
  objectives,
}: PlaybookHistory): readonly TrendPoint[] {
  return objectives.flatMap(({ points }) =>
    points.flatMap(({ row, objective, changed }): readonly TrendPoint[] => {
      const { entry } = row;
      if (entry === null || objective === undefined) return [];
      const { id, kind, of, value, low, high, limit, verdict, measured } = objective;
      const { run, startedAt, outcome, target } = entry.record;
      const where = { run, playbook, target: lasting, subject, objective: id, startedAt, outcome };
      return [
        {
          ...where,
          kind,
          of,
          unit: OBJECTIVE_UNIT[kind],
          value,
          low,
          high,
          limit,
          verdict,
          measured,
          environment: environmentClass(target),
          changed,
        },
      ];
    }),
  );
}
