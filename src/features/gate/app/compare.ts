// The regression gate: finds each drill's baseline, and compares the new runs with it.

import { COMPARED_RUNS } from "../../../app/baseline-runs.ts";
import type { Io } from "../../../app/io.ts";
import { errorDetails, FiredrillError } from "../../../core/errors.ts";
import { EXIT } from "../../../core/outcome.ts";
import { say, type Text } from "../../../text/say.ts";
import { MAX_CONCURRENT } from "../../offsite/records.ts";
import {
  type Branch,
  baselineBranches,
  drillKey,
  explainNoBaseline,
  findDifference,
  isOfBranch,
} from "../report/baseline.ts";
import {
  type ComparedObjective,
  type Comparison,
  compareDrills,
  DEFAULT_RULES,
  type DrillRuns,
  type GateRules,
} from "../report/comparison.ts";
import type { GateRun } from "../report/gate-run.ts";
import { toBadness } from "../report/judge.ts";
import { parseMinChange } from "../report/min-change.ts";
import { checkPlace, openStoredRuns, readAll, type StoredRun } from "./stored-runs.ts";

export interface Gate extends GateRules {
  /** The folder or bucket with the baseline. */
  readonly place: string;
  readonly branch: string | undefined;
}

export interface GateOptions {
  readonly minChange?: readonly string[] | undefined;
  readonly baselineBranch?: string | undefined;
  readonly baselineRuns?: number | undefined;
}

export interface GateResult {
  readonly comparison: Comparison;
  readonly exitCode: number;
}

/**
 * Checks the baseline's place and the gate's options. Call this before any drill runs. Throws
 * USAGE.
 */
export function prepareGate(io: Io, place: string, options: GateOptions): Gate {
  checkPlace(io, place);
  return {
    place,
    branch: options.baselineBranch,
    minChange: parseMinChange(options.minChange ?? []),
    baselineRuns: options.baselineRuns ?? DEFAULT_RULES.baselineRuns,
  };
}

type Repetitions = DrillRuns["runs"];

/**
 * Compares the runs, drill by drill. `runs` come oldest first. They may be stored with the
 * baseline, and are never part of it.
 */
export async function compareWithBaseline(
  io: Io,
  runs: readonly GateRun[],
  gate: Gate,
): Promise<GateResult> {
  const drills = [...Map.groupBy(runs, drillKey).values()].flatMap(([first, ...more]) =>
    first === undefined ? [] : [[first, ...more] as const],
  );
  const compare = (found: readonly DrillRuns[], problems: readonly Text[]): Comparison =>
    compareDrills(found, gate, { baseline: gate.place, problems });
  const withoutBaseline = (missing: Text): readonly DrillRuns[] =>
    drills.map((own) => ({ runs: own, baseline: [], branch: null, missing }));
  try {
    using stored = await openStoredRuns(io, gate.place);
    const own = new Set(runs.map(({ run }) => run));
    const others = stored.runs?.filter(({ run }) => !own.has(run));
    const found =
      others === undefined
        ? withoutBaseline(say`there is no folder "${gate.place}"`)
        : await findBaselines(drills, others, gate);
    const comparison = compare(found, stored.problems);
    const isUnreadable = others?.length === 0 && stored.problems.length > 0;
    return { comparison, exitCode: isUnreadable ? EXIT.inconclusive : chooseExitCode(comparison) };
  } catch (error) {
    io.interrupted.throwIfAborted();
    if (!(error instanceof FiredrillError)) throw error;
    const found = withoutBaseline(say`the baseline could not be read`);
    return { comparison: compare(found, [errorDetails(error)]), exitCode: EXIT.inconclusive };
  }
}

/** A baseline that is missing or too short only warns, because no pull request can cure that. */
function chooseExitCode({ verdict, objectives }: Comparison): number {
  if (verdict === "worse") return EXIT.failed;
  return objectives.length === 0 || objectives.some(lacksNewRuns) ? EXIT.inconclusive : EXIT.passed;
}

/** If both sides are short, the default number of new runs is enough: the baseline has to grow. */
function lacksNewRuns({ needs, kind, runs, baseline, outdated }: ComparedObjective): boolean {
  const measured = toBadness(kind, runs).length;
  if (needs === null || needs.runs <= measured) return false;
  return (
    measured < COMPARED_RUNS || needs.baseline <= toBadness(kind, baseline.slice(outdated)).length
  );
}

/** After a playbook has changed, no stored run fits, and a bucket may hold thousands. */
const MAX_READS_PER_WANTED_RUN = 25;

async function findBaselines(
  drills: readonly Repetitions[],
  stored: readonly StoredRun[],
  gate: Gate,
): Promise<readonly DrillRuns[]> {
  const found: DrillRuns[] = [];
  for (const runs of drills) {
    const siblings = drills.filter(([{ playbook }]) => playbook === runs[0].playbook).length;
    const maxReads = MAX_READS_PER_WANTED_RUN * gate.baselineRuns * siblings;
    found.push(await findBaseline(runs, stored, gate, maxReads));
  }
  return found;
}

async function findBaseline(
  runs: Repetitions,
  stored: readonly StoredRun[],
  gate: Gate,
  maxReads: number,
): Promise<DrillRuns> {
  const drill = runs.find(({ layout }) => layout !== null) ?? runs[0];
  const branches = baselineBranches(drill.source, gate.branch);
  const fits = (run: GateRun): boolean =>
    findDifference(drill, run) === null && run.readings.some(({ value }) => value !== "unmeasured");
  const readBranch = async (branch: Branch): Promise<readonly GateRun[]> => {
    const waiting = stored
      .filter(({ playbook, source }) => playbook === drill.playbook && isOfBranch(source, branch))
      .slice(0, maxReads);
    const read: GateRun[] = [];
    while (waiting.length > 0 && read.filter(fits).length < gate.baselineRuns)
      read.push(...(await readAll(waiting.splice(0, MAX_CONCURRENT))));
    return read;
  };
  const unfit: GateRun[] = [];
  for (const branch of branches) {
    const read = await readBranch(branch);
    const baseline = read.filter(fits).slice(0, gate.baselineRuns).toReversed();
    if (baseline.length > 0) return { runs, baseline, branch, missing: null };
    unfit.push(...read);
  }
  const missing = explainNoBaseline(drill, stored, unfit, branches);
  return { runs, baseline: [], branch: null, missing };
}
