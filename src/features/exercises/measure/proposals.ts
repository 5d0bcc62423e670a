// Findings proposed from the measurements. Reviewers decide which to accept.

import { shippedName } from "../../../core/playbook-names.ts";
import type { Finding } from "../../../core/records/finding.ts";
import { type Proposal, SEVERITIES } from "../../../core/records/proposal.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { proposeMovingData, proposeSpreading } from "../../../measure/reach.ts";
import { firstSentence } from "../../../text/first-sentence.ts";
import { sentence } from "../../../text/layout.ts";
import { joinNames } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import { proposeRunbookFixes } from "../../runbooks/measure/runbook-fixes.ts";
import type { ExerciseEvents } from "../core/records/exercise.ts";
import type { DrillRecord, FoldedExercise } from "../core/records/exercise-record.ts";
import { type Deaths, describeFault } from "./death.ts";

/** A recovery that takes this share of its limit is at risk of missing it. */
const NEAR_LIMIT = 0.8;
/** Elections and lease takeovers vary by several seconds from run to run. */
const SLOWER = { times: 2, byMs: 10_000 };
/**
 * Threshold for restoring redundancy when no objective limits it, counted from the start of the
 * repair.
 */
const LATE_MS = 60_000;

const RECOVERED_TEXT = {
  serviceRestored: say`Service restored`,
  dataVerified: say`Data checked`,
  redundancyRestored: say`Redundancy restored`,
  normalRestored: say`Back to normal`,
};

type DraftProposal = readonly [
  severity: Proposal["severity"],
  what: Text,
  action?: Text | undefined,
];

/** Lists the findings that an exercise suggests, the most severe first. */
export function proposeFindings(
  { drills, leftOut, brief, check }: Pick<FoldedExercise, "drills" | "leftOut" | "brief" | "check">,
  events: ExerciseEvents,
  runs: ReadonlyMap<string, RunRecord>,
  deaths: Deaths,
): readonly Proposal<Text>[] {
  const ofDrills = drills.flatMap((drill) => {
    const run = runs.get(drill.run ?? "");
    if (run === undefined) return [];
    const { file, owner: named } = run.run.playbook;
    // The owner in a shipped playbook is an example.
    const owner = brief?.owner ?? (shippedName(file) === null ? named : null);
    const fixes = proposeRunbookFixes(run).map(
      ({ severity, title }): DraftProposal => [severity, title],
    );
    return [
      ...fixes,
      ...findProblems(run),
      ...proposeSpreading(run),
      ...proposeMovingData(run),
      ...findSlowRecoveries(drill, run),
    ].map(([severity, what, action]) => ({
      severity,
      title: say`${drill.title}: ${what}`,
      ...(action !== undefined && { action }),
      owner,
    }));
  });
  const notRun = drills.filter(({ run }) => run === null).map(({ title }) => title);
  const general = events.flatMap(({ type, data }): DraftProposal[] =>
    type === "exercise.paused" && (data.cause === "broken" || data.cause === "incident")
      ? [
          [
            data.cause === "broken" ? "critical" : "high",
            sentence(data.why),
            say`Find the cause before the next exercise.`,
          ],
        ]
      : [],
  );
  if (notRun.length > 0)
    general.push([
      "low",
      say`These drills did not run: ${joinNames(notRun)}.`,
      say`Schedule them.`,
    ]);
  if (leftOut.length > 0)
    general.push([
      "low",
      say`These drills can't run on this cluster: ${joinNames(leftOut.map(({ title }) => title))}.`,
      say`Meet their requirements, or drop them from the exercise.`,
    ]);
  for (const { severity, what, fix } of check?.findings ?? [])
    if (severity === "high") general.push([severity, say`${say`Readiness check`}: ${what}`, fix]);
  const orphaned = drills.flatMap(({ title, attempts }) =>
    attempts
      .flatMap((run) => deaths.get(run)?.faults ?? [])
      .map(
        (fault): DraftProposal => [
          "high",
          say`${title}: ${sentence(say`the runner died, and ${describeFault(fault)}`)}`,
          say`Find out why the runner died.`,
        ],
      ),
  );
  const assignOwner = ([severity, title, action]: DraftProposal): Omit<Proposal<Text>, "id"> => ({
    severity,
    title,
    ...(action !== undefined && { action }),
    owner: brief?.owner ?? null,
  });
  // Deaths are numbered last, so that the ids in stored reviews still mean the same proposals.
  return [
    ...[...ofDrills, ...general.map(assignOwner)].toSorted(compareSeverity),
    ...orphaned.map(assignOwner),
  ]
    .map((proposal, index) => ({ id: `P${index + 1}`, ...proposal }))
    .toSorted(compareSeverity);
}

