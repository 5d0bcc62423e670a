import { z } from "zod";
import { defineDrill } from "../../core/drill.ts";
import { memberSelector } from "../../core/fields.ts";
import { LEASE_TTL_S } from "../../core/operations/disks.ts";
import { joinClauses, recordField } from "../../core/records/recorded.ts";
import type { MemberView } from "../../core/target/view.ts";
import { type Message, say } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { ownField } from "../../util/json.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { prepareMemberDisks, releaseDisks, requireLeasesSafe } from "../shared/disks.ts";
import { waitFor } from "../shared/processes.ts";
import { unproved } from "../shared/unproved.ts";

/** `leader` is the one that a quorum follows; `claiming` are all that call themselves leader. */
type Fingerprint = { readonly leader: string | null; readonly claiming: readonly string[] };

export const diskStall = defineDrill({
  id: "disk-stall",
  scenario: "component",
  title: "Stall the disk of an etcd member",
  summary:
    "Stalls a member's disk writes while its process and network keep running. Shows which member takes over, how long two members claim to be leader, and whether a lease is lost. The data must be on its own disk.",
  needs: ["etcd", "etcdProcess", "disk"],
  blastRadius: "majority",
  goal: "survive",
  params: z.strictObject({
    member: memberSelector()
      .default("leader")
      .describe("The member whose disk is stalled: a role, or a name."),
  }),
  effect: "One of the member's threads has been blocked on the disk for 1.5 s.",
  undoes: "Restores the cgroup's previous I/O limit, and waits until the member responds.",
  proveAfter: "break",
  proves: "event",
  prepare: async (context, { member }) => {
    const { state, view } = await prepareMemberDisks(context, member, "stall");
    requireLeasesSafe(context, state, view);
    return state;
  },
  plan: (state) => {
    const { tag, members, others } = state;
    return {
      breaks: [
        { op: "lease.keep", tag, members: [...(others.length > 0 ? others : members)] },
        ...state.writers.map((writer) => ({
          op: "disk.stall" as const,
          tag,
          ...writer,
          timeoutMs: 20_000,
        })),
      ],
      recovers: [],
      undo: [
        ...releaseDisks(state),
        ...waitFor(members, state.hadLeader, false),
        { op: "wait.lease", tag },
      ],
      cleanup: [],
      membersDown: members,
      componentsDown: state.servers,
      notes: state.notes,
    };
  },
  fingerprint: async ({ target, signal }): Promise<Fingerprint> => {
    // A stalled member may not answer a status call, but it still serves its metrics.
    const [{ leader, members }, pages] = await Promise.all([
      target.readState(signal),
      target.metrics("etcd", null, signal),
    ]);
    const claims = ({ name, believesLeader }: MemberView): boolean =>
      believesLeader === name ||
      pages.some(
        ({ process, text }) => process === name && text?.includes("\netcd_server_is_leader 1\n"),
      );
    return { leader, claiming: members.filter(claims).map(({ name }) => name) };
  },
  prove: (_before, _after, { members }, evidence) => {
    const free = members.filter(
      (name) =>
        !evidence.some(
          (each) => ownField(each, "name") === name && ownField(each, "hangs") === true,
        ),
    );
    if (free.length > 0) return unproved(say`no stalled write was observed on ${free.join(", ")}`);
    return {
      proved: true,
      ...recordField("because", say`disk writes are stalled on ${members.join(", ")}`),
    };
  },
  proveHold: ({ holdMs, readings }, state) => {
    const seen = readings.map(({ atMs, value }) => ({
      atMs,
      ...asFingerprint<Fingerprint>(value),
    }));

    const leader = seen.findLast(
      (each) => each.leader !== null && !state.members.includes(each.leader),
    )?.leader;
    const both = seen.filter(({ claiming }) => claiming.length > 1);
    const because = joinClauses(
      describeLeader(state.leader, leader ?? null),
      describeOverlap(both),
      ...(holdMs < LEASE_TTL_S * 1000
        ? [say`the fault was too short for an etcd lease to expire`]
        : []),
    );
    return { proved: true, ...recordField("because", because) };
  },
});

function describeLeader(before: string | null, now: string | null): Message {
  if (now === null) return say`no member with a working disk became leader`;
  return now === before
    ? say`etcd member ${now} stayed leader`
    : say`etcd member ${now} took over as leader`;
}

/** Describes the readings in which two members claimed to lead. A single one gives no duration. */
function describeOverlap(readings: readonly (Fingerprint & { atMs: number })[]): Message {
  const [first, ...later] = readings;
  if (first === undefined) return say`no sample showed two members claiming to be leader`;
  const members = first.claiming.join(", ");
  const last = later.at(-1);
  if (last === undefined) return say`${members} both claimed to be leader in one sample`;
  return say`${members} both claimed to be leader for at least ${formatDuration(last.atMs - first.atMs)}`;
}
