// Explains requests that failed because the application no longer knew their session.

import { SAMPLE } from "../../../../core/probe.ts";
import { say } from "../../../../text/say.ts";
import type { Cause } from "./cause.ts";
import { isCommon } from "./failed-requests.ts";
import type { Failure } from "./failure.ts";

/** Blames a lost session if a new login cured the requests. `rest` are the other failed ones. */
export function explainLostSession({ traits: { name }, requests }: Failure): {
  readonly causes: readonly Cause[];
  readonly rest: Failure["requests"];
} {
  const isLoggedOut = ({ code }: Failure["requests"][number]): boolean => code === SAMPLE.loggedOut;
  const turnedAway = requests.filter(isLoggedOut);
  if (turnedAway.length === 0 || turnedAway.some(({ isAtEnd }) => isAtEnd))
    return { causes: [], rest: requests };
  const cause: Cause = {
    id: "session-lost",
    what: say`Likely cause: ${name} forgot its sessions, so its users had to log in again.`,
    advice: say`Keep sessions in a store that outlives the pods, and sign them with a key from a Secret that stays the same in every release.`,
    patch: "",
  };
  return {
    causes: isCommon(requests, isLoggedOut) ? [cause] : [],
    rest: requests.filter((each) => !isLoggedOut(each)),
  };
}
