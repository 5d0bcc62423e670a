// Pod status that could not be read. It shows neither that replicas were ready, nor that they
// were missing.

import { SAMPLE } from "../../core/probe.ts";
import { isReplicasProbe } from "../../core/probe-traits.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import type { Evidence } from "../recovery.ts";
import { type Series, SPARED } from "../series.ts";

/** A probe of replicas reports missing ones as `other`. Any further code is a failure to read. */
export function isUnreadStatus(type: string, code: number): boolean {
  const known = [SAMPLE.ok, SAMPLE.other, SAMPLE.notSampled, SPARED];
  return isReplicasProbe(type) && !known.includes(code);
}

/** Marks each sample without a status as "not sampled". */
export function discardUnreadPods(series: Series): Series {
  if (!isReplicasProbe(series.type)) return series;
  let lostToApi = 0;
  const codes = series.codes.map((code) => {
    if (!isUnreadStatus(series.type, code)) return code;
    lostToApi += 1;
    return SAMPLE.notSampled;
  });
  return lostToApi === 0 ? series : { ...series, codes, lostToApi };
}

export function describeUnreadPods({ timelines }: Evidence): readonly Text[] {
  return [...timelines.values()].flatMap(({ series: { type, probe, everyMs, lostToApi } }) =>
    isReplicasProbe(type) && lostToApi !== undefined
      ? say`Replicas were not measured for ${formatDuration(lostToApi * everyMs)}, because probe "${probe}" could not read their status from the API server that it uses.`
      : [],
  );
}
