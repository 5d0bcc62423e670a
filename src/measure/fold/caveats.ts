// Lists a run's caveats: sentences that say where a pass shows less than it suggests. They never
// change the verdict.

import { describeAlreadyDown } from "../../core/records/down.ts";
import { recordedText } from "../../core/records/recorded.ts";
import { sentence } from "../../text/layout.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { layerTimelines, reachedApplication } from "../layers.ts";
import type { Evidence } from "../recovery.ts";
import { undeliveredSamples } from "../samples/trusted-series.ts";
import type { Collected } from "./collect.ts";

/** A sentence for each measurement that shows less than "passed" suggests. */
export function listCaveats(evidence: Evidence): readonly Text[] {
  return [...undeliveredSamples(evidence), ...noRequestsCaveat(evidence)];
}

export function describeStateBefore({ entries }: Collected): readonly Text[] {
  return entries.flatMap(({ type, data }) =>
    type === "down.before"
      ? sentence(
          say`already down before the fault, and not held against the drill: ${describeAlreadyDown(data.found)}`,
        )
      : [],
  );
}

function noRequestsCaveat(evidence: Evidence): readonly Text[] {
  const skipped = evidence.skipped.find(({ lacksKubernetes }) => lacksKubernetes !== true);
  if (reachedApplication(evidence) || !evidence.windows.some(({ isFault }) => isFault)) return [];
  if (skipped !== undefined)
    return [
      sentence(
        say`no request was sent to your application: ${recordedText(skipped.why, skipped.message)}`,
      ),
    ];
  return layerTimelines(evidence, "replicas").length > 0
    ? [say`No request was sent to your application.`]
    : [];
}

/**
 * Probes and the runner reach the cluster by different routes, so the chart can show a recovery
 * that the runner never saw.
 */
export function unconfirmedRecoveries({
  observed,
  timelines,
  windows,
  recoveredForMs,
}: Evidence): readonly Text[] {
  const lastCheck = observed.findLast(
    ({ what }) => what === "redundancyLost" || what === "redundancyRestored",
  );
  const fault = windows.findLast(({ isFault }) => isFault);
  if (lastCheck?.ok !== false || fault === undefined) return [];
  return [...timelines.values()].flatMap(({ series, outages, untilMs }) => {
    const backMs = outages.at(-1)?.toMs ?? null;
    if (
      series.type !== "etcd-redundancy" ||
      backMs === null ||
      backMs < fault.faultAtMs ||
      untilMs - backMs < recoveredForMs
    )
      return [];
    return say`Probe "${series.probe}" reached every etcd member again ${formatDuration(backMs - fault.faultAtMs)} after the fault, but Firedrill could not confirm full redundancy. Check that Firedrill can reach the etcd machines.`;
  });
}
