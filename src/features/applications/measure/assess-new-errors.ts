// Quotes on the first screen the most telling error that came into a failed workload's log with the
// fault. The quote is a finding of its own, and no part of a cause: causes are journaled with the
// verdict, where a redacted copy could not drop it.

import type { Collected } from "../../../measure/fold/collect.ts";
import type { Opinion } from "../../../measure/judges/run-judge.ts";
import { cutAtWord } from "../../../text/cut-at-word.ts";
import { say } from "../../../text/say.ts";

/** With the words before it, three lines of a terminal. */
const MAX_QUOTE_LENGTH = 180;
/** The last words of a container that stopped say more than the complaints of its clients. */
const STOPPED_WEIGHT = 2;

export function assessNewErrors({ entries }: Pick<Collected, "entries">): Opinion {
  const [best] = entries
    .flatMap(({ type, data }) => (type === "workload.diagnosed" ? [data] : []))
    .flatMap(({ workload, pods }) =>
      pods.flatMap(({ podErrors = [], stopped }) =>
        podErrors.map(({ container, line, weight }) => ({
          workload,
          line,
          weight,
          rank: weight + (stopped?.container === container ? STOPPED_WEIGHT : 0),
        })),
      ),
    )
    // The lightest are routine, such as a notice of SIGTERM, or only repeat a request's status.
    .filter(({ weight }) => weight > 1)
    .toSorted((a, b) => b.rank - a.rank);
  if (best === undefined) return {};
  const what = say`New in the log of ${best.workload}: ${cutAtWord(best.line, MAX_QUOTE_LENGTH)}`;
  return {
    listDrafts: () => [
      {
        kind: "caveat",
        subject: say`Note`,
        what,
        verdict: null,
        isAlwaysShown: true,
        isQuote: true,
      },
    ],
  };
}
