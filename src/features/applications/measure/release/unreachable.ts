// Explains a release after which requests keep finding no way to a workload, or it none to its
// dependencies.

import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import type { Cause } from "../causes/cause.ts";
import { isNamed } from "../causes/dependencies.ts";
import type { FailedRequest } from "../causes/failed-requests.ts";
import type { Failure } from "../causes/failure.ts";
import { listLasting } from "../causes/lasting.ts";
import type { ReleaseStep } from "./release-steps.ts";
import { findLoggedKind } from "./wrong-answers.ts";

/**
 * Blames a changed NetworkPolicy of the workload, or of one that its settings name. `lasting` are
 * the requests that still failed at the step's end.
 */
export function findChangedPolicy(
  failure: Failure,
  lasting: readonly FailedRequest[],
  { compared }: ReleaseStep,
): Cause | null {
  const { traits, others, isStuck } = failure;
  // A policy drops packets, so it explains no refusal, and no error that the log explains.
  const mayBeCutOff = isStuck || lasting.some(({ error }) => error !== "refused");
  if (!mayBeCutOff || findLoggedKind(failure) !== undefined) return null;
  const concerned = new Set([
    traits.name,
    ...others.filter((other) => isNamed(other, failure)).map((other) => other.traits.name),
  ]);
  const changed = (compared?.policies ?? []).filter(({ workloads }) =>
    workloads.some((name) => concerned.has(name)),
  );
  if (changed.length === 0) return null;
  const policies = abbreviateList(changed.map(({ policy }) => policy));
  return {
    id: "network-policy",
    what: say`Likely cause: ${traits.name} keeps failing since the release added or changed NetworkPolicy ${policies}, which may block its traffic.`,
    advice: say`Check that ${policies} admits the ingress controller, DNS and the connections between your workloads.`,
    patch: "",
  };
}

/** Blames new pods that are ready, but to which the Service's requests never get through. */
export function findClosedPods(failure: Failure, { to }: ReleaseStep): Cause | null {
  const direct = listLasting(failure).filter(({ placed }) => placed.route === undefined);
  if (to !== "new" || direct.length === 0 || direct.some(({ error }) => error !== "refused"))
    return null;
  return {
    id: "not-listening",
    what: say`Likely cause: the new pods of ${failure.traits.name} are ready, but connections through its Service are refused.`,
    advice: say`Check that the Service selects them, and that they listen on its targetPort, on all addresses and not only on localhost.`,
    patch: "",
  };
}
