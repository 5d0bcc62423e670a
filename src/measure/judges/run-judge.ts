// A feature's part in a run's verdict, findings and record. Every member is pure.

import type { DataLedgerCheck } from "../../core/data/data-ledger.ts";
import type { ObjectiveSpec } from "../../core/objective.ts";
import type { NotChecked } from "../../core/records/not-checked.ts";
import type { ObjectiveResult, RunRecord, StepResult } from "../../core/records/record.ts";
import type { Text } from "../../text/say.ts";
import type { Checked, Checkers } from "../checkers/checker.ts";
import type { Draft } from "../findings/draft.ts";
import type { Collected } from "../fold/collect.ts";
import type { Evidence } from "../recovery.ts";

export interface RunJudge {
  /** The lowest comes first, and those without one last. Stored reports depend on the order. */
  readonly rank?: number;
  /** Called for every run, also one without the feature's events. */
  readonly assess: (
    collected: Collected,
    evidence: Evidence,
    judgeObjective: ObjectiveJudge,
  ) => Opinion;
  /** May replace the playbook's objectives with more specific ones, before anything is judged. */
  readonly refineObjectives?: (
    collected: Collected,
    evidence: Evidence,
  ) => readonly ObjectiveSpec[];
  /** May void an objective's result before the core names who caused the recovery. */
  readonly reviewBeforeCredit?: Review;
  /** The same, afterwards. */
  readonly reviewAfterCredit?: Review;
  /** Renders its fields of the record. Required if they hold a `Text`. */
  readonly printFields?: (
    record: RunRecord<Text>,
    print: (text: Text) => string,
  ) => Partial<RunRecord>;
}

/** Judges an objective as the core does. Undefined if it binds no fault. */
export type ObjectiveJudge = (
  spec: ObjectiveSpec,
  probeNames?: Evidence["probeNames"],
) => ObjectiveResult<Text> | undefined;

type Review = (
  result: ObjectiveResult<Text>,
  collected: Collected,
  evidence: Evidence,
) => ObjectiveResult<Text>;

/** One judge's assessment of one run. */
export interface Opinion {
  /** Their results stand even if an auto-undo timer interfered. */
  readonly directCheckers?: Checkers;
  /** Whether the drill was carried out. Reported before the objectives. */
  readonly methodCheckers?: Checkers;
  /** What the drill did to the cluster. Reported after the objectives. */
  readonly impactCheckers?: Checkers;
  /** Rewords an effect that failed or is unproved. It can't change the verdict. */
  readonly explainEffect?: Checked["explainEffect"];
  /** What is still broken. The run then can't pass. */
  readonly broken?: readonly Text[];
  /** The team's repairs, for the headline of a pass. Only the first judge with any is quoted. */
  readonly repairs?: readonly Text[];
  /** Repairs that failed or weren't tested, for the headline of any other outcome. */
  readonly failedRepairs?: readonly Text[];
  /** What a passed run has shown. Called only for a pass. */
  readonly listAchievements?: () => readonly Text[];
  /** Shown next to the headline, whatever the outcome. */
  readonly remarks?: readonly Text[];
  /** Bad news that belongs in the headline of a pass. */
  readonly caveats?: readonly Text[];
  /** Test rows that it judges itself. Its `limitations` then say what was not counted. */
  readonly ledgers?: readonly DataLedgerCheck[];
  /** The parts of its subject that nothing checked. They change no verdict. */
  readonly notChecked?: readonly NotChecked[];
  /** What the run does not show. */
  readonly limitations?: readonly Text[];
  /** Findings for the first screen, besides its checkers' results. They change no verdict. */
  readonly listDrafts?: (steps: readonly StepResult<Text>[]) => readonly Draft[];
  /** Whether its drafts report this result, which then gets no finding of its own. */
  readonly coversObjective?: (objective: ObjectiveResult<Text>) => boolean;
  /** Its fields of the record. */
  readonly recordFields?: (steps: readonly StepResult<Text>[]) => Partial<RunRecord<Text>>;
  /** The key that they follow, since run.json keeps its order. Defaults to "customers". */
  readonly fieldsAfter?: "steps" | "harms" | "remarks" | "customers";
}
