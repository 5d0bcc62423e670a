// Status of each playbook per cluster, because a pass on staging does not affect when production is
// due.
import { targetArgument } from "../../../../../core/records/subject.ts";
import { storedEnglish } from "../../../../../text/layout.ts";
import { say, type Text } from "../../../../../text/say.ts";
import { attemptCluster } from "../../history/attempts.ts";
import type { IndexExercise } from "../../history/exercises.ts";
import { buildHistories, type PlaybookHistory } from "../../history/history.ts";
import type { IndexInput } from "../../history/model.ts";
import type { RunSummary } from "../../history/summary.ts";

export interface ClausePlaybookStatus {
  /** null: the playbook is planned and never ran. */
  readonly cluster: string | null;
  readonly history: PlaybookHistory;
  /** Changes since the last result. */
  readonly changedSince: readonly Text[];
}

/**
 * Lists each playbook's history on each cluster, and the planned playbooks that never ran. `runs`
 * and `exercises` come oldest first. `attempts` are those without a folder.
 */
export function clausePlaybookStatuses(input: IndexInput): readonly ClausePlaybookStatus[] {
  const { exercises = [], planned = [], retirements = [], asOf } = input;
  const runs = Map.groupBy(input.runs, ({ record }) => targetArgument(record.target));
  const ledgerOnly = Map.groupBy(input.attempts, attemptCluster);
  const tried = [...new Set([...runs.keys(), ...ledgerOnly.keys()])].flatMap((cluster) => {
    const [own, attempts] = [runs.get(cluster) ?? [], ledgerOnly.get(cluster) ?? []];
    // Refused runs count here: they saw the cluster too.
    const newest = own.findLast(({ record }) => Object.keys(record.versions).length > 0)?.record;
    return buildHistories({ runs: own, attempts, planned, asOf, retirements })
      .filter(({ rows }) => rows.length > 0)
      .map((history): ClausePlaybookStatus => {
        const then = history.lastResult?.entry?.record;
        if (then === undefined) return { cluster, history, changedSince: [] };
        const digest =
          planned.find(({ name }) => name === history.playbook)?.sha256 ??
          history.rows.findLast(({ entry }) => entry !== null)?.entry?.record.playbook.sha256;
        const edited = digest === then.playbook.sha256 ? [] : [say`the playbook was edited`];
        return {
          cluster,
          history,
          changedSince: [
            ...clusterChanges(then, newest ?? then),
            ...edited,
            ...planChanges(then, exercises),
          ],
        };
      });
  });
  const untried = planned.filter(
    ({ name }) => !tried.some(({ history }) => history.playbook === name),
  );
  return [
    ...tried,
    ...buildHistories({ runs: [], attempts: [], planned: untried, asOf }).map((history) => ({
      cluster: null,
      history,
      changedSince: [],
    })),
  ];
}

function clusterChanges(then: RunSummary, now: RunSummary): readonly Text[] {
  // Each playbook builds its own disposable cluster, so two of them differ even when nothing
  // changed.
  if (then.target.throwAway) return [];
  const current = { ...now.versions, ...now.constants };
  const changes = Object.entries({ ...then.versions, ...then.constants }).flatMap(
    ([name, before]) => {
      const after = current[name] ?? before;
      return after === before ? [] : [change(storedEnglish(name), before, after)];
    },
  );
  return then.target.fingerprint === now.target.fingerprint
    ? changes
    : [say`the cluster was replaced`, ...changes];
}

function planChanges(then: RunSummary, exercises: readonly IndexExercise[]): readonly Text[] {
  const held = exercises.find(({ runs }) => runs.includes(then.run));
  const newest = exercises.findLast(
    ({ name, cluster }) => name === held?.name && cluster === held.cluster,
  );
  const [before, after] = [held?.stated.recoveryPlan[0], newest?.stated.recoveryPlan[0]];
  return before === undefined || after === undefined || before === after
    ? []
    : [change(say`Recovery plan revision`, before, after)];
}

function change(what: Text, before: string, after: string): Text {
  return say`${what}: ${storedEnglish(before)} → ${storedEnglish(after)}`;
}
