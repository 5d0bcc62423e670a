import { z } from "zod";
import { defineDrill } from "../../../../core/drill.ts";
import { createError } from "../../../../core/errors.ts";
import { memberSelector } from "../../../../core/fields.ts";
import { pickOne, spareVoters } from "../../../../drills/shared/pick.ts";
import { say } from "../../../../text/say.ts";
import {
  DAMAGE_TEXTS,
  planDamage,
  prepareDamage,
  proveDamage,
  readAnswering,
} from "../shared/damage.ts";

export const etcdMemberDamage = defineDrill({
  id: "etcd-member-damage",
  scenario: "data",
  title: "Damage one etcd member's data, for a runbook to repair",
  summary:
    "Kills a member and overwrites its database and log, so that it crashes at every start. Nothing else holds it down, so your own runbook can replace it.",
  needs: ["etcd", "etcdProcess", "etcdData", "nodeCommand"],
  blastRadius: "member",
  goal: "survive",
  params: z.strictObject({
    member: memberSelector()
      .default("follower")
      .describe("Which member: a role that selects one member, or a name."),
  }),
  ...DAMAGE_TEXTS,
  proveAfter: "break",
  proves: "state",
  prepare: async ({ target, signal, random, tag }, { member }) => {
    const view = await target.readState(signal);
    const { name } = pickOne(view, member, random);
    if (spareVoters(view) >= 1) return prepareDamage(view, [name], tag);
    throw createError(
      "GUARD_REFUSED",
      say`replacing "${name}" would lose quorum: the cluster can afford to lose ${spareVoters(view)} voting members`,
      say`bring the other etcd members back first, or use a cluster of three or more members`,
    );
  },
  plan: planDamage,
  fingerprint: readAnswering,
  prove: proveDamage,
});
