// An application that lost no pod, and kept failing after the pods of others had been replaced.

import { joinNames } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import { faultText } from "../fold/fault-text.ts";
import { findReach } from "../reach.ts";
import { type Evidence, type FaultWindow, findRecovery } from "../recovery.ts";
import { type Cause, type FindCauses, followsStep, isAboutService } from "./cause.ts";

/** Routes and endpoints follow a new pod well within this time. */
const MARGIN_MS = 15_000;

export const findLostDependencies: FindCauses = (collected, evidence) => {
  const isAllBack = collected.down?.found.length === 0;
  return evidence.windows.flatMap((window) => {
    const hit = findReach(collected, window)?.hit;
    if (hit === undefined || !isAllBack) return [];
    const { stepId } = window;
    return collected.placed.flatMap(({ probe, subject, workloads = [] }): readonly Cause[] => {
      const isSpared = workloads.length > 0 && !workloads.some((name) => hit.includes(name));
      if (!isSpared || !outlastsPods(probe, window, evidence)) return [];
      const others = joinNames(neighboursFirst(hit, workloads));
      return [
        {
          kind: "dependency",
          isShownBy: (draft) => followsStep(draft, stepId) && draft.sufferer === probe,
          // A workload's own finding has read its logs, and knows more.
          precedes: (draft) =>
            draft.kind !== "workload" && isAboutService(draft) && followsStep(draft, stepId),
          words: {
            headline: say`After ${faultText(window)}, ${subject} kept failing, although it lost no pod and the pods of ${others} had been replaced.`,
            advice: say`Check whether ${subject} still uses the addresses of the old pods, or its connections to them. It must look names up again, and reconnect.`,
          },
        },
      ];
    });
  });
};

/** Whether requests failed to the end, or until long after all replicas were back. */
function outlastsPods(probe: string, window: FaultWindow, evidence: Evidence): boolean {
  const service = findRecovery("serviceRestored", window, [probe], evidence);
  if (service.status === "notRestored") return true;
  const pods = findRecovery("redundancyRestored", window, [], evidence).recovery.measured;
  const { measured } = service.recovery;
  return pods !== null && measured !== null && measured.valueMs > pods.valueMs + MARGIN_MS;
}

/** A workload most often depends on others in its own namespace. */
function neighboursFirst(hit: readonly string[], own: readonly string[]): readonly string[] {
  const findNamespace = (name: string): string | undefined => name.split("/")[0];
  const isNeighbour = (name: string): boolean =>
    own.map(findNamespace).includes(findNamespace(name));
  return hit.toSorted((a, b) => Number(isNeighbour(b)) - Number(isNeighbour(a)));
}
