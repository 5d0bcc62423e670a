// Turns all that a run found into ranked findings. It changes no verdict.

import { isApiProbe } from "../../core/probe-traits.ts";
import type { FaultImpact } from "../../core/records/fault-impact.ts";
import { type Finding, rankFindings } from "../../core/records/finding.ts";
import type { ObjectiveResult, StepResult } from "../../core/records/record.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { type Explained, explainDrafts } from "../causes/deepest.ts";
import { restartDrafts } from "../causes/pod-fates.ts";
import type { Collected } from "../fold/collect.ts";
import { busyReasons, type Closing, type Ending } from "../fold/outcome.ts";
import { restoresSnapshot } from "../fold/steps.ts";
import { describeUndecided } from "../harms/client-paths.ts";
import { shortHoldCaveats } from "../harms/node-leases.ts";
import { podsReached } from "../pods-reached.ts";
import { describeDnsLoss } from "../reach.ts";
import type { Evidence } from "../recovery.ts";
import { changeReasons } from "./changes.ts";
import { type Draft, mergeDrafts, WEIGHT } from "./draft.ts";
import { drainDrafts } from "./drains.ts";
import { endingDrafts } from "./ending.ts";
import { faultDrafts } from "./faults.ts";
import { harmDrafts } from "./harms.ts";
import { holdFor } from "./hold-for.ts";
import { limitDrafts } from "./limits.ts";
import { fitNextStep } from "./next-step.ts";
import { unsupervisedDrafts } from "./unsupervised.ts";

export interface JudgedRun extends Omit<Closing, "finished" | "problem"> {
  readonly collected: Collected;
  readonly evidence: Evidence;
  readonly objectives: readonly ObjectiveResult<Text>[];
  readonly steps: readonly StepResult<Text>[];
  readonly impacts: readonly FaultImpact[];
  readonly ending: Ending;
}

export interface RunFindings extends Pick<Explained, "headline"> {
  readonly findings: readonly Finding<Text>[];
}

export function listRunFindings(run: JudgedRun): RunFindings {
  const { collected, ending, evidence, objectives, opinions } = run;
  const judged = (): readonly Draft[] => [
    ...opinions.flatMap((opinion) => opinion.listDrafts?.(run.steps) ?? []),
    ...checkerDrafts(ending),
    ...limitDrafts(
      objectives.filter(
        (each) => !opinions.some((opinion) => opinion.coversObjective?.(each) === true),
      ),
      collected,
      evidence,
    ),
    ...harmDrafts(run.harms, run),
    ...goodNews(run),
    ...podRouteDrafts(run),
    ...drainDrafts(collected, evidence, ending.outcome),
    ...(ending.outcome === "passed" ? restartDrafts(collected, evidence) : []),
    ...resumedWatchDrafts(run),
    ...unsupervisedDrafts(collected),
    ...dnsDrafts(run),
    ...shortHoldDrafts(run),
    ...undecidedPathDrafts(run),
    ...changeDrafts(run),
    ...[...(ending.outcome === "passed" ? [] : busyReasons(run)), ...run.warnings].map(
      (what): Draft => ({ kind: "caveat", subject: say`Note`, what, verdict: null }),
    ),
  ];
  const drafts = [
    ...endingDrafts(ending, collected),
    ...(ending.outcome === "refused" ? [] : judged()),
  ];
  const { drafts: explained, ...lead } = explainDrafts(
    mergeDrafts(rankFindings(drafts)),
    collected,
    evidence,
  );
  const findings = [...explained, ...faultDrafts(explained, run)].map((draft): Finding<Text> => {
    const { kind, subject, what, figure = null, limit = null, verdict, cause = null } = draft;
    return {
      kind,
      subject,
      what,
      figure,
      limit,
      verdict,
      ...(draft.objective !== undefined && { objective: draft.objective }),
      ...(draft.isPartial && { isPartial: true }),
      ...(draft.isAccepted && { isAccepted: true }),
      ...(draft.isAlwaysShown && { isAlwaysShown: true }),
      ...(draft.isQuote && { isQuote: true }),
      ...(draft.causedBy && { causedBy: draft.causedBy }),
      cause,
      next: fitNextStep(draft, collected),
    };
  });
  return { findings, ...lead };
}

/** Checkers whose results have findings of their own, with figures. */
const ITEMIZED = new Set(["objectives", "harms", "still down"]);

