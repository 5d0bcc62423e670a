// Adds the results of an application's workloads to a run's verdict, terminal summary and record.
// An `Opinion` is one judge's part of that verdict, and a `Draft` is one of its findings.

import { isSpared } from "../../../core/application/roles.ts";
import { mayHoldData } from "../../../core/application/state-sign.ts";
import type { ObjectiveResult } from "../../../core/records/record.ts";
import { type CheckResult, results } from "../../../measure/checkers/checker.ts";
import { type Draft, WEIGHT } from "../../../measure/findings/draft.ts";
import { limitText } from "../../../measure/findings/names.ts";
import type { Collected } from "../../../measure/fold/collect.ts";
import { joinSentences } from "../../../measure/fold/words.ts";
import { listHarms } from "../../../measure/harms/list.ts";
import type { ObjectiveJudge, Opinion } from "../../../measure/judges/run-judge.ts";
import { type Evidence, pickTimelines } from "../../../measure/recovery.ts";
import { asClause, storedEnglish } from "../../../text/layout.ts";
import { abbreviateList, distinctTexts } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import type { CauseId } from "../core/records.ts";
import { adviseOnUnplaced } from "./causes/present-settings.ts";
import { type JudgedWorkload, recordWorkload } from "./judged-workload.ts";
import { isSecondHand, outlastsDependency } from "./severity.ts";
import { listStoreCrashCaveats } from "./store-crash.ts";
import { listWatched, listWorkloadFacts } from "./workload-facts.ts";
import { checkWorkloads, describeNoCause, judgeWorkloads } from "./workloads.ts";

/** Turns the workloads' results into the run's checks, findings and record. */
export function assessWorkloads(
  collected: Collected,
  evidence: Evidence,
  judgeObjective: ObjectiveJudge,
): Opinion {
  const workloads = judgeWorkloads(collected, evidence, judgeObjective);
  const untested = distinctTexts(workloads.flatMap((each) => each.untested ?? []));
  return {
    impactCheckers: {
      "anything tested": () => checkAnythingTested(workloads, collected),
      application: () =>
        checkWorkloads(workloads).map((result) => ({ ...result, isItemized: true })),
    },
    listDrafts: () => [
      ...listUnplacedDrafts(collected),
      ...listStoreCrashCaveats(collected),
      ...workloads.map((workload) => ({
        ...workloadDraft(workload, workloads, collected),
        ...linkToProbe(workload, collected),
      })),
      ...untested.map(
        (what): Draft => ({ kind: "caveat", subject: say`Note`, what, verdict: null }),
      ),
    ],
    caveats: workloads.filter(({ accepted }) => accepted !== undefined).map(describeAccepted),
    limitations: untested,
    coversObjective: (objective) =>
      isReportedByWorkloads(objective, workloads, collected, evidence) ||
      isReportedAsLasting(objective, collected, evidence),
    recordFields: () => (workloads.length > 0 ? { workloads: workloads.map(recordWorkload) } : {}),
  };
}

/**
 * Makes a run of workers alone inconclusive unless one has a verdict, since no objective judges it.
 */
function checkAnythingTested(
  workloads: readonly JudgedWorkload[],
  collected: Collected,
): readonly CheckResult[] {
  const selected = listWatched(collected).filter(({ role }) => !isSpared(role));
  if (selected.some(({ isWorker }) => isWorker !== true)) return [];
  const rows = workloads.filter(({ name }) => selected.some(({ traits }) => traits.name === name));
  return rows.every(({ isAdvisory }) => isAdvisory)
    ? results(
        "inconclusive",
        rows.map(({ because }) => because),
      )
    : [];
}

/** Whether a workload's row already reports this objective, as the worst workload's does. */
function isReportedByWorkloads(
  { spec, verdict }: ObjectiveResult<Text>,
  workloads: readonly JudgedWorkload[],
  collected: Collected,
  evidence: Evidence,
): boolean {
  const asking = new Set(listWatched(collected).flatMap(({ probes }) => probes));
  return (
    // Only the objective knows how to settle a doubt, which a failed workload makes needless.
    (verdict !== "inconclusive" || workloads.some((each) => each.verdict === "missed")) &&
    pickTimelines(evidence, spec.probes).timelines.every(({ series }) =>
      asking.has(series.probe),
    ) &&
    workloads.some((each) => each.verdict === verdict && each.limit === limitText(spec.promise))
  );
}

/** Whether a workload missed its `downFor` by an outage that never ended, which has its own row. */
function isReportedAsLasting(
  { spec, verdict }: ObjectiveResult<Text>,
  collected: Collected,
  evidence: Evidence,
): boolean {
  return (
    verdict === "missed" &&
    spec.workload !== undefined &&
    spec.promise.kind === "rto" &&
    listHarms(collected, evidence).some(
      ({ lasts, subject }) => lasts === true && spec.probes.includes(subject),
    )
  );
}

