// Folds an exercise's journal and its run records into one record. A drill that did not run never
// counts as passed.
import { lostWrites } from "../../../core/data/data-ledger.ts";
import { exitCode, type Outcome } from "../../../core/outcome.ts";
import { tallyDrills } from "../../../core/records/drill-status.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { sentence, storedEnglish } from "../../../text/layout.ts";
import { say, type Text } from "../../../text/say.ts";
import { haveSameFollower, runbookTimes } from "../../runbooks/measure/compare.ts";
import {
  type DrillProgress,
  drillProgress,
  type ExerciseEvents,
  lastStep,
  type PauseCause,
} from "../core/records/exercise.ts";
import type { DrillRecord, FoldedExercise } from "../core/records/exercise-record.ts";
import { foldCheck } from "./check.ts";
import { type Deaths, describeFault } from "./death.ts";
import { foldLimits } from "./limits.ts";
import { proposeFindings } from "./proposals.ts";
import { exerciseTimeline } from "./timeline.ts";

/** Run records by id, each up to the point pinned in the exercise's journal. */
export type Runs = ReadonlyMap<string, RunRecord>;

export function foldExercise(
  events: ExerciseEvents,
  journalHead: string,
  runs: Runs,
  deaths: Deaths = new Map(),
): FoldedExercise {
  const [{ ts: startedAt, data: started }] = events;
  const { id, plan, previous, notPlanned } = started;
  const { name, brief, target, plannedBy, plannedAt } = plan;
  const earlier = new Map(
    [...Map.groupBy(previous?.drills ?? [], ({ playbook }) => playbook)].map(([key, same]) => [
      key,
      [...same],
    ]),
  );
  const drills = drillProgress(events).map((each) => {
    const drill = foldDrill(each, runs);
    const before = earlier.get(drill.playbook)?.shift() ?? null;
    return { ...drill, before: before !== null && haveSameFollower(before, drill) ? before : null };
  });
  const last = lastStep(events);
  const pause = last.type === "exercise.paused" ? last.data : null;
  const unfinished = pause === null ? "open" : "paused";
  const state = last.type === "exercise.finished" ? "finished" : unfinished;
  const outcome = state === "open" ? "inconclusive" : exerciseOutcome(drills, pause?.cause ?? null);
  const leftBroken = pause?.cause === "broken";
  const sessions = events.flatMap(({ data }) => ("approval" in data ? [data] : []));
  const signedBy = listKeys(sessions.map((each) => each.signedBy));
  const check = foldCheck(events);
  const leftOut = plan.leftOut.map((each) => ({ ...each, title: storedEnglish(each.title) }));
  const ending =
    state === "open"
      ? say`The exercise is still running, or its runner died.`
      : pause && PAUSE_TEXT[pause.cause](pause.why);
  const tally = [...deaths.values()]
    .flatMap(({ faults }) => faults)
    .reduce(
      (text, fault) =>
        say`${text} ${sentence(say`the runner died, and ${describeFault(fault)}`)}{@sentences}`,
      tallyDrills(drills, leftOut.length),
    );
  return {
    schema: "firedrill.dev/exercise/v1",
    id,
    name,
    title: storedEnglish(plan.title),
    brief,
    target,
    plannedBy,
    plannedAt,
    planDigest: started.digest,
    journalHead,
    startedAt,
    endedAt: last.ts,
    state,
    operators: [...new Set(sessions.map(({ by, approval }) => approval?.operator.name ?? by))],
    approvers: [...new Set(sessions.flatMap(({ approval }) => approval?.approver.name ?? []))],
    ...(signedBy.length > 0 && { signedBy }),
    ...(check && { check }),
    outcome,
    leftBroken,
    exitCode: exitCode({ outcome, leftBroken, byGuard: pause?.cause !== "stopped" }),
    verdict: ending === null ? tally : say`${sentence(ending)} ${tally}{@sentences}`,
    drills,
    leftOut,
    ...(notPlanned && { notPlanned }),
    previous,
    proposals: proposeFindings(
      { drills, leftOut, brief, ...(check && { check }) },
      events,
      runs,
      deaths,
    ),
    timeline: exerciseTimeline(events, runs, deaths),
  };
}

/** Empty if it is unknown whether all of it was signed. */
function listKeys(keys: readonly (string | null | undefined)[]): readonly (string | null)[] {
  if (keys.includes(undefined) && !keys.includes(null)) return [];
  return [...new Set(keys)].filter((key) => key !== undefined);
}

const PAUSE_TEXT: Readonly<Record<PauseCause, (why: Text) => Text>> = {
  broken: (why) => why,
  incident: (why) => say`a real failure stopped the exercise: ${why}`,
  stopped: (why) => say`the exercise was stopped (${why})`,
  guard: (why) => say`the exercise stopped: ${why}`,
  error: (why) => say`the exercise stopped: ${why}`,
};

function foldDrill(
  { drill, planned, state, runs: ids }: DrillProgress,
  runs: Runs,
): Omit<DrillRecord<Text>, "before"> {
  const run = state === "done" ? (ids.at(-1) ?? null) : null;
  const record = runs.get(run ?? "");
  const objectives = record === undefined || record.outcome === "refused" ? [] : record.objectives;
  const listVictims = (
    steps: readonly { readonly victims: readonly string[] }[],
  ): readonly string[] => [...new Set(steps.flatMap(({ victims }) => victims))];
  const limits = foldLimits(planned, objectives, record?.run.objectives ?? []);
  const exampleLimits = limits.filter(
    ({ origin, result }) => origin === "default" && result !== null,
  ).length;
  const unjudged = {
    waiting: "not run",
    running: "interrupted",
    interrupted: "interrupted",
    skipped: "skipped",
    done: "error",
  } as const;
  return {
    drill,
    playbook: planned.plan.playbook.name,
    title: storedEnglish(planned.title),
    status: record?.outcome ?? unjudged[state],
    run,
    attempts: ids.filter((id) => id !== run),
    victims: listVictims(record?.steps.filter(({ acts }) => acts.length > 0) ?? []),
    plannedVictims: listVictims(planned.plan.steps),
    objectives,
    limits,
    ...(exampleLimits > 0 && { exampleLimits }),
    recoveriesMs: Object.fromEntries(
      objectives.flatMap(({ spec, measuredValue, unseen, verdict }) =>
        spec.promise.kind === "rto" && measuredValue !== null && verdict !== "inconclusive"
          ? [[spec.id, unseen === true ? 0 : measuredValue]]
          : [],
      ),
    ),
    lostWrites: record == null ? null : lostWrites(record),
    ...(record?.runbooks && { runbooks: record.runbooks.map(runbookTimes) }),
  };
}

/**
 * A skipped drill is an operator's decision, shown in the report, and doesn't fail the exercise.
 */
function exerciseOutcome(drills: readonly DrillRecord<Text>[], cause: PauseCause | null): Outcome {
  if (cause === "broken") return "failed";
  if (cause === "error") return "error";
  if (cause !== null) return "aborted";
  const statuses = drills.map(({ status }) => status).filter((status) => status !== "skipped");
  if (statuses.includes("failed")) return "failed";
  if (statuses.length === 0) return "inconclusive";
  return (
    (["passed", "refused"] as const).find((outcome) =>
      statuses.every((status) => status === outcome),
    ) ?? "inconclusive"
  );
}
