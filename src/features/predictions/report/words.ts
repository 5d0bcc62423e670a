// The sentences of a prediction, shared by the check, the plan and the run's report.

import { sentence } from "../../../text/layout.ts";
import { abbreviateList, joinTexts } from "../../../text/lists.ts";
import { counted, oneOrMany, say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import type { Answer, PredictedLoss, WorkloadPrediction } from "../core/records.ts";

type Place = Pick<PredictedLoss, "how" | "by" | "name">;
type Predicted = WorkloadPrediction<Text>;

export const ANSWER_TEXT: Readonly<Record<Answer | "unaffected", Text>> = {
  down: say`stays down`,
  short: say`stays short`,
  blocks: say`blocks the drain`,
  "needs-nodes": say`needs new nodes`,
  rescheduled: say`down until rescheduled`,
  evicted: say`evicted for room`,
  unknown: say`unknown{@answer}`,
  degraded: say`degraded{@answer}`,
  unaffected: say`unaffected`,
};

export function describeAnswer({
  answer,
  isCertain,
}: Pick<Predicted, "answer" | "isCertain">): Text {
  return isCertain || answer === "unknown"
    ? ANSWER_TEXT[answer]
    : say`maybe: ${ANSWER_TEXT[answer]}`;
}

/** Names a place, as in "zone a", or "rack=r1" for a label. */
export function namePlace({ by, name }: Place): Text {
  if (by === "node") return say`node ${name}{@place}`;
  if (by === "zone") return say`zone ${name}{@place}`;
  return by === "pool" ? say`pool ${name}{@place}` : `${by}=${name}`;
}

export function nameLoss(place: Place): Text {
  return place.how === "lose" ? say`lose ${namePlace(place)}` : say`drain ${namePlace(place)}`;
}

/** Words the loss of places of one kind, as in "if zone a is lost". */
export function describeCondition(places: readonly Place[]): Text {
  const names = abbreviateList(places.map(namePlace));
  const which = places.length === 1 ? names : say`any one of ${names}`;
  return places[0]?.how === "drain" ? say`if ${which} is drained` : say`if ${which} is lost`;
}

export function describeDue([from, to]: Predicted["dueMs"]): Text {
  return from === 0
    ? say`within ${formatDuration(to)}{@due}`
    : say`after ${formatDuration(from)} to ${formatDuration(to)}`;
}

/** A clause that begins with the workload. */
export function describeOutlook(predicted: Predicted): Text {
  const outlook =
    (predicted.isCertain ? describeCertain(predicted) : describePossible(predicted)) ??
    describeCertain(predicted);
  return predicted.because === "" ? outlook : say`${outlook}: ${predicted.because}`;
}

function describeCertain({ workload, answer, ready, dueMs }: Predicted): Text {
  const pods = (count: number): Text => say`${count} of ${counted(ready.before, "pod")}`;
  switch (answer) {
    case "down":
      return say`${workload} stays down`;
    case "short":
      return say`${workload} stays at ${pods(ready.after)}`;
    case "blocks":
      return say`${workload} blocks the drain`;
    case "needs-nodes":
      return say`${workload} has ${pods(ready.after)} until there are new nodes`;
    case "rescheduled":
      return say`${workload} is down until it is rescheduled, ${describeDue(dueMs)}`;
    case "evicted":
      return say`${workload} drops to ${pods(ready.lowest)} until it is rescheduled`;
    case "unknown":
      return ready.lowest === 0
        ? say`${workload} loses every pod, and Firedrill can't tell whether it comes back`
        : say`there is no answer for ${workload}`;
    case "degraded":
      return say`${workload} has ${pods(ready.lowest)} until it is rescheduled, ${describeDue(dueMs)}`;
  }
}

function describePossible({ workload, answer, ready }: Predicted): Text | undefined {
  const possible: Partial<Record<Answer, Text>> = {
    down: say`${workload} may stay down`,
    short: say`${workload} may stay at ${say`${ready.after} of ${counted(ready.before, "pod")}`}`,
    blocks: say`${workload} may block the drain`,
    "needs-nodes": say`${workload} may need new nodes`,
    rescheduled: say`${workload} may be down until it is rescheduled`,
    evicted: say`${workload} may be evicted`,
  };
  return possible[answer];
}

/**
 * Words the changes that worked on the copy. `only` names the places for which the cures were
 * shown, if those aren't all.
 */
export function describeCures(cures: readonly Text[], only: readonly Place[] = []): Text {
  const worked = say`${oneOrMany(cures.length, "this", "each of these")} worked on the copy`;
  const lead =
    only.length === 0 ? worked : say`${worked} for ${abbreviateList(only.map(namePlace))}`;
  return sentence(say`${lead}: ${joinTexts(cures, ";")}`);
}

/** Counts the answers, worst first, as in "stays down: 2, degraded: 14". */
export function summarizeLoss({ workloads }: PredictedLoss<Text>): Text {
  const counts = [...Map.groupBy(workloads, ({ answer }) => answer)].map(
    ([answer, own]) => say`${ANSWER_TEXT[answer]}: ${own.length}`,
  );
  return counts.length === 0 ? say`no workload is affected` : joinTexts(counts);
}

export function describeRoom({ room }: PredictedLoss<Text>): Text {
  return say`CPU ${Math.floor(Math.round(1000 * room.cpu) / 10)} %, memory ${Math.floor(Math.round(1000 * room.memory) / 10)} %`;
}
