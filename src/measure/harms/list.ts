// Lists the harm that a run saw: outages, failed requests, lost heartbeats, lost data and the like.
// It never reads the objectives, so a playbook's author can't forget any.

import type { DataLedgerCheck } from "../../core/data/data-ledger.ts";
import { ETCD_STORE, type Harm } from "../../core/harm.ts";
import type { SentinelCheck } from "../../core/records/event.ts";
import type { Gap } from "../../core/records/record.ts";
import { recordedProblem } from "../../core/records/recorded.ts";
import { sentence } from "../../text/layout.ts";
import { listNames } from "../../text/lists.ts";
import { counted, oneOrMany, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { tallyRequests } from "../availability.ts";
import { wasFailingAt } from "../credit/interventions.ts";
import { findSurvivalUndo } from "../credit/recoverer.ts";
import { type Episode, traceCourse } from "../episodes.ts";
import type { Collected } from "../fold/collect.ts";
import { faultText } from "../fold/fault-text.ts";
import { describeRevisionRegression, nameProbe } from "../fold/words.ts";
import { dataLedgerFailures, dataLedgerFinding } from "../ledgers.ts";
import { type Evidence, type FaultWindow, holdQuery, pickTimelines } from "../recovery.ts";
import { outageThresholdMs } from "../threshold.ts";
import { roundMs, type Timeline } from "../timeline.ts";

/** Probes stop a little before or after the runner's wait. */
const WAIT_SLACK_MS = 1000;

type Seen = Pick<
  Collected,
  "steps" | "data" | "ledgers" | "aborted" | "diedBeforeFinish" | "notes"
>;

export function listHarms(seen: Seen, evidence: Evidence): readonly Harm<Text>[] {
  const faults = evidence.windows.filter(({ isFault }) => isFault);
  const windows = faults.length > 0 ? faults : evidence.windows.slice(0, 1);
  // A probe that never worked measured nothing.
  const probes = pickTimelines(evidence, []).timelines.filter(({ acksMs }) => acksMs.length > 0);
  return [
    ...windows.flatMap((window) =>
      probes.flatMap((timeline) => findInterruptions(timeline, window, seen, evidence)),
    ),
    ...seen.ledgers.flatMap(listDataLedgerHarms),
    ...(seen.data === null ? [] : listEtcdHarms(seen.data)),
  ];
}

function findInterruptions(
  timeline: Timeline,
  window: FaultWindow,
  seen: Seen,
  evidence: Evidence,
): readonly Harm<Text>[] {
  const { probe, everyMs } = timeline.series;
  const endMs = Math.min(window.untilMs, Math.max(timeline.untilMs, timeline.acksMs.at(-1) ?? 0));
  const { episodes } = traceCourse({ ...holdQuery(window, [timeline], evidence), endMs }, "seen");
  const last = episodes.at(-1);
  if (last === undefined) return [];
  const durationMs = roundMs(
    episodes.reduce((sum, { lostAtMs, toMs }) => sum + (toMs ?? endMs) - lostAtMs, 0),
  );
  const count = tallyRequests(timeline.series, window.faultAtMs - everyMs, endMs).failed;
  const harm = { subject: probe, step: window.stepId, durationMs, count };
  const name = nameProbe(probe, evidence);
  const fault = faultText(window);
  const isLastFault = endMs < window.untilMs;
  if (
    isLastFault &&
    isFailingAtEnd(timeline, last, evidence) &&
    hasWaited(seen, timeline, evidence)
  ) {
    const summary = say`Probe "${name}" was still failing ${formatDuration(endMs - window.faultAtMs)} after ${fault}.`;
    return [{ ...harm, kind: "outage", lasts: true, summary }];
  }
  const undoAtMs = findSurvivalUndo(window);
  if (undoAtMs !== undefined && wasFailingAt(timeline, window.faultAtMs, undoAtMs)) {
    const summary = say`Probe "${name}" was failing until Firedrill's undo, ${formatDuration(undoAtMs - window.faultAtMs)} after ${fault}.`;
    return [{ ...harm, kind: "outage", untilUndo: true, summary }];
  }
  const isLong = ({ fromMs, durationMs: ms }: Gap): boolean =>
    ms > outageThresholdMs(everyMs) && fromMs < endMs && fromMs + ms > window.faultAtMs;
  if (count > 0 && !timeline.outages.some(isLong))
    return [
      {
        ...harm,
        kind: "failed-requests",
        summary: sentence(
          say`${counted(count, "request")} from probe "${name}" failed after ${fault}`,
        ),
      },
    ];
  const time =
    last.toMs === null ? say`at least ${formatDuration(durationMs)}` : formatDuration(durationMs);
  return [
    {
      ...harm,
      kind: "outage",
      summary: say`Probe "${name}" was interrupted for ${time} after ${fault}.`,
    },
  ];
}

/** Also true for a probe that fails on and off, but not for one late failure. */
function isFailingAtEnd(
  { series, failedDueMs, untilMs }: Timeline,
  last: Episode,
  { rules }: Evidence,
): boolean {
  const holdMs = Math.max(rules.recoveredForMs, outageThresholdMs(series.everyMs));
  const lastFailureMs = failedDueMs.at(-1) ?? -Infinity;
  return lastFailureMs >= untilMs - holdMs && lastFailureMs - last.fromMs >= holdMs;
}

/** Whether the service had its time, by default `recoverWithin`, after the last step and undo. */
function hasWaited(
  { steps, aborted, diedBeforeFinish, notes }: Seen,
  { untilMs, series }: Timeline,
  { rules }: Evidence,
): boolean {
  if (aborted !== null || diedBeforeFinish) return false;
  if (notes.some(({ hasWaitedEnough }) => hasWaitedEnough === true)) return true;
  const doneMs = Math.max(
    ...steps.flatMap(({ finished, undone }) => [finished?.atMs ?? 0, undone?.atMs ?? 0]),
  );
  return untilMs - doneMs >= rules.recoverWithinMs - series.everyMs - WAIT_SLACK_MS;
}

function dataHarm(
  kind: Harm["kind"],
  subject: string,
  summary: Text,
  loss = { lost: 0, lostMs: 0 },
): Harm<Text> {
  return { kind, subject, summary, count: loss.lost, durationMs: loss.lostMs };
}

function describeLostWrites(lost: number): Text {
  return say`${counted(lost, "acknowledged write")} ${oneOrMany(lost, "was", "were")} lost`;
}

function listDataLedgerHarms(check: DataLedgerCheck): readonly Harm<Text>[] {
  const { probe, complete, lost } = check;
  const changed = dataLedgerFailures(check).map((summary) =>
    dataHarm("changed-data", probe, summary),
  );
  if (!complete) return [...changed, dataHarm("unfinished-check", probe, dataLedgerFinding(check))];
  return lost === 0
    ? changed
    : [...changed, dataHarm("lost-data", probe, dataLedgerFinding(check), check)];
}

function listEtcdHarms(data: SentinelCheck): readonly Harm<Text>[] {
  const harms: Harm<Text>[] = [];
  const add = (kind: Harm["kind"], summary: Text): number =>
    harms.push(dataHarm(kind, ETCD_STORE, summary));
  if (data.wentBackwards) add("changed-data", sentence(describeRevisionRegression(data)));
  if (data.mismatched > 0)
    add(
      "changed-data",
      sentence(
        say`${counted(data.mismatched, "acknowledged write")} had a different value or a lower revision when read back`,
      ),
    );
  // An unreadable hash is not a mismatch.
  if (!data.hashesAgree && new Set(Object.values(data.hashes)).size > 1) {
    const hashes = Object.entries(data.hashes).map(([member, hash]) => `${member} ${hash}`);
    add(
      "changed-data",
      say`Members hold different data at the same revision: ${listNames(hashes)}.`,
    );
  }
  if (!data.complete)
    add(
      "unfinished-check",
      sentence(
        say`the data check did not finish: ${recordedProblem(data) ?? say`no reason given`}`,
      ),
    );
  if (data.lost > 0)
    harms.push(dataHarm("lost-data", ETCD_STORE, sentence(describeLostWrites(data.lost)), data));
  return harms;
}
