// The drill `etcd-force-new-cluster`, which rebuilds etcd from the data of one surviving member.
import { z } from "zod";
import { defineDrill } from "../../core/drill.ts";
import { createError } from "../../core/errors.ts";
import { keptTag } from "../../core/etcd/kept-data.ts";
import { refuseStrays } from "../../core/etcd/voters.ts";
import { memberSelector } from "../../core/fields.ts";
import { forceNewCluster } from "../../core/operations/builders.ts";
import type { Op } from "../../core/operations/index.ts";
import { recordField } from "../../core/records/recorded.ts";
import { findMember } from "../../core/target/view.ts";
import { joinTexts } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { serversLosingEtcd } from "../shared/component-view.ts";
import { listVoters, pickOne } from "../shared/pick.ts";
import {
  capturePrior,
  NO_RETURN_NOTE,
  rebuildTimeouts,
  restorePrior,
  withNoReturn,
} from "../shared/prior.ts";
import { pluckNames } from "../shared/processes.ts";
import { unproved } from "../shared/unproved.ts";

type Fingerprint = {
  readonly [member: string]: {
    readonly id: string | null;
    readonly running: boolean;
    readonly voter: boolean;
  };
};

/** Permanently loses all members but one, then rebuilds the cluster from the survivor. */
export const etcdForceNewCluster = defineDrill({
  id: "etcd-force-new-cluster",
  scenario: "data",
  title: "Survive with one member, grow again",
  summary:
    "Kills every member and removes the data of all but one. The survivor restarts without quorum, becomes a one-member cluster with --force-new-cluster, and the others rejoin as empty learners. Rehearses recovery when the survivor has newer data than any snapshot.",
  needs: ["etcd", "etcdProcess", "etcdData"],
  blastRadius: "cluster",
  params: z.strictObject({
    survivor: memberSelector()
      .default("leader")
      .describe(
        "The member that keeps its data: a role that selects one member, or a name. The leader is the safest choice, because a follower may lack the latest writes.",
      ),
  }),
  effect: "Every other member runs and votes under a new member id.",
  undoes:
    "Before the survivor can serve alone: stops every member and the control plane, restores the original data (including the survivor's), and starts what was running. After that, it finishes the new cluster instead, and keeps the original data.",
  proveAfter: "recover",
  proves: "event",
  prepare: async (context, { survivor }) => {
    const view = await context.target.readState(context.signal);
    refuseStrays(view);
    const kept = pickOne(view, survivor, context.random).name;
    const voters = pluckNames(listVoters(view));
    const others = voters.filter((name) => name !== kept);
    if (others.length === 0 || !voters.includes(kept)) {
      const why =
        others.length === 0
          ? say`"${kept}" is the only voting member`
          : say`"${kept}" is a learner`;
      throw createError(
        "GUARD_REFUSED",
        why,
        say`pick a voting member in a cluster of three or more`,
      );
    }
    return {
      survivor: kept,
      others,
      oldIds: others.map((name) => findMember(view, name)?.id ?? ""),
      prior: capturePrior(view, voters),
      servers: serversLosingEtcd(view, voters),
      tag: context.tag,
    };
  },
  plan: ({ survivor, others, oldIds, prior, servers, tag }) => {
    const regrow = (member: string): readonly Op[] => [
      { op: "etcd.memberRemove", member },
      { op: "etcd.memberAdd", member, learner: true },
      { op: "member.start", member, joining: true },
      { op: "wait.answers", members: [member], withLeader: false },
      { op: "etcd.memberPromote", member },
    ];
    const allServe: Op = { op: "wait.answers", members: [survivor, ...others], withLeader: true };
    return {
      breaks: [
        ...others.map((member): Op => ({ op: "member.stop", member, how: "kill" })),
        ...others.map((member): Op => ({ op: "data.setAside", member, tag })),
        // Stop the survivor last, or the others could acknowledge writes it never receives. Stop it
        // gracefully: after a kill its log may not mark the last acknowledged write as committed,
        // and --force-new-cluster would discard it.
        { op: "member.stop", member: survivor, how: "term" },
        // The survivor's data is about to be rewritten, so copy it for the undo while it is
        // stopped.
        { op: "data.copyAside", member: survivor, tag },
        { op: "member.start", member: survivor },
      ],
      ...withNoReturn(prior, tag, {
        // Kill it: acknowledged writes are in its synced log, and a graceful stop would wait 7 s
        // for watches while the cluster is down.
        prepares: [{ op: "member.stop", member: survivor, how: "kill" }],
        starts: [...forceNewCluster(survivor), ...others.flatMap(regrow), allServe],
        finish: [
          { op: "member.start", member: survivor },
          { op: "etcd.revive", member: survivor, others },
          ...others.map(
            (member, index): Op => ({
              op: "etcd.reinstate",
              member,
              oldId: oldIds[index] ?? "",
              tag,
            }),
          ),
          allServe,
        ],
      }),
      undo: restorePrior(prior, tag),
      ...rebuildTimeouts(prior),
      notes: [NO_RETURN_NOTE],
      cleanup: prior.members.map(
        (member): Op => ({ op: "data.discardAside", member, tag: keptTag(tag) }),
      ),
      membersDown: prior.members,
      componentsDown: servers,
    };
  },
  fingerprint: async (context, state): Promise<Fingerprint> => {
    const view = await context.target.readState(context.signal);
    return Object.fromEntries(
      state.prior.members.map((name) => {
        const member = findMember(view, name);
        const id = member?.id ?? null;
        return [
          name,
          {
            id,
            running: member?.running ?? false,
            voter: id !== null && member?.learner === false,
          },
        ];
      }),
    );
  },
  prove: (before, after, state) => {
    const was = asFingerprint<Fingerprint>(before);
    const is = asFingerprint<Fingerprint>(after);
    const absent = state.prior.members.filter(
      (name) => is[name]?.voter !== true || !is[name].running,
    );
    if (absent.length > 0) return unproved(say`not running as voters: ${absent.join(", ")}`);
    const same = state.others.filter((name) => is[name]?.id === was[name]?.id);
    if (same.length > 0)
      return unproved(say`these members are still using their old ids: ${same.join(", ")}`);
    const members = state.others.map(
      (name) => say`${name} ${was[name]?.id ?? "none"} to ${is[name]?.id ?? "none"}`,
    );
    const { survivor } = state;
    const voters = state.prior.members.length;
    return {
      proved: true,
      ...recordField(
        "because",
        say`rebuilt a cluster of ${voters} voting members from surviving member ${survivor}; new member ids: ${joinTexts(members)}`,
      ),
    };
  },
});
