// Groups attempts by what they drilled, for both a folder's index and a bucket's records.

export interface SubjectKey {
  readonly playbook: string;
  /** "TYPE:NAME"; empty if the target is implied or existed for only one run. */
  readonly target: string;
  /** Empty if playbook and target identify it. */
  readonly subject: string;
}

interface SubjectAttempt extends Omit<SubjectKey, "subject"> {
  readonly run: string;
  /** ISO time. */
  readonly startedAt: string;
  /**
   * Null: not recorded, as when a fleet could not reach the cluster.
   */
  readonly subject: string | null;
  /**
   * It can be grouped under a neighbouring attempt's subject without clearing that subject's
   * failure.
   */
  readonly canJoin: boolean;
}

/** A user's declaration that a run's subject no longer exists. */
export interface Retirement {
  readonly run: string;
  /** ISO time. A later attempt brings the subject back. */
  readonly at: string;
  readonly by: string;
  readonly why: string;
}

export interface SubjectGroup<T> extends SubjectKey {
  /** Oldest first. */
  readonly attempts: readonly T[];
  readonly retired: Retirement | null;
  /**
   * The group holds results with no recorded subject, while others have one. Its failures stay
   * visible, but it is never due.
   */
  readonly isUnknown: boolean;
}

/**
 * Groups attempts by playbook, target and subject. `attempts` come oldest first. Groups come in the
 * order of their first attempts.
 */
export function groupBySubject<T>(
  attempts: readonly T[],
  describe: (attempt: T) => SubjectAttempt,
  retirements: readonly Retirement[],
): readonly SubjectGroup<T>[] {
  const described = attempts.map((attempt) => ({ ...describe(attempt), attempt }));
  const retirementByRun = new Map(retirements.map((each) => [each.run, each]));
  return [
    ...Map.groupBy(described, ({ playbook, target }) =>
      JSON.stringify([playbook, target]),
    ).values(),
  ].flatMap((playbookAttempts) => {
    const firstKnown = playbookAttempts.find(({ subject }) => subject !== null)?.subject ?? null;
    let neighbour = firstKnown ?? "";
    const groups = Map.groupBy(playbookAttempts, ({ subject, canJoin }) => {
      neighbour = subject ?? neighbour;
      return subject ?? (canJoin ? neighbour : "");
    });
    return [...groups].map(([subject, members]): SubjectGroup<T> => {
      const { playbook = "", target = "", startedAt = "" } = members.at(-1) ?? {};
      const retired = members
        .flatMap(({ run }) => retirementByRun.get(run) ?? [])
        .find(({ at }) => Date.parse(at) >= Date.parse(startedAt));
      return {
        playbook,
        target,
        subject,
        attempts: members.map(({ attempt }) => attempt),
        retired: retired ?? null,
        isUnknown: firstKnown !== null && members.every((each) => each.subject === null),
      };
    });
  });
}

/** Names a subject, as in "database-restore, standalone:db1, /backups/shop". */
export function subjectName({ playbook, target, subject }: SubjectKey): string {
  return [playbook, target, subject].filter((part) => part !== "").join(", ");
}

/** The part that distinguishes a subject from others of its playbook; empty if none. */
export function subjectDetail(key: SubjectKey): string {
  return subjectName({ ...key, playbook: "" });
}

export function compareSubjects(a: SubjectKey, b: SubjectKey): number {
  const differing = (["playbook", "target", "subject"] as const).find(
    (part) => a[part] !== b[part],
  );
  if (differing === undefined) return 0;
  return a[differing] < b[differing] ? -1 : 1;
}
