// The index as metrics for node-exporter's textfile collector.
import type { Outcome } from "../../../../core/outcome.ts";
import { MAX_SUBJECT_LENGTH } from "../../../../core/records/subject.ts";
import { OUTCOME_SIGN } from "../../../../report/format.ts";
import { oneLine } from "../../../../report/html/escape.ts";
import { backupFamilies } from "./backup-families.ts";
import type { OpenFinding } from "./findings.ts";
import type { PlaybookHistory } from "./history.ts";
import { type Family, type Labels, metricsText } from "./metrics-text.ts";
import type { IndexModel } from "./model.ts";
import type { SubjectKey } from "./subjects.ts";
import type { ObjectiveSummary } from "./summary.ts";

/** In characters. Labels are keys, so longer values are of no use. */
const MAX_LABEL_LENGTH = 120;

const OUTCOMES = [...(Object.keys(OUTCOME_SIGN) as Outcome[]), "unclosed"] as const;
const SECONDS: ReadonlySet<ObjectiveSummary["kind"]> = new Set([
  "rto",
  "rpo-time",
  "detection",
  "latency",
] as const);

/**
 * The full metrics text, ending in "# EOF". A retired subject has no series, so its alarms clear.
 */
export function renderMetrics(index: IndexModel): string {
  const model = { ...index, histories: index.histories.filter(({ retired }) => retired === null) };
  const names = new Labeller();
  const each = (value: (history: PlaybookHistory) => number | null): Family["samples"] =>
    model.histories.flatMap((history): Family["samples"] => {
      const found = value(history);
      return found === null ? [] : [[names.ofSubject(history), found]];
    });
  const countFindings = (isCounted: (finding: OpenFinding) => boolean): Family["samples"] =>
    [...new Set(index.histories.map(({ playbook }) => playbook))].map((playbook) => [
      { playbook: names.of("playbook", playbook) },
      model.findings.filter((finding) => finding.playbook === playbook && isCounted(finding))
        .length,
    ]);
  const families: readonly Family[] = [
    {
      name: "firedrill_last_run_timestamp_seconds",
      help: "Start of the latest attempt, Unix time.",
      samples: each(({ last }) => unixSeconds(last?.startedAt)),
    },
    {
      name: "firedrill_last_pass_timestamp_seconds",
      help: "Start of the latest attempt that passed, Unix time.",
      samples: each(({ lastPass }) => unixSeconds(lastPass?.startedAt)),
    },
    {
      name: "firedrill_next_due_timestamp_seconds",
      help: "Start of the day by which the next pass is due, Unix time.",
      samples: each(({ nextDue }) =>
        unixSeconds(nextDue === null ? undefined : `${nextDue}T00:00:00Z`),
      ),
    },
    {
      name: "firedrill_overdue",
      help: "1 when the playbook has a cadence and no pass within it, else 0.",
      samples: each(({ overdue }) => (overdue ? 1 : 0)),
    },
    {
      name: "firedrill_attempts_since_pass",
      help: "Attempts after the latest pass; all of them when it never passed.",
      samples: each(({ attemptsSincePass }) => attemptsSincePass),
    },
    {
      name: "firedrill_attempts",
      help: "Attempts known to the reports folder and its ledger, by outcome.",
      samples: byOutcome(model, names, ({ outcomes }, outcome) => outcomes[outcome] ?? 0),
    },
    {
      name: "firedrill_run_outcome",
      help: "1 for the outcome of the latest attempt, 0 for the others.",
      samples: byOutcome(model, names, ({ last }, outcome) =>
        last === null ? null : Number((last.outcome ?? "unclosed") === outcome),
      ),
    },
    {
      name: "firedrill_last_result_failed",
      help: "1 when the latest result is a failure; a later attempt without a result changes nothing.",
      samples: each(({ lastResult }) => lastResult && Number(lastResult.outcome === "failed")),
    },
    {
      name: "firedrill_backup_due_timestamp_seconds",
      help: "Deadline for the next restore of a backup, Unix time.",
      samples: each(backupDue),
    },
    ...backupFamilies(
      model.histories.flatMap((history) => {
        const figures = history.rows.findLast(({ entry }) => entry?.record.backup != null)?.entry
          ?.record.backup;
        return figures == null ? [] : [[names.ofSubject(history), figures] as const];
      }),
    ),
    ...objectiveFamilies(model, names),
    {
      name: "firedrill_open_findings",
      help: "Open findings of reviews.",
      samples: countFindings(() => true),
    },
    {
      name: "firedrill_overdue_findings",
      help: "Open review findings that are overdue.",
      samples: countFindings(({ overdueDays }) => overdueDays !== null),
    },
    {
      name: "firedrill_left_broken_runs",
      help: "Runs that ended with something still broken.",
      samples: [[{}, model.leftBroken.length]],
    },
    {
      name: "firedrill_index_problems",
      help: "Damaged or unreadable records in the reports folder and its ledger.",
      samples: [[{}, model.problems.length]],
    },
  ];
  return metricsText(families);
}

