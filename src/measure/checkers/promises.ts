// Makes a run inconclusive if something that its plan promised was not measured. Limits and checks
// say so in their own verdicts. This covers the probes and the runner's own watchers.

import { isSampledElsewhere } from "../../core/records/customers.ts";
import { recordedText } from "../../core/records/recorded.ts";
import type { Advised } from "../../text/advised.ts";
import { sentence } from "../../text/layout.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import type { Collected } from "../fold/collect.ts";
import { quotedList, shareText } from "../fold/words.ts";
import { describeUnanswered, describeUndecided } from "../harms/client-paths.ts";
import { shortHoldCaveats } from "../harms/node-leases.ts";
import { type Evidence, pickTimelines } from "../recovery.ts";
import { overlapMs } from "../spans.ts";
import { type Checked, type CheckResult, doubtWithAdvice } from "./checker.ts";

const MAX_UNSAMPLED_SHARE = 0.5;
/** A probe that has delivered nothing for this long at the end has dropped out. */
const MAX_SILENT_END_MS = 10_000;

const RUN_AGAIN = say`Run the drill again.`;

export function checkPromises({ collected, unmeasured }: Checked): readonly CheckResult[] {
  // A run that was cut short has no verdict for that reason.
  const isCutShort = collected.aborted !== null || collected.diedBeforeFinish;
  return isCutShort ? [] : unmeasured.map(doubtWithAdvice);
}

export function listUnmeasured(collected: Collected, evidence: Evidence): readonly Advised[] {
  const { notes, paths, leases } = collected;
  const advise = (advice: Text, all: readonly Text[]): readonly Advised[] =>
    all.map((what) => ({ what: sentence(what), advice }));
  return [
    ...listUnsampled(collected, evidence),
    ...advise(
      RUN_AGAIN,
      pickTimelines(evidence, [])
        .timelines.filter(
          ({ acksMs, failedDueMs }) => acksMs.length === 0 && failedDueMs.length > 0,
        )
        .map(({ series }) => say`Probe "${series.probe}" never succeeded, so it measured nothing.`),
    ),
    ...advise(
      say`Run the drill again with a longer hold, or pass --set clientPaths=false.`,
      paths.flatMap((check) => describeUnanswered(check) ?? []),
    ),
    ...advise(say`Run the drill again with a longer hold.`, [
      ...paths.flatMap((check) => (check.isDue && describeUndecided(check)?.what) ?? []),
      ...shortHoldCaveats(leases.filter(({ isDue }) => isDue)),
    ]),
    ...advise(RUN_AGAIN, [
      ...(leases.some(({ isUnchecked }) => isUnchecked)
        ? [say`Firedrill could not check the heartbeats of all nodes.`]
        : []),
      ...notes.flatMap(({ isUnmeasured, text, message }) =>
        isUnmeasured === true ? recordedText(text, message) : [],
      ),
    ]),
  ];
}

function listUnsampled({ entries }: Collected, evidence: Evidence): readonly Advised[] {
  const fromMs = evidence.windows[0]?.faultAtMs;
  if (fromMs === undefined) return [];
  const { timelines } = pickTimelines(evidence, []);
  const stops = entries.flatMap(({ type, data }) => (type === "probes.stopped" ? data.atMs : []));
  const endMs = Math.max(fromMs, ...stops, ...timelines.map(({ untilMs }) => untilMs));
  const gaps = timelines
    // The fault itself blinds a probe that goes through the API.
    .filter(({ series }) => series.isRetired !== true && series.lostToApi === undefined)
    .map(({ series, unsampled, untilMs }) => {
      const last = unsampled.at(-1);
      const sampledUntilMs = last !== undefined && last.toMs >= untilMs ? last.fromMs : untilMs;
      const silentMs = endMs - Math.max(fromMs, sampledUntilMs);
      const lostMs = overlapMs(unsampled, fromMs, untilMs) + endMs - Math.max(fromMs, untilMs);
      return { series, silentMs, share: lostMs / Math.max(1, endMs - fromMs) };
    });
  const isLost = ({ share, silentMs, series }: (typeof gaps)[number]): boolean =>
    (share > MAX_UNSAMPLED_SHARE && share * (endMs - fromMs) > 2 * series.everyMs) ||
    silentMs > MAX_SILENT_END_MS + 2 * series.everyMs;
  const lost = Map.groupBy(gaps.filter(isLost), ({ series }) => isSampledElsewhere(series));
  return [...lost].map(([isElsewhere, own]) => {
    const share = Math.max(...own.map((each) => each.share));
    const probes = quotedList(own.map(({ series }) => series.probe));
    return {
      what: say`Probe ${probes} took no samples for ${formatDuration(share * (endMs - fromMs))} after the fault, which is ${shareText(share)} of the time.`,
      advice: isElsewhere
        ? say`Find out why its pod or program stopped, and run the drill again.`
        : say`Close other programs and run it again.`,
    };
  });
}
