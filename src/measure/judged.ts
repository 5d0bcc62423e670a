import type { Verdict } from "../core/outcome.ts";
import type { ObjectiveResult } from "../core/records/record.ts";
import { say, type Text } from "../text/say.ts";

export interface Judged extends Pick<ObjectiveResult, "subject" | "bounds" | "remedy"> {
  readonly verdict: Verdict;
  readonly measured: Text;
  readonly measuredValue: number | null;
  readonly unseen?: true;
  readonly resolution?: number;
  /** Unsampled time, if that is why the verdict is inconclusive. */
  readonly lostMs?: number;
  readonly because: Text;
}

export function unmeasured(because: Text): Judged {
  return { verdict: "inconclusive", measured: say`not measured`, measuredValue: null, because };
}
