// Blames an Ingress or HTTPRoute that a release changed, if only the requests through it fail.

import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import type { Cause } from "../causes/cause.ts";
import type { FailedRequest } from "../causes/failed-requests.ts";
import type { ReleaseStep } from "./release-steps.ts";

/** `lasting` are the workload's requests that were still failing at the end of the step. */
export function findChangedRoute(
  lasting: readonly FailedRequest[],
  { compared }: ReleaseStep,
): Cause | null {
  if (lasting.some(({ placed }) => placed.route === undefined)) return null;
  const changed = compared?.routes?.find(({ route }) =>
    lasting.some(({ placed }) => placed.route?.name === route),
  );
  if (changed === undefined) return null;
  const { route, narrowed, lostController } = changed;
  if (lostController !== undefined)
    return {
      id: "route-changed",
      what: say`Likely cause: the release changed the class or Gateway of ${route}, so ${lostController} no longer serves it.`,
      advice: say`Restore "ingressClassName" in an Ingress, or "parentRefs" in an HTTPRoute.`,
      patch: "",
    };
  const paths = abbreviateList(narrowed);
  const explanation =
    narrowed.length > 0
      ? {
          what: say`Likely cause: the release changed ${route}, which now matches only ${paths} itself, and no longer the pages below it.`,
          advice: say`Match ${paths} as a prefix again: "pathType: Prefix" in an Ingress, or "type: PathPrefix" in an HTTPRoute.`,
        }
      : {
          what: say`Likely cause: the release changed the rules of ${route}. Requests through it fail, while those straight to the Service succeed.`,
          advice: say`Compare its class, hosts, paths, rewrites and backend ports with the old release's.`,
        };
  return { id: "route-changed", ...explanation, patch: "" };
}
