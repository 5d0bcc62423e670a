// A workload that couldn't replace its pods, for a reason that a check read while they were missing.

import { isRedundancyProbe, isReplicasProbe } from "../../core/probe-traits.ts";
import type { Shortfall } from "../../core/records/down.ts";
import { recordedText } from "../../core/records/recorded.ts";
import { say, type Text } from "../../text/say.ts";
import type { Draft } from "../findings/draft.ts";
import type { Collected } from "../fold/collect.ts";
import { faultText } from "../fold/fault-text.ts";
import { type Cause, type FindCauses, followsStep, isAboutService } from "./cause.ts";

export const findShortages: FindCauses = (collected, { windows }) => {
  // A workload that is still down at the end has a finding of its own, with the same reason.
  const stillDown = new Set(collected.down?.found.map(({ name }) => name));
  return collected.entries.flatMap((event): readonly Cause[] => {
    const shortfall = event.type === "assertion.checked" ? event.data.shortfall : undefined;
    const window = windows.findLast(({ isFault, faultAtMs }) => isFault && faultAtMs < event.atMs);
    if (shortfall === undefined || window === undefined || stillDown.has(shortfall.workload))
      return [];
    const { workload, what, message } = shortfall;
    const probes = listSufferers(shortfall, collected);
    // A workload's own finding has read its logs, and knows more.
    const isCandidate = (draft: Draft): boolean =>
      draft.kind !== "workload" && isAboutService(draft) && followsStep(draft, window.stepId);
    return [
      {
        kind: "shortage",
        isShownBy: (draft) => isCandidate(draft) && probes.includes(draft.sufferer ?? ""),
        precedes: (draft) => isCandidate(draft) && draft.kind === "check",
        words: {
          headline: say`After ${faultText(window)}, ${workload} could not replace its pods: ${recordedText(what, message)}.`,
          advice: adviseOnShortfall(shortfall),
        },
      },
    ];
  });
};

export function adviseOnShortfall({ workload }: Shortfall): Text {
  return say`Fix what keeps the new pods of ${workload} from running, so that any other node can take them over.`;
}

/** Missing pods explain a Service's failures only if no pod was left. */
function listSufferers(
  { workload, available }: Shortfall,
  { series, placed }: Collected,
): readonly string[] {
  return [
    ...series.filter(({ type }) => isReplicasProbe(type) || isRedundancyProbe(type)),
    ...placed.filter(({ workloads }) => available === 0 && workloads?.includes(workload)),
  ].map(({ probe }) => probe);
}