function byOutcome(
  { histories }: IndexModel,
  names: Labeller,
  value: (history: PlaybookHistory, outcome: (typeof OUTCOMES)[number]) => number | null,
): Family["samples"] {
  return histories.flatMap((history) =>
    OUTCOMES.flatMap((outcome): Family["samples"] => {
      const found = value(history, outcome);
      return found === null ? [] : [[{ ...names.ofSubject(history), outcome }, found]];
    }),
  );
}

/** The newest value of each objective with its bounds and limit. Durations are in seconds. */
function objectiveFamilies({ histories }: IndexModel, names: Labeller): readonly Family[] {
  const newest = histories.flatMap((history) =>
    history.objectives.flatMap(({ id, points }) => {
      const own = points.filter((point) => point.objective !== undefined);
      // A refusal must not silence the alert on a missed objective.
      const objective = (own.findLast(({ row }) => row.hasResult) ?? own.at(-1))?.objective;
      if (objective === undefined) return [];
      // Deleting a failed run's folder must not bring the pass before it back.
      const isOutdated =
        history.lastResult?.entry === null && history.lastResult.outcome === "failed";
      if (isOutdated && objective.verdict === "met") return [];
      return [
        {
          objective,
          labels: {
            ...names.ofSubject(history),
            objective: names.of(`objective of ${history.playbook}`, id),
          },
        },
      ];
    }),
  );
  const samples = (
    inSeconds: boolean,
    value: (objective: ObjectiveSummary) => number | null,
  ): Family["samples"] =>
    newest.flatMap(({ objective, labels }): Family["samples"] => {
      const found = SECONDS.has(objective.kind) === inSeconds ? value(objective) : null;
      return found === null
        ? []
        : [[labels, inSeconds ? Math.round(found * 1000) / 1_000_000 : found]];
    });
  const verdict = (wanted: ObjectiveSummary["verdict"]) => (objective: ObjectiveSummary) =>
    objective.verdict === wanted ? 1 : 0;
  const both = (value: (objective: ObjectiveSummary) => number | null): Family["samples"] =>
    newest.flatMap(({ objective, labels }): Family["samples"] => {
      const found = value(objective);
      return found === null ? [] : [[labels, found]];
    });
  return [
    {
      name: "firedrill_recovery_seconds",
      help: "Measured time of an objective in its latest run.",
      samples: samples(true, ({ value }) => value),
    },
    {
      name: "firedrill_recovery_low_seconds",
      help: "Lower bound of the measured time.",
      samples: samples(true, ({ low }) => low),
    },
    {
      name: "firedrill_recovery_high_seconds",
      help: "Upper bound of the measured time.",
      samples: samples(true, ({ high }) => high),
    },
    {
      name: "firedrill_objective_limit_seconds",
      help: "Promised limit of a timed objective.",
      samples: samples(true, ({ limit }) => limit),
    },
    {
      name: "firedrill_objective_value",
      help: "Measured value of an objective that is not a duration: writes lost, or a share from 0 to 1.",
      samples: samples(false, ({ value }) => value),
    },
    {
      name: "firedrill_objective_limit",
      help: "Promised limit of an objective that is not a duration.",
      samples: samples(false, ({ limit }) => limit),
    },
    {
      name: "firedrill_objective_met",
      help: "1 when the objective was met in its latest run, else 0; inconclusive is not met.",
      samples: both(verdict("met")),
    },
    {
      name: "firedrill_objective_missed",
      help: "1 when the objective was missed in its latest run, else 0.",
      samples: both(verdict("missed")),
    },
  ];
}

/**
 * The end of the day on which it is due. A backup that never restored has been due since its first
 * rehearsal.
 */
function backupDue({ rows, cadence, lastPass, nextDue }: PlaybookHistory): number | null {
  if (cadence === null || !rows.some(({ entry }) => entry?.record.isRehearsal === true))
    return null;
  return unixSeconds(lastPass === null ? rows[0]?.startedAt : `${nextDue}T24:00:00Z`);
}

function unixSeconds(iso: string | undefined): number | null {
  const ms = iso === undefined ? Number.NaN : Date.parse(iso);
  return Number.isFinite(ms) ? ms / 1000 : null;
}

/**
 * Turns names into safe, short label values that stay unique, since two equal series make the file
 * invalid.
 */
class Labeller {
  readonly #given = new Map<string, string>();
  readonly #taken = new Set<string>();

  /**
   * Empty labels are left out, because Prometheus treats them as absent.
   */
  ofSubject({ playbook, target, subject }: SubjectKey): Labels {
    return {
      playbook: this.of("playbook", playbook),
      ...(target !== "" && { target: this.of("target", target) }),
      ...(subject !== "" && { subject: this.of("subject", subject, MAX_SUBJECT_LENGTH) }),
    };
  }

  of(space: string, name: string, longest: number = MAX_LABEL_LENGTH): string {
    const key = JSON.stringify([space, name]);
    const known = this.#given.get(key);
    if (known !== undefined) return known;
    const start = oneLine(name, longest);
    let label = start;
    for (let copy = 2; this.#taken.has(JSON.stringify([space, label])); copy++)
      label = `${start} (${copy})`;
    this.#given.set(key, label);
    this.#taken.add(JSON.stringify([space, label]));
    return label;
  }
}
