// How long a node's pods were out of reach: timed by the drill itself, as no probe runs where pods are.

import { podOutages } from "../core/operations/routes.ts";
import type { Messages } from "../text/messages.ts";
import { messageText } from "../text/say.ts";
import { formatDuration } from "../util/duration.ts";
import { faultText } from "./fault-text.ts";
import type { Collected } from "./fold-collect.ts";
import type { FaultWindow } from "./recovery.ts";

/** A sentence for each step that waited until pods were reached again without an undo. */
export function podsReached({ steps }: Collected, faults: readonly FaultWindow[], text: Messages): readonly string[] {
  const { sentence, objective, words } = text.fold;
  return steps.flatMap(({ id, acts }) => {
    const fault = faults.find(({ stepId }) => stepId === id);
    if (fault === undefined) return [];
    return podOutages(acts).map(({ node, lastedMs, limitMs }) => {
      const limit = objective.limit(formatDuration(limitMs));
      return sentence(objective.restored(words.podsReached(node), formatDuration(lastedMs), messageText(faultText(fault), text), limit));
    });
  });
}
