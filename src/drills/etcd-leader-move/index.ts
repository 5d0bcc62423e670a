import { z } from "zod";
import { defineDrill } from "../../core/drill.ts";
import { createError } from "../../core/errors.ts";
import { memberSelector } from "../../core/fields.ts";
import { recordField } from "../../core/records/recorded.ts";
import { findMember } from "../../core/target/view.ts";
import { type Message, say } from "../../text/say.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { pickOne } from "../shared/pick.ts";

type Fingerprint = { readonly leader: string | null; readonly term: number | null };

/** Transfers leadership to another member, as before maintenance on the leader's machine. */
export const etcdLeaderMove = defineDrill({
  id: "etcd-leader-move",
  scenario: "change",
  title: "Move etcd's leadership",
  summary:
    "Transfers leadership to another member, without taking anything down. Shows whether clients notice planned maintenance on the leader's machine.",
  needs: ["etcd"],
  blastRadius: "none",
  params: z.strictObject({
    to: memberSelector()
      .default("follower")
      .describe("The new leader: follower, or the name of a voting member."),
  }),
  effect: "The members agree on a new leader, in a higher term.",
  undoes: "Nothing to put back: any voting member may lead.",
  proveAfter: "break",
  proves: "event",
  prepare: async (context, { to }) => {
    const view = await context.target.readState(context.signal);
    const member = pickOne(view, to, context.random);
    if (member.learner || member.name === view.leader) {
      const why = member.learner
        ? say`"${to}" is a learner and cannot lead`
        : say`"${to}" is already the leader`;
      throw createError(
        "NOTHING_PICKED",
        why,
        say`use "follower", or the name of a voting member other than the leader`,
      );
    }
    return { to: member.name };
  },
  plan: (state) => ({
    breaks: [{ op: "etcd.moveLeader", to: state.to }],
    recovers: [],
    undo: [],
    cleanup: [],
    membersDown: [],
  }),
  fingerprint: async (context): Promise<Fingerprint> => {
    const view = await context.target.readState(context.signal);
    return {
      leader: view.leader,
      term: view.leader === null ? null : (findMember(view, view.leader)?.term ?? null),
    };
  },
  prove: (before, after, state) => {
    const was = asFingerprint<Fingerprint>(before);
    const is = asFingerprint<Fingerprint>(after);
    const oldTerm = String(was.term ?? "?");
    const newTerm = String(is.term ?? "?");
    const change: Message = say`the leader went from ${was.leader ?? "–"} to ${is.leader ?? "–"}, and the term from ${oldTerm} to ${newTerm}`;
    const moved =
      is.leader === state.to &&
      was.leader !== state.to &&
      is.term !== null &&
      was.term !== null &&
      is.term > was.term;
    return {
      proved: moved,
      ...recordField(
        "because",
        moved ? change : say`leadership did not move to ${state.to}: ${change}`,
      ),
    };
  },
});
