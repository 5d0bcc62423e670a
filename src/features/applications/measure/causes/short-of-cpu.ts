// The last resort for requests that only timed out, on a cluster that shares the runner's machine.

import type { Collected } from "../../../../measure/fold/collect.ts";
import { shareText } from "../../../../measure/fold/words.ts";
import { meanPressure } from "../../../../measure/pressure.ts";
import { mergeSpans } from "../../../../measure/spans.ts";
import { say } from "../../../../text/say.ts";
import type { Cause } from "./cause.ts";
import type { Failure } from "./failure.ts";

/** A rollout on a small machine often reaches lower shares without harm. */
const MIN_PRESSURE = 0.85;

/** Names the machine's CPU pressure, if it was high during timeouts that ended. */
export function explainShortOfCpu(
  { traits, requests }: Failure,
  { entries }: Pick<Collected, "entries">,
): readonly Cause[] {
  if (requests.some(({ error, isAtEnd }) => error !== "timeout" || isAtEnd)) return [];
  const readings = entries.flatMap(({ type, data }) => (type === "cpu.pressure" ? [data] : []));
  const pressure = meanPressure(readings, mergeSpans(requests));
  if (pressure < MIN_PRESSURE) return [];
  return [
    {
      id: "short-of-cpu",
      what: say`Likely cause: ${traits.name} answered too slowly while this machine's CPU pressure was ${shareText(pressure)}. Its requests only timed out, and Firedrill found no other cause.`,
      advice: say`Close other programs or use more cores. If a request that you listed is slow by nature, raise its "timeout".`,
      patch: "",
    },
  ];
}
