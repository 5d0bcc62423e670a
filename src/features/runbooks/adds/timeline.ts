import type { TimelineSource } from "../../../report/run/timeline-source.ts";
import { runbookRepairs, safetyNetMoments } from "../report/timeline.ts";

export const timeline: readonly TimelineSource[] = [
  { repairs: runbookRepairs, moments: safetyNetMoments },
];
