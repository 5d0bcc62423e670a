import { z } from "zod";
import { defineDrill } from "../../core/drill.ts";
import { createError } from "../../core/errors.ts";
import { refuseStrays } from "../../core/etcd/voters.ts";
import { memberSelector } from "../../core/fields.ts";
import { recordField } from "../../core/records/recorded.ts";
import { findMember } from "../../core/target/view.ts";
import { say } from "../../text/say.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { serversLosingEtcd } from "../shared/component-view.ts";
import { pickOne, spareVoters } from "../shared/pick.ts";
import { unproved } from "../shared/unproved.ts";

type Fingerprint = {
  readonly id: string | null;
  readonly running: boolean;
  readonly voter: boolean;
};

/** Loses a member together with its disk, and replaces it by an empty one. */
export const etcdMemberReplace = defineDrill({
  id: "etcd-member-replace",
  scenario: "data",
  title: "Replace an etcd member that lost its disk",
  summary:
    "Kills a member and takes its data away; then removes it from the member list, adds it as a learner with an empty data folder, and promotes it once it has caught up. Rehearses what to do when a machine is gone for good.",
  needs: ["etcd", "etcdProcess", "etcdData"],
  blastRadius: "member",
  params: z.strictObject({
    member: memberSelector()
      .default("follower")
      .describe("Which member loses its disk: a role that selects one member, or a name."),
  }),
  effect: "The member runs and votes under a new member id.",
  undoes:
    "Makes the member a running voter again, wherever the drill stopped. It gets its old data back if its old ID is still listed, and otherwise joins as a new member.",
  proveAfter: "recover",
  proves: "event",
  prepare: async (context, { member }) => {
    const view = await context.target.readState(context.signal);
    refuseStrays(view);
    const picked = pickOne(view, member, context.random);
    if (picked.id === null) {
      throw createError(
        "ETCD_CALL_FAILED",
        say`the member id of "${picked.name}" cannot be read`,
        say`check that etcd has a leader`,
      );
    }
    if (picked.learner || spareVoters(view) < 1) {
      const needsQuorum = say`replacing "${picked.name}" would lose quorum: the cluster can afford to lose ${spareVoters(view)} voting members`;
      throw createError(
        "GUARD_REFUSED",
        needsQuorum,
        say`bring the other etcd members back first, or use a cluster of three or more members`,
      );
    }
    return {
      member: picked.name,
      id: picked.id,
      servers: serversLosingEtcd(view, [picked.name]),
      tag: context.tag,
    };
  },
  plan: ({ member, id, servers, tag }) => ({
    breaks: [
      { op: "member.stop", member, how: "kill" },
      { op: "data.setAside", member, tag },
    ],
    recovers: [
      { op: "etcd.memberRemove", member },
      { op: "etcd.memberAdd", member, learner: true },
      { op: "member.start", member, joining: true },
      { op: "wait.answers", members: [member], withLeader: false },
      { op: "etcd.memberPromote", member },
    ],
    undo: [{ op: "etcd.reinstate", member, oldId: id, tag }],
    cleanup: [{ op: "data.discardAside", member, tag }],
    membersDown: [member],
    componentsDown: servers,
  }),
  fingerprint: async (context, state): Promise<Fingerprint> => {
    const member = findMember(await context.target.readState(context.signal), state.member);
    return {
      id: member?.id ?? null,
      running: member?.running ?? false,
      voter: member !== undefined && member.id !== null && !member.learner,
    };
  },
  prove: (before, after, state) => {
    const was = asFingerprint<Fingerprint>(before);
    const is = asFingerprint<Fingerprint>(after);
    if (!is.running) return unproved(say`${state.member} is not running`);
    if (is.id === null || is.id === was.id)
      return unproved(say`${state.member} still has member id ${is.id ?? "none"}`);
    if (!is.voter)
      return unproved(say`${state.member} has the new id ${is.id}, but is not a voting member`);
    return {
      proved: true,
      ...recordField(
        "because",
        say`${state.member} is a voting member with the new id ${is.id} (previously ${was.id ?? "–"})`,
      ),
    };
  },
});
