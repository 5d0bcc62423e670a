// Turns all that a run found into ranked findings. It changes no verdict.

import type { RunStarted } from "../../core/records/event.ts";
import { type Finding, rankFindings } from "../../core/records/finding.ts";
import type { ObjectiveResult, StepResult } from "../../core/records/record.ts";
import type { WorkloadResult } from "../../features/applications/core/records.ts";
import { backupDrafts } from "../../features/backups/measure/backup-drafts.ts";
import { sentence } from "../../text/layout.ts";
import { say, type Text } from "../../text/say.ts";
import { splitAdvice } from "../../text/sentences.ts";
import { formatDuration } from "../../util/duration.ts";
import type { Collected } from "../fold/collect.ts";
import { faultText } from "../fold/fault-text.ts";
import { busyReasons, type Closing, type Ending } from "../fold/outcome.ts";
import { joinSentences } from "../fold/words.ts";
import { heartbeatCaveats } from "../harms/node-leases.ts";
import { podsReached } from "../pods-reached.ts";
import { describeDnsLoss } from "../reach.ts";
import { type Evidence, pickTimelines } from "../recovery.ts";
import { type Draft, mergeDrafts, WEIGHT } from "./draft.ts";
import { endingDrafts } from "./ending.ts";
import { harmDrafts } from "./harms.ts";
import { holdFor } from "./hold-for.ts";
import { limitDrafts } from "./limits.ts";
import { limitText } from "./names.ts";
import { fitNextStep } from "./next-step.ts";

export interface JudgedRun extends Omit<Closing, "finished" | "problem"> {
  readonly collected: Collected;
  readonly evidence: Evidence;
  readonly objectives: readonly ObjectiveResult<Text>[];
  readonly steps: readonly StepResult<Text>[];
  readonly ending: Ending;
}

export function listRunFindings(run: JudgedRun): readonly Finding<Text>[] {
  const { collected, ending, evidence, objectives, workloads } = run;
  const judged = (): readonly Draft[] => [
    ...backupDrafts({ plan: collected.plan, steps: run.steps }),
    ...checkerDrafts(ending),
    ...workloads.map((workload) => workloadDraft(workload, collected.run)),
    ...limitDrafts(
      objectives.filter((each) => !isToldByWorkloads(each, run)),
      collected,
      evidence,
    ),
    ...harmDrafts(run.harms, collected),
    ...goodNews(run),
    ...podRouteDrafts(run),
    ...dnsDrafts(run),
    ...shortHoldDrafts(run),
    ...[...(ending.outcome === "passed" ? [] : busyReasons(run)), ...run.warnings].map(
      (what): Draft => ({ kind: "caveat", subject: say`Note`, what, verdict: null }),
    ),
  ];
  const drafts = [
    ...endingDrafts(ending, collected),
    ...(ending.outcome === "refused" ? [] : judged()),
  ];
  return mergeDrafts(rankFindings(drafts)).map((draft) => {
    const { kind, subject, what, figure = null, limit = null, verdict, cause = null } = draft;
    return {
      kind,
      subject,
      what,
      figure,
      limit,
      verdict,
      cause,
      next: fitNextStep(draft, collected),
    };
  });
}

/** A limit on an application is its worst workload's result, which has a row of its own. */
function isToldByWorkloads(
  { spec, verdict }: ObjectiveResult<Text>,
  { workloads, collected, evidence }: JudgedRun,
): boolean {
  const asking = new Set(collected.workloads.flatMap(({ probes }) => probes));
  return (
    verdict !== "inconclusive" &&
    pickTimelines(evidence, spec.probes).timelines.every(({ series }) =>
      asking.has(series.probe),
    ) &&
    workloads.some((each) => each.verdict === verdict && each.limit === limitText(spec.promise))
  );
}

function workloadDraft(workload: WorkloadResult<Text>, { parameters }: RunStarted): Draft {
  const {
    name,
    verdict,
    measured,
    limit,
    because,
    causes: [likely],
  } = workload;
  const draft: Draft = {
    kind: "workload",
    event: `workload ${name}`,
    subject: name,
    what: because,
    figure: measured,
    ...(limit !== undefined && { limit }),
    verdict,
    // A workload without a cause of its own may only depend on one that has.
    weight: WEIGHT.result + Number(likely !== undefined) + (workload.strain ?? 0),
  };
  if (likely !== undefined) {
    const { what: cause, advice } = splitAdvice(likely.text);
    return {
      ...draft,
      cause,
      advice:
        likely.patch === ""
          ? advice
          : joinSentences(advice, say`The report has each workload's patch.`),
    };
  }
  const chosen = parameters["workloads"];
  if (verdict !== "inconclusive" || limit !== undefined || typeof chosen !== "string") return draft;
  return {
    ...draft,
    what: splitAdvice(because).what,
    advice: say`Test ${name} in a run of its own, and leave it out here to get a verdict on the others.`,
    remedy: { change: "parameter", name: "workloads", value: `${chosen},-${name}` },
  };
}

/** Checkers whose results have findings of their own, with figures. */
const ITEMIZED = new Set(["objectives", "harms", "application", "still down"]);

const CHECKER_SUBJECTS: Readonly<Record<string, Text>> = {
  sites: say`Sites`,
  runbooks: say`Runbook`,
  redundancy: say`Redundancy`,
};

function checkerDrafts({ checked }: Ending): readonly Draft[] {
  return checked
    .filter(({ checker = "", finding }) => finding !== undefined || !ITEMIZED.has(checker))
    .map(
      ({ checker = "", verdict, text, finding }): Draft => ({
        kind: verdict === "inconclusive" ? "doubt" : "step",
        subject: CHECKER_SUBJECTS[checker] ?? say`Drill`,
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
    const [what] = heartbeatCaveats([check]);
    if (neededMs === 0 || window === undefined || what === undefined) return [];
    return [
      {
        kind: "caveat",
        subject: say`Note`,
        what,
        verdict: null,
        remedy: holdFor(window, neededMs),
      },
    ];
  });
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

function goodNews({ ending: { outcome, runbooks, found }, faults }: JudgedRun): readonly Draft[] {
  if (outcome !== "passed") return [];
  const news = (what: Text, weight: number): Draft => ({
    kind: "step",
    subject: say`Drill`,
    what,
    verdict: "met",
    weight,
  });
  const fault = faults.find(({ isFault }) => isFault);
  const repaired = fault && { cause: sentence(say`the repair began after ${faultText(fault)}`) };
  return [
    ...runbooks.map((what) => ({ ...news(what, WEIGHT.repair), ...repaired })),
    ...(found === null ? [] : [news(found, WEIGHT.result)]),
  ];
}
