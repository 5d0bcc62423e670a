// The rules of a run for the requests that a team listed in its suite: where they may write, what
// the plan says about them, and how long the run waits for them.

import { createError } from "../../core/errors.ts";
import type { ProbeSpec } from "../../core/probe.ts";
import type { Target } from "../../core/target/target.ts";
import { describeRequest } from "../../probes/request/fields.ts";
import type { Destination } from "../../probes/service/requests.ts";
import { abbreviateList } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";

/** Throws if a request would change the data of a cluster that is not disposable. */
export function refuseWrites(
  asked: readonly Destination[],
  { environment }: Pick<Target, "environment">,
): void {
  const writes = asked.filter(({ settings }) => settings.team?.isWrite === true);
  if (writes.length === 0 || environment === "disposable") return;
  throw createError(
    "GUARD_REFUSED",
    say`requests that write are sent only on a disposable cluster: ${abbreviateList(writes.map(({ subject }) => subject))}`,
    say`use a suite without them for this cluster; if a POST only reads, give it "writes: false"`,
  );
}

/**
 * Sends listed requests through routes only on a disposable cluster. Firedrill infers a route's
 * controller, and real credentials must reach only the Service that the team named.
 */
export function limitRoutedRequests(
  asked: readonly Destination[],
  { environment }: Pick<Target, "environment">,
): readonly Destination[] {
  return environment === "disposable"
    ? asked
    : asked.filter(({ settings, route }) => settings.team === undefined || route === undefined);
}

/** Describes each login and listed request, without its query, headers or body. */
export function describeTeamRequests(
  { id }: ProbeSpec,
  asked: readonly Destination[],
): readonly Message[] {
  const loggedIn = new Set<string>();
  return asked.flatMap(({ settings }) => {
    if (settings.team === undefined) return [];
    const { workload, login, isWrite, everyMs } = settings.team;
    const [request, interval] = [describeRequest(settings), formatDuration(everyMs)];
    const sends = isWrite
      ? say`probe "${id}" writes with ${request} every ${interval}`
      : say`probe "${id}" reads with ${request} every ${interval}`;
    if (login === undefined || loggedIn.has(workload)) return [sends];
    loggedIn.add(workload);
    return [say`probe "${id}" logs in with ${describeRequest(login.settings)}`, sends];
  });
}

/** The longest interval of a listed request among these placed probes; 0 without one. */
export function longestTeamIntervalMs(probes: readonly ProbeSpec[]): number {
  const listed = probes.filter(({ params }) => params["team"] !== undefined);
  return Math.max(0, ...listed.map(({ everyMs }) => everyMs));
}
