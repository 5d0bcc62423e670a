// The likely cause of a workload's failure while a run is judged, and its form in run.json.

import { joinSentences } from "../../../../measure/fold/words.ts";
import { say, type Text } from "../../../../text/say.ts";
import type { LikelyCause } from "../../core/records.ts";

/** What went wrong, and what to do about it. */
export interface Explanation {
  readonly what: Text;
  readonly advice: Text;
}

export type Cause = Explanation & Pick<LikelyCause, "id" | "patch" | "blames" | "outlastedMs">;

/** Joins an explanation into one paragraph. */
export function joinExplanation({ what, advice }: Explanation): Text {
  return joinSentences(what, advice);
}

/** Replaces the advice and patch of a cause that only the older release has. */
export function blameOldRelease(cause: Cause): Cause {
  const advice = say`The new release already fixes this, so expect these failures only while the old one comes or goes.`;
  return { ...cause, advice, patch: "" };
}

/** Converts a cause to its form in run.json. */
export function recordCause(cause: Cause): LikelyCause<Text> {
  const { advice: _advice, ...rest } = cause;
  return { ...rest, text: joinExplanation(cause) };
}
