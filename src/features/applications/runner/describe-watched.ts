import { recordField } from "../../../core/records/recorded.ts";
import type { WatchedWorkload } from "../../../probes/service/application.ts";
import type { Placement } from "../../../probes/service/place.ts";
import { say } from "../../../text/say.ts";
import type { WorkloadWatched } from "../core/records.ts";

export function describeWatched(
  { traits, subjects, objection, isBystander, role, isWorker }: WatchedWorkload,
  { working, failing }: Placement,
): WorkloadWatched {
  const probes = working
    .filter(({ placed }) => subjects.includes(placed.subject))
    .map(({ placed }) => placed.probe);
  const failure = failing.find(({ subject }) => subjects.includes(subject))?.why;
  const why =
    (failure && say`${failure}, or name another page with --set paths=${traits.name}=/PAGE`) ??
    (probes.length === 0 ? objection : null);
  return {
    traits,
    probes,
    ...(isBystander && { isBystander }),
    ...(role && { role }),
    ...(isWorker && { isWorker }),
    ...(why !== null && recordField("unasked", why)),
  };
}
