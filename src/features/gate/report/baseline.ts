// Which stored runs may serve as a drill's baseline, and why the others may not.
import type { Source } from "../../../core/records/source.ts";
import { abbreviateList, distinctTexts, joinTexts, listNames } from "../../../text/lists.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import { stableStringify } from "../../../util/json.ts";
import type { GateRun } from "./gate-run.ts";

/** A branch, or null for runs that name none. */
export type Branch = string | null;

/**
 * The branches to look for, best first. In CI, runs without a branch are no baseline, because they
 * may be those of pull requests.
 */
export function baselineBranches(source: Source | null, named?: string): readonly Branch[] {
  if (named !== undefined) return [named];
  const usual = new Set([source?.base ?? [], "main", "master"].flat());
  return source === null ? [...usual, null] : [...usual];
}

export function isOfBranch(source: Source | null, branch: Branch): boolean {
  if (branch === null) return source === null;
  return source?.branch === branch && source.isPullRequest !== true;
}

/** Runs with the same key are repetitions of one drill. */
export function drillKey(run: GateRun): string {
  const {
    playbook,
    playbookDigest,
    specDigest = playbookDigest,
    parameters,
    target,
    machine,
  } = run;
  return stableStringify({ playbook, specDigest, parameters, target, machine });
}

/** The first reason why `stored` is not a run of the same drill as `run`; null if it is one. */
export function findDifference(run: GateRun, stored: GateRun): Difference | null {
  const names = [...new Set([run, stored].flatMap(({ parameters }) => Object.keys(parameters)))];
  const changed = names.filter((name) => run.parameters[name] !== stored.parameters[name]);
  if (stored.playbook !== run.playbook) return { distance: Infinity, text: "" };
  const hasSameSpec = run.specDigest !== undefined && stored.specDigest === run.specDigest;
  if (!hasSameSpec && stored.playbookDigest !== run.playbookDigest)
    return { distance: 1000, text: say`another version of the playbook` };
  if (changed.length > 0) {
    const pairs = changed.map((name) => `${name}=${stored.parameters[name] ?? ""}`);
    return { distance: changed.length, text: say`other parameters (${abbreviateList(pairs)})` };
  }
  if (stored.target !== run.target)
    return { distance: 0, text: say`another target (${stored.target}, not ${run.target})` };
  if (stored.machine !== run.machine)
    return {
      distance: 0,
      text: say`another class of machine (${stored.machine}, not ${run.machine})`,
    };
  const layouts = [run.layout, stored.layout].flatMap((each) =>
    each ? stableStringify(each) : [],
  );
  return new Set(layouts).size > 1
    ? { distance: 0, text: say`a cluster with another number of members or components` }
    : null;
}

interface Difference {
  /** The nearest stored runs explain best why there is no baseline. */
  readonly distance: number;
  readonly text: Text;
}

/** A stored run that is listed, and may not have been read. */
export interface ListedRun {
  readonly playbook: string;
  readonly source: Source | null;
}

/**
 * Says why a run has no baseline. `read` are the playbook's stored runs on those branches, of which
 * none is comparable.
 */
export function explainNoBaseline(
  run: GateRun,
  listed: readonly ListedRun[],
  read: readonly GateRun[],
  branches: readonly Branch[],
): Text {
  const differences = read.flatMap((stored) => findDifference(run, stored) ?? []);
  if (differences.length > 0) {
    const nearest = Math.min(...differences.map(({ distance }) => distance));
    const texts = differences.flatMap(({ distance, text }) => (distance === nearest ? text : []));
    return say`the baseline's runs have ${joinTexts(distinctTexts(texts).slice(0, 2), ";")}`;
  }
  if (read.length > 0) return say`no run of the baseline measured anything`;
  if (listed.length === 0) return say`the baseline has no earlier runs`;
  const same = listed.filter(({ playbook }) => playbook === run.playbook);
  if (same.length === 0) {
    const others = [...new Set(listed.map(({ playbook }) => playbook))];
    return say`the baseline has only runs of other playbooks (${abbreviateList(others)})`;
  }
  const wanted = listNames(branches.filter((branch) => branch !== null));
  const origins = abbreviateList(distinctTexts(same.map(({ source }) => originText(source))));
  return say`the baseline has no run from these branches: ${wanted}. It has ${counted(same.length, "run")} from: ${origins}`;
}

function originText(source: Source | null): Text {
  if (source?.isPullRequest === true) return say`pull requests`;
  return source?.branch ?? say`no recorded branch`;
}
