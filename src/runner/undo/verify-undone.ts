// Verifies an undo by reading the cluster.

import { errorText } from "../../core/errors.ts";
import { type Op, opFacts, opSubject } from "../../core/operations/index.ts";
import {
  CHECKED_PLACES,
  type CheckedPlace,
  type UndoProblem,
} from "../../core/operations/undone.ts";
import type { Residue } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { joinTexts } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import { bestEffort } from "../../util/attempt.ts";
import { deadline, sleep } from "../../util/clock.ts";
import type { ActContext } from "../acts.ts";
import { announceWait } from "../announce-wait.ts";

/** Time that verification may wait for slow changes, such as a member joining or an election. */
const VERIFY_BUDGET_MS = 45_000;
/** Shorter wait after an operation has failed for good, when one read shows what is missing. */
const VERIFY_FAILED_MS = 5_000;
/** A restarted process is often just milliseconds from being ready. */
const FIRST_VERIFY_PAUSES_MS = [25, 50, 75, 100];
/** A process or a machine has one state, so a later operation on it overrides an earlier one. */
const LAST_COUNTS: ReadonlySet<CheckedPlace> = new Set(["member", "component", "power"]);

/** Waits until the cluster shows the result of these operations. Returns what is still wrong. */
export async function verifyUndone(
  context: ActContext,
  ops: readonly Op[],
  { hasFailed }: { readonly hasFailed: boolean },
  signal: AbortSignal,
): Promise<readonly Message[]> {
  const budgetMs = hasFailed ? VERIFY_FAILED_MS : VERIFY_BUDGET_MS;
  using budget = deadline(say`verifying the undo`, budgetMs, signal);
  let problems: readonly UndoProblem[] = [];
  using _waiting = announceWait(context, () =>
    problems.length === 0
      ? say`reading the cluster's state after the undo`
      : joinTexts(problems.map(problemMessage), ";"),
  );
  for (let attempt = 0; ; attempt++) {
    problems = await readUndoProblems(context, ops, budgetMs, signal);
    // After a failed operation, waiting won't help.
    const isPending = !hasFailed && problems.every((problem) => "pending" in problem);
    if (problems.length === 0 || (isPending ? signal : budget.signal).aborted)
      return problems.map(problemMessage);
    await bestEffort(sleep(FIRST_VERIFY_PAUSES_MS[attempt] ?? 250, signal));
  }
}

async function readUndoProblems(
  { target }: ActContext,
  ops: readonly Op[],
  withinMs: number,
  signal: AbortSignal,
): Promise<readonly UndoProblem[]> {
  using limit = deadline(say`reading the cluster's state after the undo`, withinMs, signal);
  try {
    const [view, residue] = await Promise.all([
      target.readState(limit.signal),
      target.residue([], limit.signal),
    ]);
    return undoProblems(ops, view, residue);
  } catch (error) {
    return [{ pending: say`could not verify the undo: ${errorText(error)}` }];
  }
}

/** Differences between the cluster and the state that these undo operations should produce. */
export function undoProblems(
  ops: readonly Op[],
  view: ClusterView,
  residue: readonly Residue[],
): readonly UndoProblem[] {
  return CHECKED_PLACES.flatMap((place) => {
    const all = ops.filter((op) => opFacts(op).undone?.place === place);
    const checked = LAST_COUNTS.has(place)
      ? [...new Map(all.map((op) => [opSubject(op), op])).values()]
      : all;
    return checked.flatMap((op) => opFacts(op).undone?.problems(op, { view, residue }) ?? []);
  });
}

export function problemMessage(problem: UndoProblem): Message {
  return "pending" in problem ? problem.pending : problem;
}