/**
 * Reports rollouts whose new pod no node took. These explain a step without an effect, and so
 * outweigh that doubt.
 */
function listUnplacedDrafts(collected: Collected): readonly Draft[] {
  return listWorkloadFacts(collected)
    .filter(
      ({ watched, disruption }) => disruption?.unplaced?.includes(watched.traits.name) === true,
    )
    .map(
      ({
        watched: {
          traits,
          traits: { name },
        },
      }) => ({
        kind: "doubt",
        event: `workload ${name}`,
        subject: name,
        what: say`The rollout of ${name} is stuck, because no node took its new pod.`,
        figure: say`rollout stuck`,
        verdict: "inconclusive",
        weight: WEIGHT.result,
        advice: adviseOnUnplaced(traits),
      }),
    );
}

const BLOCKS_STEP: ReadonlySet<CauseId> = new Set([
  "blocking-budget",
  "never-ready",
  "missing-object",
  "no-image",
  "crash-loop",
  "killed-by-probe",
  "out-of-memory",
  "no-way-back",
  "secret-changed",
]);

function isUntested({ obstacle }: JudgedWorkload): boolean {
  return obstacle !== undefined;
}

/**
 * Names the probe of a workload without a cause of its own, so that a cause in the cluster, such as
 * DNS, can explain its finding.
 */
function linkToProbe(
  { name, causes, worstProbe }: JudgedWorkload,
  collected: Collected,
): Pick<Draft, "sufferer"> {
  const probe =
    worstProbe ?? listWatched(collected).find(({ traits }) => traits.name === name)?.probes[0];
  return probe === undefined || causes.length > 0 ? {} : { sufferer: probe };
}

/** Orders the workloads that have the same verdict. */
function weighWorkload(workload: JudgedWorkload): number {
  const { verdict, limit, causes, strain = 0, requests } = workload;
  // A pass is about the requests that were held to a limit, not about a neighbour or a worker.
  if (verdict === "met" && limit === undefined)
    return WEIGHT.service + Math.min(requests.length, 1);
  // A workload without a cause of its own may only depend on one that has.
  const hasOwnCause = causes.length > 0 && !isSecondHand(workload);
  return WEIGHT.result + 2 * Number(outlastsDependency(workload)) + Number(hasOwnCause) + strain;
}

function describeAccepted({ accepted = "", because }: JudgedWorkload): Text {
  return say`Accepted (${storedEnglish(accepted)}): ${asClause(because)}`;
}

/** Builds a workload's finding, with its likeliest cause and its advice. */
function workloadDraft(
  workload: JudgedWorkload,
  all: readonly JudgedWorkload[],
  collected: Collected,
): Draft {
  const {
    name,
    verdict,
    measured,
    limit,
    because,
    obstacle,
    isPartial,
    isAdvisory,
    causes: [likely],
  } = workload;
  const draft: Draft = {
    // It explains why the step failed, and so must rank with that.
    kind: likely !== undefined && BLOCKS_STEP.has(likely.id) ? "step" : "workload",
    event: `workload ${name}`,
    subject: name,
    what: because,
    figure: measured,
    ...(limit !== undefined && { limit }),
    verdict: isAdvisory === true ? null : verdict,
    ...(isPartial && { isPartial }),
    ...(workload.advice !== undefined && { advice: workload.advice }),
    weight: weighWorkload(workload),
  };
  if (workload.accepted !== undefined) {
    const what = describeAccepted(workload);
    return { ...draft, kind: "harm", what, verdict: null, isAccepted: true, isAlwaysShown: true };
  }
  if (likely !== undefined) {
    const { what: cause, advice } = likely;
    return {
      ...draft,
      cause,
      advice:
        likely.patch === ""
          ? advice
          : joinSentences(advice, say`The report has each workload's patch.`),
    };
  }
  if (verdict === "missed") {
    const { what: cause, advice } = describeNoCause(name);
    return { ...draft, cause, advice };
  }
  const chosen = collected.run.parameters["workloads"];
  if (obstacle === undefined || typeof chosen !== "string") return draft;
  if (all.every((each) => each.limit === undefined))
    return {
      ...draft,
      what: obstacle,
      advice: say`Change what keeps ${name} from being tested, or select other workloads.`,
    };
  const names = all.filter(isUntested).map((each) => each.name);
  const holdsData = listWatched(collected).some(
    ({ traits }) =>
      names.includes(traits.name) && (traits.kind === "StatefulSet" || mayHoldData(traits)),
  );
  return {
    ...draft,
    what: obstacle,
    advice: holdsData
      ? say`Leave ${abbreviateList(names)} out to get a verdict on the others; a store's data then goes unchecked.`
      : say`Leave ${abbreviateList(names)} out to get a verdict on the others.`,
    remedy: { change: "parameter", name: "workloads", value: [chosen, ...names].join(",-") },
  };
}
