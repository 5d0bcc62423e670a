// What people have said about a runbook, after their corrections.
import type { EventOf, RunEvent } from "../../../core/records/event.ts";
import { type Amendment, ASSESSMENTS, type Stage } from "../core/records/runbook.ts";
import type { RunbookFacts } from "./facts.ts";

export function isAmendment(event: RunEvent): event is RunEvent & Amendment {
  return event.type === "runbook.corrected" || event.type === "runbook.assessed";
}

/** The first answer, which ended the stage, and then its corrections. The last one counts. */
export function listAnswers(
  { events }: RunbookFacts,
  stage: Stage,
): readonly Extract<RunEvent, { type: "runbook.answered" | "runbook.corrected" }>[] {
  return events
    .filter((event) => event.type === "runbook.answered" || event.type === "runbook.corrected")
    .filter(({ data }) => data.stage === stage);
}

/** The worst of each person's latest assessment, so that no one is overruled by a later "yes". */
export function findAssessment(
  { events }: RunbookFacts,
  stage: number | null,
): EventOf<"runbook.assessed"> | undefined {
  const given = events
    .filter((event) => event.type === "runbook.assessed")
    .filter(({ data }) => data.stage === stage);
  const latest = [...new Map(given.map((event) => [event.data.by, event])).values()];
  const rank = ({ data }: EventOf<"runbook.assessed">): number => ASSESSMENTS.indexOf(data.answer);
  return latest.toSorted((a, b) => rank(a) - rank(b) || b.seq - a.seq)[0];
}
