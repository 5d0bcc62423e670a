// Builds the `workload.watched` event, which a run journals for each workload before the fault: the
// probes that send it requests, and the routes and pages that could not be tested.

import { recordField } from "../../../core/records/recorded.ts";
import type { WatchedWorkload } from "../../../probes/service/application.ts";
import type { Placement } from "../../../probes/service/place.ts";
import { say } from "../../../text/say.ts";
import type { UntestedRequest, WorkloadWatched } from "../core/records.ts";

/**
 * Describes a workload once its requests were tried. `earlierRoutes` answered before the upgrade.
 */
export function describeWatched(
  watched: WatchedWorkload,
  { working, failing }: Placement,
  earlierRoutes: ReadonlySet<string> = new Set(),
): WorkloadWatched {
  const {
    traits,
    subjects,
    objection,
    isBystander,
    role,
    optionalSubjects = [],
    standIns = [],
  } = watched;
  const isOwn = ({ subject }: { readonly subject: string }): boolean =>
    subjects.includes(subject) || optionalSubjects.includes(subject);
  const placed = working.map((each) => each.placed).filter(isOwn);
  const hasStandIn = placed.some(({ subject }) => standIns.includes(subject));
  const failure = failing.find(({ subject }) => !hasStandIn && subjects.includes(subject))?.why;
  const unasked =
    (failure && say`${failure}, or name another page with --set paths=${traits.name}=/PAGE`) ??
    (placed.length === 0 ? objection : null);
  const untested = [...(watched.untested ?? []), ...failing.filter(isOwn)]
    .filter(({ why }) => role !== undefined && why !== failure && why !== unasked)
    .map(({ subject, why }): UntestedRequest => {
      const hasDied =
        earlierRoutes.has(subject) && failing.some((each) => each.subject === subject);
      return { subject, ...recordField("why", why), ...(hasDied && { hasDied }) };
    });
  const isWorker = role !== "left-out" && placed.length === 0 && unasked === null;
  return {
    traits,
    probes: placed.map(({ probe }) => probe),
    ...(isBystander && { isBystander }),
    ...(role && { role }),
    ...(watched.sparedFor && { sparedFor: watched.sparedFor }),
    ...(isWorker && { isWorker }),
    ...(watched.needsPage === true && { needsPage: true }),
    ...(untested.length > 0 && { untested }),
    ...(unasked !== null && recordField("unasked", unasked)),
  };
}
