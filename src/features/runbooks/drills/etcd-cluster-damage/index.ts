import { z } from "zod";
import { defineDrill } from "../../../../core/drill.ts";
import { snapshotSources } from "../../../../core/fields.ts";
import { pickRunning } from "../../../../drills/shared/pick.ts";
import { pluckNames } from "../../../../drills/shared/processes.ts";
import { snapshotFile } from "../../../../drills/shared/snapshot-file.ts";
import {
  DAMAGE_TEXTS,
  planDamage,
  prepareDamage,
  proveDamage,
  readAnswering,
} from "../shared/damage.ts";

export const etcdClusterDamage = defineDrill({
  id: "etcd-cluster-damage",
  scenario: "data",
  title: "Damage most or all of etcd's data, for a runbook to repair",
  summary:
    "Kills a majority of the members, or all, and overwrites their databases and logs, so that they crash at every start. Your own runbook then rebuilds the cluster from a survivor or a snapshot.",
  needs: ["etcd", "etcdProcess", "etcdData", "nodeCommand"],
  blastRadius: "cluster",
  goal: "come-back",
  addsObjects: true,
  params: z.strictObject({
    members: z
      .enum(["majority", "all"])
      .default("majority")
      .describe("Which members to damage: the smallest majority that includes the leader, or all."),
    snapshot: z
      .string()
      .min(1)
      .optional()
      .describe(
        "An earlier step whose snapshot is put on every member's machine. Leave it out if the runbook fetches your real backup.",
      )
      .register(snapshotSources, { files: false }),
  }),
  ...DAMAGE_TEXTS,
  proveAfter: "break",
  proves: "state",
  prepare: async (context, { members, snapshot }) => {
    const view = await context.target.readState(context.signal);
    const damage = prepareDamage(
      view,
      pluckNames(pickRunning(view, members, context.random)),
      context.tag,
    );
    if (snapshot === undefined) return damage;
    return {
      ...damage,
      snapshot: (await snapshotFile(context, snapshot, { bumpRevision: 0, markCompacted: false }))
        .file,
    };
  },
  plan: planDamage,
  fingerprint: readAnswering,
  prove: proveDamage,
});
