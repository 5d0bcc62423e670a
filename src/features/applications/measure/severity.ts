// Orders the results of workloads by how bad they are, also across drills with different limits.

import type { LikelyCause, WorkloadResult } from "../core/records.ts";

interface Explained {
  readonly causes: readonly Pick<LikelyCause, "id" | "outlastedMs">[];
}

/** Whether a workload only passed on the failure of another. */
export function isSecondHand({ causes: [likely] }: Explained): boolean {
  return likely?.id === "other-workload" || likely?.id === "route-controller";
}

/** Whether a workload stayed down after the one that it needs was back. */
export function outlastsDependency({ causes }: Explained): boolean {
  return causes.some(({ id }) => id === "no-reconnect");
}

/** Sorts the worst first. An advisory result comes last, because another run may have tested it. */
export function compareResults(a: WorkloadResult, b: WorkloadResult): number {
  const [first, second] = [listGrades(a), listGrades(b)];
  return first.map((grade, at) => (second[at] ?? 0) - grade).find((gap) => gap !== 0) ?? 0;
}

/** The first grade that differs decides, and the greater one is worse. */
function listGrades(result: WorkloadResult): readonly number[] {
  const { verdict, isAdvisory, isPartial, writes, causes, limit } = result;
  const isMissed = verdict === "missed";
  const missed = result.accepted === undefined ? 4 : 2;
  return [
    isAdvisory === true ? 0 : { met: 1, inconclusive: 3, missed }[verdict],
    writes?.lost ?? 0,
    Number(outlastsDependency(result)),
    // No limit measures a failure that never ended, such as a crash loop or a blocked drain.
    Number(isMissed && limit === undefined),
    Math.max(0, ...causes.map(({ outlastedMs = 0 }) => outlastedMs)),
    // Pages that hang fail fewer requests than pages that refuse, so time comes before the count.
    result.failedForMs ?? 0,
    Number(!isMissed && isPartial === true),
    result.strain ?? 0,
  ];
}