function checkerDrafts({ checked }: Ending): readonly Draft[] {
  return checked
    .filter(
      ({ checker = "", finding, isItemized = ITEMIZED.has(checker) }) =>
        finding !== undefined || !isItemized,
    )
    .map(
      ({ checker, verdict, text, finding }): Draft => ({
        kind: verdict === "inconclusive" ? "doubt" : "step",
        subject: checker === "redundancy" ? say`Redundancy` : say`Drill`,
        what: text,
        verdict,
        ...(verdict === "missed" && { figure: say`failed` }),
        ...finding,
      }),
    );
}

/** A fault that ended before a lost heartbeat could have shown. */
function shortHoldDrafts({ collected, evidence }: JudgedRun): readonly Draft[] {
  return collected.leases.flatMap((check): readonly Draft[] => {
    const { step, undecided, leaderless = [], isUnchecked } = check;
    const neededMs = Math.max(
      ...[isUnchecked ? undefined : undecided, ...leaderless].map(
        (each) => each?.neededHoldMs ?? 0,
      ),
    );
    const window = evidence.windows.find(({ stepId }) => stepId === step);
    if (neededMs === 0 || window === undefined) return [];
    return shortHoldCaveats([check]).map((what) => ({
      kind: "caveat",
      subject: say`Note`,
      what,
      verdict: null,
      remedy: holdFor(window, Math.max(neededMs, findPathHoldMs(collected, step))),
    }));
  });
}

/** One longer run should settle the doubts about heartbeats and about paths together. */
function findPathHoldMs({ paths }: Collected, step: string): number {
  const own = paths.filter((check) => check.step === step);
  return Math.max(0, ...own.map((check) => describeUndecided(check)?.neededHoldMs ?? 0));
}

/** A fault that ended while a path of the cluster's clients could still have recovered. */
function undecidedPathDrafts({ collected, evidence }: JudgedRun): readonly Draft[] {
  return collected.paths.flatMap((check): readonly Draft[] => {
    const undecided = describeUndecided(check);
    const window = evidence.windows.find(({ stepId }) => stepId === check.step);
    if (undecided === null || window === undefined) return [];
    const remedy = holdFor(window, undecided.neededHoldMs);
    const advice = say`To see whether the cluster's own clients recover, keep the fault in place longer.`;
    const { what } = undecided;
    return [{ kind: "caveat", subject: say`Note`, what, verdict: null, advice, remedy }];
  });
}

/** A finding with a cause reaches the first screen whatever the outcome. */
function changeDrafts({ collected, ending }: JudgedRun): readonly Draft[] {
  if (ending.outcome === "passed") return [];
  return changeReasons(collected).map((what) => ({
    kind: "caveat",
    subject: say`Note`,
    what,
    cause: what,
    verdict: null,
  }));
}

/** A program whose watch has died keeps answering requests, so no probe can tell. */
function resumedWatchDrafts({ collected, ending }: JudgedRun): readonly Draft[] {
  const { run, steps, rows } = collected;
  const isRestore = restoresSnapshot(steps);
  const hasApi = rows.some(({ type }) => isApiProbe(type));
  if (ending.outcome !== "passed" || run.target.throwAway || !isRestore || !hasApi) return [];
  const what = say`Not measured: whether your own controllers and applications resumed their watches. A program with a dead watch keeps answering, but from old data.`;
  const advice = say`Change an object that each of them watches, and check that it reacts. Restart those that don't.`;
  return [{ kind: "caveat", subject: say`Note`, what, verdict: null, isAlwaysShown: true, advice }];
}

function dnsDrafts({ collected, evidence }: JudgedRun): readonly Draft[] {
  return evidence.windows
    .flatMap((window) => describeDnsLoss(collected, window))
    .map((what) => ({
      kind: "caveat",
      subject: say`Note`,
      what,
      verdict: null,
      advice: say`If DNS must survive this fault, run some of its replicas on nodes that the fault leaves alone.`,
    }));
}

/** The step sets this limit itself, and fails if it is missed. */
function podRouteDrafts({ collected, faults }: JudgedRun): readonly Draft[] {
  return podsReached(collected, faults).map(({ node, lastedMs, limitMs, text }) => ({
    kind: "limit",
    subject: say`${say`Outage`}: ${say`pods on ${node}`}`,
    what: text,
    figure: formatDuration(lastedMs),
    limit: formatDuration(limitMs),
    verdict: "met",
    weight: WEIGHT.outage,
  }));
}

function goodNews({ ending: { outcome, repairs, found } }: JudgedRun): readonly Draft[] {
  if (outcome !== "passed") return [];
  const news = (what: Text, weight: number): Draft => ({
    kind: "step",
    subject: say`Drill`,
    what,
    verdict: "met",
    weight,
  });
  return [
    ...repairs.map((what) => news(what, WEIGHT.repair)),
    ...(found === null ? [] : [news(found, WEIGHT.result)]),
  ];
}
