// The regression gate's result: every objective of every drill, against its baseline.
import type { Source } from "../../../core/records/source.ts";
import { badness } from "../../../report/run/objective-value.ts";
import { say, type Text } from "../../../text/say.ts";
import type { Branch } from "./baseline.ts";
import type { GateRun, Reading } from "./gate-run.ts";
import {
  FALSE_ALARMS,
  type Figure,
  type Judgement,
  judgeFigures,
  type Point,
  quantile,
  toBadness,
} from "./judge.ts";
import { DEFAULT_MIN_CHANGE, type MinChange } from "./min-change.ts";

export interface GateRules {
  readonly minChange: MinChange;
  /** The number of newest baseline runs to use for each drill. */
  readonly baselineRuns: number;
}

export const DEFAULT_RULES: GateRules = { minChange: DEFAULT_MIN_CHANGE, baselineRuns: 20 };

/**
 * The gate's verdicts, the most important first. A gate that could not look at everything never
 * says "no change".
 */
export const VERDICTS = ["worse", "not-compared", "too-few-runs", "better", "no-change"] as const;
export type GateVerdict = (typeof VERDICTS)[number];

/** The repetitions of one drill. Runs come oldest first. */
export interface DrillRuns {
  readonly runs: readonly [GateRun, ...GateRun[]];
  readonly baseline: readonly GateRun[];
  readonly branch: Branch;
  /** The reason why `baseline` is empty. */
  readonly missing: Text | null;
}

export interface ComparedObjective extends Figure, Omit<Judgement, "verdict" | "chance" | "level"> {
  /** The playbook, with the parameters that tell it from its other drills in this gate. */
  readonly drill: string;
  readonly objective: string;
  readonly verdict: GateVerdict;
  /** The reason why it was not compared. */
  readonly why: Text | null;
  readonly chance: number | null;
  readonly level: number | null;
  readonly baselineMedian: Reading["value"];
  readonly median: Reading["value"];
}

export interface Comparison extends GateRules {
  readonly schema: "firedrill.dev/comparison/v1";
  readonly verdict: GateVerdict;
  /** The folder or bucket of the baseline. */
  readonly baseline: string;
  readonly source: Source | null;
  readonly falseAlarms: number;
  readonly drills: readonly {
    readonly drill: string;
    readonly playbook: string;
    /** AREA/NAME for a shipped playbook. */
    readonly displayName: string;
    readonly parameters: GateRun["parameters"];
    readonly machine: string;
    readonly branch: Branch;
    readonly runs: number;
    readonly notPassed: number;
    readonly baselineRuns: number;
  }[];
  readonly objectives: readonly ComparedObjective[];
  /** Stored runs, or a whole baseline, that could not be read. */
  readonly problems: readonly Text[];
}

export function compareDrills(
  drills: readonly DrillRuns[],
  rules: GateRules,
  about: Pick<Comparison, "baseline" | "problems">,
): Comparison {
  const firsts = drills.map(({ runs }) => runs[0]);
  const figures = drills.flatMap((each) => listFigures(each, nameDrill(each.runs[0], firsts)));
  const judged = judgeFigures(
    figures.filter(({ why }) => why === null),
    rules.minChange,
    rules.baselineRuns,
  );
  const objectives = figures.map((figure): ComparedObjective => {
    const found = judged.find(({ runs }) => runs === figure.runs) ?? { ...figure, ...NOT_COMPARED };
    return {
      ...found,
      baselineMedian: median(figure.kind, figure.baseline.slice(found.outdated)),
      median: median(figure.kind, figure.runs),
    };
  });
  const isFound = (wanted: GateVerdict): boolean =>
    objectives.some(({ verdict }) => verdict === wanted);
  return {
    schema: "firedrill.dev/comparison/v1",
    verdict: VERDICTS.find(isFound) ?? "not-compared",
    ...about,
    source: firsts[0]?.source ?? null,
    minChange: rules.minChange,
    baselineRuns: rules.baselineRuns,
    falseAlarms: FALSE_ALARMS,
    drills: drills.map(({ runs, baseline, branch }) => ({
      drill: nameDrill(runs[0], firsts),
      playbook: runs[0].playbook,
      displayName: runs[0].displayName,
      parameters: runs[0].parameters,
      machine: runs[0].machine,
      branch,
      runs: runs.length,
      notPassed: runs.filter(({ hasPassed }) => !hasPassed).length,
      baselineRuns: baseline.length,
    })),
    objectives,
  };
}

/** Names the drills for people. JSON keeps the stored names. */
export function withDisplayNames(comparison: Comparison): Comparison {
  const { drills, objectives } = comparison;
  const names = new Map(
    drills.map(({ drill, playbook, displayName }) => [
      drill,
      `${displayName}${drill.slice(playbook.length)}`,
    ]),
  );
  const rename = <Row extends { readonly drill: string }>(row: Row): Row => ({
    ...row,
    drill: names.get(row.drill) ?? row.drill,
  });
  return { ...comparison, drills: drills.map(rename), objectives: objectives.map(rename) };
}

const NOT_COMPARED = {
  verdict: "not-compared",
  chance: null,
  level: null,
  outdated: 0,
  needs: null,
} as const;

function listFigures({ runs, baseline, missing }: DrillRuns, drill: string) {
  const readings = runs.flatMap((run) => run.readings);
  return [...Map.groupBy(readings, readingKey)].flatMap(([key, [first]]) => {
    if (first === undefined) return [];
    const toPoint = ({ run, readings: own }: GateRun): Point => {
      const { value = "unmeasured", resolution = 0 } =
        own.find((each) => readingKey(each) === key) ?? {};
      return { run, value, resolution };
    };
    const before = baseline.map(toPoint);
    const isNew = before.every(({ value }) => value === "unmeasured");
    const why = missing ?? (isNew ? say`no run of the baseline measured this objective` : null);
    const { objective, kind } = first;
    return [{ drill, objective, kind, why, baseline: before, runs: runs.map(toPoint) }];
  });
}

function readingKey({ objective, definition }: Reading): string {
  return `${objective} ${definition}`;
}

function median(kind: Figure["kind"], points: readonly Point[]): Reading["value"] {
  const middle = quantile(toBadness(kind, points), 0.5);
  if (Number.isNaN(middle)) return "unmeasured";
  // `badness` is its own inverse.
  return middle === Infinity ? "never" : badness(kind, middle);
}

/** Adds parameters in turn, as long as each tells the drill from more of the others. */
function nameDrill(run: GateRun, all: readonly GateRun[]): string {
  const parts = [run.playbook];
  let alike = all.filter((other) => other !== run && other.playbook === run.playbook);
  const countValues = (name: string): number =>
    new Set([run, ...alike].map(({ parameters }) => parameters[name])).size;
  for (const name of Object.keys(run.parameters).toSorted(
    (a, b) => countValues(b) - countValues(a),
  )) {
    if (countValues(name) === 1) continue;
    parts.push(`${name}=${run.parameters[name] ?? ""}`);
    alike = alike.filter(({ parameters }) => parameters[name] === run.parameters[name]);
  }
  return [...parts, ...(alike.length > 0 ? [`(${run.target}, ${run.machine})`] : [])].join(" ");
}
