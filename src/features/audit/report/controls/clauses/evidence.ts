// The kinds of evidence that clauses point to, and how each is recognised in a run or an exercise.
import type { Scenario } from "../../../../../core/drill.ts";
import { type Message, say } from "../../../../../text/say.ts";
import type { IndexExercise } from "../../history/exercises.ts";
import type { ReviewSummary } from "../../history/findings.ts";
import { injectsFault, type Topics } from "../attempts.ts";
import type { RunTrait } from "../traits.ts";

export interface EvidenceKind {
  readonly title: Message;
  readonly inRun?: (run: Topics) => boolean;
  /** Statements by the exercise's authors, which Firedrill does not check. */
  readonly stated?: (exercise: IndexExercise) => readonly string[];
  readonly inReview?: (review: ReviewSummary) => boolean;
}

function scenario(id: Scenario, title: Message): EvidenceKind {
  return { title, inRun: ({ drills }) => drills.some((drill) => drill.scenario === id) };
}

function trait(id: RunTrait, title: Message): EvidenceKind {
  return { title, inRun: ({ traits }) => traits.includes(id) };
}

function objectiveEvidence(kind: string, title: Message): EvidenceKind {
  return {
    title,
    inRun: ({ objectives }) => objectives.some((each) => each.startsWith(kind)),
  };
}

export const SCENARIOS: Readonly<Record<Scenario, EvidenceKind>> = {
  component: scenario("component", say`Component failure`),
  machine: scenario("machine", say`Machine loss`),
  site: scenario("site", say`Site loss`),
  power: scenario("power", say`Power loss and cold start`),
  network: scenario("network", say`Network failure`),
  data: scenario("data", say`Data loss or corruption`),
  // A rebuild tests a backup too.
  backup: { title: say`Backup test`, inRun: ({ drills }) => !drills.every(injectsFault) },
  overload: scenario("overload", say`Overload or full storage`),
  dependency: scenario("dependency", say`Dependency outage`),
  change: scenario("change", say`Maintenance or misconfiguration`),
};

export const EVIDENCE = {
  ...SCENARIOS,
  fault: {
    title: say`Drills with a real fault`,
    inRun: ({ drills }) => drills.some(injectsFault),
  },
  restore: {
    title: say`Restore from a backup`,
    inRun: ({ drills, traits }) =>
      drills.some((drill) => drill.restoresBackup === true) || traits.includes("restored"),
  },
  restoredData: trait("restoredDataChecked", say`Restored data compared with acknowledged writes`),
  redundancy: {
    title: say`Switch-over to redundant capacity, or redundancy regained`,
    inRun: ({ traits }) => traits.includes("redundancyRestored") || traits.includes("switchedOver"),
  },
  normal: trait("normalRestored", say`Return to normal checked`),
  journal: trait("journalSealed", say`Sealed journal`),
  rto: objectiveEvidence("rto", say`Recovery time compared with a limit`),
  rpo: objectiveEvidence("rpo", say`Data loss compared with a limit`),
  alarm: objectiveEvidence("detection", say`Time to alarm compared with a limit`),
  scenario: { title: say`Exercise scenario`, stated: ({ stated }) => stated.scenario },
  risk: { title: say`Risk behind the scenario`, stated: ({ stated }) => stated.risk },
  participants: { title: say`Participants and roles`, stated: ({ stated }) => stated.participants },
  absent: { title: say`People absent on purpose`, stated: ({ stated }) => stated.absent },
  providers: { title: say`Providers concerned`, stated: ({ stated }) => stated.providers },
  assumptions: { title: say`Assumptions to test`, stated: ({ stated }) => stated.assumptions },
  recoveryPlan: { title: say`Recovery plan revision`, stated: ({ stated }) => stated.recoveryPlan },
  review: { title: say`Results reviewed`, inReview: ({ review }) => review !== undefined },
  reported: {
    title: say`Review states who received the results`,
    inReview: ({ review }) => review?.reportedTo != null,
  },
  assigned: {
    title: say`Findings with an owner and a due date`,
    inReview: ({ findings = [] }) =>
      findings.some(({ owner, due }) => owner !== null && due !== null),
  },
  fixed: {
    title: say`Findings marked as fixed`,
    inReview: ({ findings = [] }) => findings.some(({ status }) => status === "fixed"),
  },
} as const satisfies Record<string, EvidenceKind>;

export type EvidenceId = keyof typeof EVIDENCE;
