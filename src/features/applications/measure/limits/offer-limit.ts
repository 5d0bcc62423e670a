// Offers the setting with which a suite allows the downtime of a workload that must run alone.

import { joinSentences } from "../../../../measure/fold/words.ts";
import { say, type Text } from "../../../../text/say.ts";
import type { Failure } from "../causes/failure.ts";
import { mayBeBoundToNode } from "../causes/state.ts";

/** The limit is an example, because one from the measurement would only make this run pass. */
export function offerLimit({ traits, type, limits = {} }: Failure): Text {
  const { name } = traits;
  const { downForMs, accept = [] } = limits;
  const waitsForNode = (type === "node" || type === "eviction") && mayBeBoundToNode(traits);
  const limit =
    downForMs === undefined
      ? say`To allow that, run a suite (docs/reference/limits.md) whose spec.workloads has ${`${name}: { downFor: 60s }`}, and add ${`dependsOn: [${name}]`} to the workloads that need it.`
      : say`Make it start faster, or raise its downFor in your suite.`;
  if (!waitsForNode || accept.some(({ downUntilUndo }) => downUntilUndo)) return limit;
  return joinSentences(
    limit,
    say`If its volume can't leave its node, also give it ${"accept: [{ downUntilUndo: true, reason: WHY }]"}.`,
  );
}
