// Time for which a node's pods were unreachable. The drill measures it itself, since no probe runs
// on the pod network.

import { type PodOutage, podOutages } from "../core/operations/results.ts";
import { sentence } from "../text/layout.ts";
import { say, type Text } from "../text/say.ts";
import { formatDuration } from "../util/duration.ts";
import type { Collected } from "./fold/collect.ts";
import { faultText } from "./fold/fault-text.ts";
import type { FaultWindow } from "./recovery.ts";

interface PodsReached extends PodOutage {
  readonly text: Text;
}

/** One for each step that waited until pods were reached again without an undo. */
export function podsReached(
  { steps }: Collected,
  faults: readonly FaultWindow[],
): readonly PodsReached[] {
  return steps.flatMap(({ id, acts }) => {
    const fault = faults.find(({ stepId }) => stepId === id);
    if (fault === undefined) return [];
    return podOutages(acts).map((outage) => ({
      ...outage,
      text: sentence(
        say`pods on ${outage.node} were reachable again ${formatDuration(outage.lastedMs)} after ${faultText(fault)} (limit ${formatDuration(outage.limitMs)})`,
      ),
    }));
  });
}
