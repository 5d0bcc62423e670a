// Decides whether a repair by people was the runbook's. They may amend their answers until the run
// ends, so only the whole journal can tell.
import type { EventOf } from "../../../core/records/event.ts";
import { commandBlocks } from "../../../core/runbook/document.ts";
import { say, type Text } from "../../../text/say.ts";
import type { Doubt, RunbookEnded, ShownStep, StageAnswer } from "../core/records/runbook.ts";
import { findAssessment, listAnswers } from "./answers.ts";
import type { RunbookFacts } from "./facts.ts";

/** Probes and checks need about this long to notice a repair. */
const NOTICED_WITHIN_MS = 2000;

export interface Denial extends Pick<RunbookEnded, "at"> {
  readonly result: "failed" | "untested";
  readonly because: Text;
}

interface TakenStep extends ShownStep, Pick<StageAnswer, "answer"> {
  readonly wasHealthy: boolean;
  readonly endedAtMs: number;
}

/** Empty for Firedrill's own steps and without `wasHealthy`; both keep the runner's result. */
function listTaken(facts: RunbookFacts): readonly TakenStep[] {
  const asked = facts.events.filter((event) => event.type === "runbook.asked");
  return facts.started.steps.flatMap((step) => {
    const wasHealthy = asked.find(({ data }) => data.stage === step.number)?.data.wasHealthy;
    const [first, ...corrections] = listAnswers(facts, step.number);
    if (wasHealthy === undefined || first === undefined) return [];
    const { answer } = (corrections.at(-1) ?? first).data;
    return { ...step, answer, wasHealthy, endedAtMs: first.atMs };
  });
}

function listReplaced(facts: RunbookFacts): readonly TakenStep[] {
  return listTaken(facts).filter(({ answer }) => answer === "other");
}

/** Says why the runbook gets no credit for the repair. Null if the runner's result stands. */
export function denyCredit(facts: RunbookFacts): Denial | null {
  const result = facts.ended?.result;
  if (result === undefined || result === "failed" || listTaken(facts).length === 0) return null;
  const failure = findReportedFailure(facts);
  if (failure !== null || result === "untested") return failure;
  const because = whyUntested(facts) ?? whyUnconfirmed(facts);
  return because === null ? null : { result: "untested", at: null, because };
}

function findReportedFailure(facts: RunbookFacts): Denial | null {
  for (const step of [...listReplaced(facts), null]) {
    const assessment = findAssessment(facts, step?.number ?? null)?.data;
    if (assessment?.answer !== "no") continue;
    const what =
      step === null
        ? say`people had to do more than it says`
        : say`people reported that step ${step.number} does not work as written`;
    return {
      result: "failed",
      at: step && { stage: step.number, line: step.line },
      because: assessment.note === undefined ? what : say`${what}: ${assessment.note}`,
    };
  }
  return null;
}

/** No assessment can make up for these. */
function whyUntested(facts: RunbookFacts): Text | null {
  const taken = listTaken(facts);
  // Steps before the first command, such as "page the on-call", repair nothing.
  const firstRepair = taken.find((step) => commandBlocks(step).length > 0)?.number ?? 1;
  const firstDone = taken.find(({ number, answer }) => answer === "done" && number >= firstRepair);
  if (firstDone === undefined) return say`no runbook step was followed as written`;
  const repair = taken.findLast(({ wasHealthy, answer }) => !wasHealthy && answer !== "skipped");
  if (repair?.answer === "other")
    return say`the cluster recovered because people used their own fix instead of step ${repair.number}`;
  return firstDone.wasHealthy
    ? say`the cluster was already healthy before any runbook step was followed`
    : null;
}

function whyUnconfirmed(facts: RunbookFacts): Text | null {
  const [doubt] = listDoubts(facts);
  if (doubt !== undefined)
    return say`${describeDoubt(doubt)}, and no one confirmed that the runbook works as written`;
  const isUnsure = [null, ...listReplaced(facts).map(({ number }) => number)].some(
    (stage) => findAssessment(facts, stage)?.data.answer === "unsure",
  );
  return isUnsure ? say`people were not sure that the runbook works as written` : null;
}

/** The doubts that people have yet to answer, in the order in which they are asked. */
export function listDoubts(facts: RunbookFacts): readonly Doubt[] {
  if (facts.ended?.result !== "repaired" || findReportedFailure(facts) !== null) return [];
  const { step } = facts.started;
  const ofSteps = listReplaced(facts)
    .filter(({ number }) => findAssessment(facts, number) === undefined)
    .map(({ number }): Doubt => ({ step, stage: number, kind: "replaced" }));
  const kind = whyUntested(facts) === null ? doubtWhole(facts, facts.ended.atMs) : null;
  return kind === null ? ofSteps : [...ofSteps, { step, stage: null, kind }];
}

/** An assessment settles only what happened before it. */
function doubtWhole(facts: RunbookFacts, endedAtMs: number): Doubt["kind"] | null {
  const { healthyAtMs, events } = facts;
  const assessment = events.findLast(
    ({ type, data }) => type === "runbook.assessed" && data.stage === null,
  );
  const assessedAtMs = assessment?.atMs ?? -Infinity;
  const lastStepMs =
    listTaken(facts).findLast(({ answer }) => answer !== "skipped")?.endedAtMs ?? 0;
  if (healthyAtMs === null && assessedAtMs < endedAtMs) return "unwatched";
  if (healthyAtMs !== null && healthyAtMs > Math.max(lastStepMs + NOTICED_WITHIN_MS, assessedAtMs))
    return "late";
  // A second person's late answer looks like a correction, and must not erase a deviation unseen.
  const hasErased = facts.started.steps.some(({ number }) => {
    const answers = listAnswers(facts, number);
    const last = answers.at(-1);
    if (last === undefined || last.data.answer === "other" || last.atMs <= assessedAtMs)
      return false;
    return answers.some(({ data }) => !["done", last.data.answer].includes(data.answer));
  });
  if (hasErased) return "corrected";
  // A note may say that a step did not work, though the answer beside it doesn't.
  const hasNote = listTaken(facts).some(({ number }) => {
    const last = listAnswers(facts, number).at(-1);
    return last?.data.answer === "done" && Boolean(last.data.note) && last.atMs > assessedAtMs;
  });
  return hasNote ? "noted" : null;
}

/** The question that people should answer now: the first doubt, once the runner has raised it. */
export function findOpenDoubt(
  runbooks: readonly RunbookFacts[],
): EventOf<"runbook.doubted"> | undefined {
  const [doubt] = runbooks.flatMap(listDoubts);
  const { events = [] } = runbooks.find(({ started }) => started.step === doubt?.step) ?? {};
  const last = events
    .filter((event) => event.type === "runbook.doubted" || event.type === "runbook.assessed")
    .findLast(({ data }) => data.stage === doubt?.stage);
  return last?.type === "runbook.doubted" ? last : undefined;
}

export function describeDoubt({ kind, stage }: Doubt): Text {
  switch (kind) {
    case "replaced":
      return say`people did something else in step ${stage ?? 0}`;
    case "late":
      return say`the cluster became healthy only after the last step`;
    case "unwatched":
      return say`the cluster was checked only after the last step`;
    case "noted":
      return say`people added a note to a step`;
    case "corrected":
      return say`a correction withdrew a deviation`;
  }
}
