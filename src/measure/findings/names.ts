// Short names and limits for the rows of a table, for readers who know neither ids nor "RTO".

import { countsRequests, isServiceRto, type ObjectiveSpec } from "../../core/objective.ts";
import { probeTraits } from "../../core/probe-traits.ts";
import { declaredProbe } from "../../core/records/customers.ts";
import { formatCount } from "../../text/count.ts";
import { abbreviateList, distinctTexts } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { tallyRequests } from "../availability.ts";
import { nameProbes, shareText } from "../fold/words.ts";
import { boundWindows } from "../objectives.ts";
import { type Evidence, type FaultWindow, findRecovery, pickTimelines } from "../recovery.ts";
import { countedTimelines } from "../requests.ts";
import type { Series } from "../series.ts";

const ALARM_NAMES = {
  pending: say`Outage noticed by an alerting rule`,
  firing: say`Alarm firing`,
  received: say`Alarm delivered`,
  acknowledged: say`Alarm acknowledged`,
};

const RECOVERY_NAMES = {
  dataVerified: say`Time to verified data`,
  redundancyRestored: say`Time to full redundancy`,
  normalRestored: say`Time to normal`,
};

/** API probes share a name, except where one of them decided a result. */
const API_NAMES: Readonly<Record<string, Text>> = {
  "api-connect": say`new API connections`,
  "api-read": say`API reads`,
  "api-write": say`API writes`,
};

/** Of an objective's probes, the one that suffered most; undefined if none did. */
export function findWorstProbe(spec: ObjectiveSpec, evidence: Evidence): Series | undefined {
  const { promise } = spec;
  const windows = boundWindows(spec, evidence);
  const [window] = windows;
  if (window === undefined) return undefined;
  const outageMs = ({ probe }: Series, each: FaultWindow): number => {
    const { unseen, bounds, atLeastMs } = findRecovery("serviceRestored", each, [probe], evidence);
    return unseen ? 0 : (bounds?.valueMs ?? atLeastMs);
  };
  const suffered = countsRequests(promise)
    ? countedTimelines({ spec, promise, window, evidence }).map(({ series }) => ({
        series,
        amount: tallyRequests(series, window.faultAtMs, Infinity).failed,
      }))
    : pickTimelines(evidence, spec.probes).timelines.map(({ series }) => ({
        series,
        amount: Math.max(...windows.map((each) => outageMs(series, each))),
      }));
  return suffered.filter(({ amount }) => amount > 0).toSorted((a, b) => b.amount - a.amount)[0]
    ?.series;
}

export function nameProbe({ probe, type }: Series, { placed }: Evidence): Text {
  const asked = placed.find((each) => each.probe === probe)?.subject;
  return (
    asked ??
    (Object.hasOwn(API_NAMES, probe) ? API_NAMES[probe] : probeTraits(type).subject) ??
    declaredProbe(probe)
  );
}

export function nameObjective(spec: ObjectiveSpec, evidence: Evidence): Text {
  const { promise, probes } = spec;
  const of = (figure: Text): Text => {
    const worst = isServiceRto(spec) ? findWorstProbe(spec, evidence) : undefined;
    const { timelines } = pickTimelines(evidence, probes);
    const names =
      worst === undefined
        ? timelines.map(({ series }) =>
            nameProbes(timelines, evidence).length === 1
              ? nameProbe(series, evidence)
              : (probeTraits(series.type).subject ?? declaredProbe(series.probe)),
          )
        : [nameProbe(worst, evidence)];
    const distinct = distinctTexts(names);
    // "API and 2 more" would seem to include a probe that has its own row.
    const isRest = isServiceRto(spec) && probes.length > 0 && distinct.length > 2;
    if (isRest) return say`${figure}: ${say`${probes.length} other probes`}`;
    // Two names and a count don't fit on one line of the table.
    const shown = abbreviateList(distinct, distinct.length > 2 ? 1 : 2);
    return distinct.length === 0 ? figure : say`${figure}: ${shown}`;
  };
  switch (promise.kind) {
    case "rto":
      if (isLongestDip(spec, evidence)) return say`Longest dip in redundancy`;
      return promise.of === "serviceRestored" ? of(say`Outage`) : RECOVERY_NAMES[promise.of];
    case "rpo-writes":
    case "rpo-time":
      return say`Test writes lost`;
    case "availability":
      return of(say`Availability`);
    case "failed-requests":
    case "failed-share":
      return probes.length === 0 ? say`Failed requests` : of(say`Failed requests`);
    case "latency":
      return of(say`${`p${promise.percentile}`} latency`);
    case "detection":
      return ALARM_NAMES[promise.of];
  }
}

/** Whether redundancy was full for good only later than the objective's figure says. */
function isLongestDip(spec: ObjectiveSpec, evidence: Evidence): boolean {
  const { promise } = spec;
  if (promise.kind !== "rto" || promise.of !== "redundancyRestored") return false;
  return boundWindows(spec, evidence).some(
    (window) => findRecovery(promise.of, window, [], evidence).longest !== null,
  );
}

export function limitText(threshold: ObjectiveSpec["promise"]): string {
  if ("limitMs" in threshold) return formatDuration(threshold.limitMs);
  if ("limit" in threshold) return formatCount(threshold.limit);
  return "atMost" in threshold ? shareText(threshold.atMost) : `≥ ${shareText(threshold.atLeast)}`;
}