function compareSeverity(a: Pick<Proposal, "severity">, b: Pick<Proposal, "severity">): number {
  return SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity);
}

function findProblems(run: RunRecord): readonly DraftProposal[] {
  const { outcome, objectives, assertions, reasons, verdict, runbooks = [], findings } = run;
  const reason = reasons[0] ?? verdict;
  const advice = adviseOn(findings.find(({ next }) => next !== null));
  if (outcome === "refused") return [["medium", reason, advice]];
  const missed = objectives
    .filter((each) => each.verdict === "missed")
    .map(({ because, spec }): DraftProposal => {
      const own = findings.find(({ objective }) => objective === spec.id);
      // Without a known cause, a workload that lost all its pods is the place to start.
      const isApplication = run.customers?.some(({ probe }) => spec.probes.includes(probe));
      const spread = isApplication === true && own?.cause === null ? proposeSpreading(run) : [];
      return ["high", because, spread[0]?.[2] ?? adviseOn(own) ?? advice];
    });
  const blind = assertions
    .filter(({ unclear, phase }) => unclear === true && phase !== "before")
    .map(
      ({ title, observed }): DraftProposal => [
        "medium",
        sentence(say`check "${title}" could not be judged: ${observed}`),
        say`Remove the cause, and repeat the drill.`,
      ],
    );
  const isExplained =
    outcome === "passed" ||
    missed.length > 0 ||
    runbooks.some(({ result }) => result === "failed") ||
    (outcome === "inconclusive" && blind.length > 0);
  return isExplained
    ? [...missed, ...blind]
    : [[outcome === "failed" ? "high" : "medium", reason, advice], ...blind];
}

/** Leaves out where to put a line of YAML, which only the drill's report shows. */
function adviseOn(finding: Finding | undefined): string | undefined {
  const { text, line } = finding?.next ?? {};
  return text === undefined || line === undefined ? text : firstSentence(text);
}

function findSlowRecoveries(
  { objectives, recoveriesMs, before }: DrillRecord<Text>,
  { steps }: RunRecord,
): readonly DraftProposal[] {
  const slow = objectives.flatMap(({ spec: { id, promise }, verdict }): DraftProposal[] => {
    const [nowMs = 0, thenMs] = [recoveriesMs[id], before?.recoveriesMs[id]];
    if (promise.kind !== "rto" || verdict !== "met") return [];
    const [name, took] = [RECOVERED_TEXT[promise.of], formatDuration(nowMs)];
    if (nowMs >= promise.limitMs * NEAR_LIMIT)
      return [
        [
          "low",
          say`${name} after ${took}, close to the limit of ${formatDuration(promise.limitMs)}.`,
          say`Speed up the recovery, or agree on a longer limit.`,
        ],
      ];
    const isSlower =
      thenMs !== undefined && nowMs >= thenMs * SLOWER.times && nowMs >= thenMs + SLOWER.byMs;
    return isSlower
      ? [
          [
            "low",
            say`${name} after ${took}, compared with ${thenMs === 0 ? say`no interruption` : formatDuration(thenMs)} in the last exercise.`,
            say`Find out what changed since the last exercise.`,
          ],
        ]
      : [];
  });
  const isLimited = objectives.some(
    ({ spec: { promise } }) => promise.kind === "rto" && promise.of === "redundancyRestored",
  );
  const repairs = steps
    .flatMap(({ recoveries }) => recoveries)
    .filter(({ kind }) => kind === "redundancyRestored");
  const lateMs = Math.max(0, ...repairs.map(({ sinceRepairMs }) => sinceRepairMs ?? 0));
  if (isLimited || lateMs < LATE_MS) return slow;
  return [
    ...slow,
    [
      "low",
      say`Redundancy came back ${formatDuration(lateMs)} after the repair began, and no objective sets a limit for this time.`,
      say`Agree on a limit for it.`,
    ],
  ];
}
