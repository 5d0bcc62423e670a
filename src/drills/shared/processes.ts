// Shared code for drills that take processes down.

import type { Proof, ReadContext } from "../../core/drill.ts";
import type { Op } from "../../core/operations/index.ts";
import { joinClauses, recordField } from "../../core/records/recorded.ts";
import { type ClusterView, findMember, processIdentity } from "../../core/target/view.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import { asFingerprint } from "./as-fingerprint.ts";
import { componentsStoppedWithMembers, serversLosingEtcd } from "./component-view.ts";
import { pickRunning } from "./pick.ts";
import { unproved } from "./unproved.ts";

export type DownState = {
  readonly members: readonly string[];
  /** API servers that lose etcd, and any other components that go down with the members. */
  readonly servers: readonly string[];
  /**
   * Whether there was a leader. If so, the members will answer after a restart, and the undo can
   * wait for that.
   */
  readonly hadLeader: boolean;
};

/** Picks the members to take down. */
export async function prepareDown(
  context: ReadContext,
  selector: string,
  how: "stop" | "pause" = "stop",
): Promise<DownState> {
  const view = await context.target.readState(context.signal);
  const members = pluckNames(pickRunning(view, selector, context.random));
  // Freezing only affects components that share etcd's process.
  const along =
    how === "stop" || view.stopsTogether?.includes("etcd") === true
      ? componentsStoppedWithMembers(view, members)
      : [];
  return {
    members,
    servers: [...new Set([...serversLosingEtcd(view, members), ...along])],
    hadLeader: view.leader !== null,
  };
}

/** Restarts the members, and waits until they answer if there was a leader before. */
export function undoDown(state: DownState): readonly Op[] {
  return [
    ...state.members.map((member): Op => ({ op: "member.start", member })),
    ...waitFor(state.members, state.hadLeader, false),
  ];
}

/** Waits for these members, unless there was no leader before and the wait could never end. */
export function waitFor(
  members: readonly string[],
  hadLeader: boolean,
  withLeader: boolean,
): readonly Op[] {
  return hadLeader && members.length > 0
    ? [{ op: "wait.answers", members: [...members], withLeader }]
    : [];
}

/** Process identity by member. */
export function identities(
  view: ClusterView,
  members: readonly string[],
): { readonly [member: string]: string } {
  return Object.fromEntries(members.map((name) => [name, processIdentity(findMember(view, name))]));
}

/** The fingerprint of drills that take processes down: pid and start time of each victim. */
export async function fingerprintDown(context: ReadContext, state: DownState): Promise<Json> {
  return identities(await context.target.readState(context.signal), state.members);
}

/** Proves that every victim's process is gone and not replaced. */
export function proveDown(before: Json, after: Json, state: Pick<DownState, "members">): Proof {
  const was = asFingerprint<{ readonly [member: string]: string }>(before);
  const is = asFingerprint<{ readonly [member: string]: string }>(after);
  const running = state.members.filter((name) => is[name] !== "down");
  const [first, ...others] = running.map((name) => {
    const process = processText(is[name]);
    return is[name] === was[name]
      ? say`${name} still runs (${process})`
      : say`${name} is running again (${process})`;
  });
  if (first !== undefined) return unproved(say`not down: ${joinClauses(first, ...others)}`);
  const never = state.members.filter((name) => was[name] === undefined || was[name] === "down");
  if (never.length > 0)
    return unproved(
      say`nothing changed, because etcd on ${never.join(", ")} was already down before the fault`,
    );
  return { proved: true, ...recordField("because", goneText(state.members)) };
}

/** Names the processes that are gone. Pids and start times are in the fingerprints. */
export function goneText(names: readonly string[]): Message {
  const [name = ""] = names;
  return names.length === 1
    ? say`${name}'s process is gone`
    : say`the processes of ${names.join(", ")} are gone`;
}

/** A process's pid and start time, or "down". */
export function processText(process: string | undefined): Text {
  return process === undefined || process === "down" ? say`down` : process;
}

export function pluckNames(members: readonly { readonly name: string }[]): readonly string[] {
  return members.map((member) => member.name);
}

/** Describes which members lost the leader and which one leads now. */
export function leaderlessText(
  losing: readonly string[],
  was: string | null,
  is: string | null,
): Message {
  if (was !== null && was === is)
    return say`${losing.join(", ")} lost contact with the leader; ${is} still leads the others`;
  return say`${losing.join(", ")} lost contact with the leader; leadership moved from ${was ?? "–"} to ${is ?? "–"}`;
}
