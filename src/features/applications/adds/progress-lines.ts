import type { ProgressSource } from "../../../report/progress/progress-source.ts";

export const progressLines = [
  { lines: { "workload.watched": null } },
] satisfies readonly ProgressSource[];
