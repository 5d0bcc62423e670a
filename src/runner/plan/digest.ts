import type { Plan } from "../../core/plan.ts";
import { sha256 } from "../../util/digest.ts";
import { stableStringify } from "../../util/json.ts";
import { NO_NEW_PODS } from "./blast-radius.ts";

/** Plans up to 0.4 have no listings. Their approvals cover the runbook's hash, and stay valid. */
export function asApproved(plan: Plan, approved: string | null): Plan {
  if (approved === null) return plan;
  const steps = plan.steps.map(({ runbookListings: _listings, ...step }) => step);
  return planDigest({ ...plan, steps }) === approved ? { ...plan, steps } : plan;
}

/**
 * SHA-256 of the plan, excluding its notes, affected nodes and workloads, maximum duration, needs
 * and command environment. A run is refused if its digest differs from the approved plan's.
 */
export function planDigest(plan: Plan): string {
  const {
    commands: _commands,
    needs: _needs,
    memberMachines: _memberMachines,
    unwatched: _unwatched,
    longestMs: _longestMs,
    prefersWatched: _prefersWatched,
    ...planned
  } = plan;
  const steps = plan.steps.map(
    ({
      notes: _notes,
      nodesDown: _nodesDown,
      membersApart: _membersApart,
      stands: _stands,
      prediction: _prediction,
      autoUndo: _autoUndo,
      undoesEarly: _undoesEarly,
      runbookProblems: _runbookProblems,
      runbookDoubts: _runbookDoubts,
      runbookTitles: _runbookTitles,
      ...step
    }) => ({
      ...step,
      // Up to 0.3 every node fault had these words, and plans that were approved then keep their
      // digest.
      blastRadius: step.blastRadius.replace(/(?<=\d nodes? )(cut off|down)$/, NO_NEW_PODS),
    }),
  );
  // Up to 0.2 this verb was plural for one member too, and plans that were approved then keep their
  // digest.
  return sha256(
    stableStringify({ ...planned, steps }).replace(
      /(?<=[" ]wait until \S+ )answers(?= Maintenance\.Status\(\))/g,
      "answer",
    ),
  );
}
