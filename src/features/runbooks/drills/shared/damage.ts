// Damages the data of etcd members, and leaves the repair to a runbook.
import type { Proof, ReadContext, StepPlan } from "../../../../core/drill.ts";
import { createError } from "../../../../core/errors.ts";
import { placedSnapshot } from "../../../../core/etcd/damage-copies.ts";
import { refuseStrays } from "../../../../core/etcd/voters.ts";
import type { Op } from "../../../../core/operations/index.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import { type ClusterView, databaseBytes, findMember } from "../../../../core/target/view.ts";
import { asFingerprint } from "../../../../drills/shared/as-fingerprint.ts";
import { serversLosingEtcd } from "../../../../drills/shared/component-view.ts";
import { pluckNames } from "../../../../drills/shared/processes.ts";
import { unproved } from "../../../../drills/shared/unproved.ts";
import { say } from "../../../../text/say.ts";
import type { Json } from "../../../../util/json.ts";

type Damage = {
  readonly members: string[];
  readonly survivors: string[];
  readonly servers: readonly string[];
  readonly sizeBytes: number;
  readonly tag: string;
  readonly snapshot?: string;
};

export const DAMAGE_TEXTS = {
  effect: "The damaged members responded before the fault, and no longer do.",
  undoes:
    "Checks every member first. If no repair has begun, it restores the original data. If a survivor's cluster is serving, members without data join it. It never overwrites data that you have restored.",
} as const;

export function prepareDamage(view: ClusterView, members: readonly string[], tag: string): Damage {
  refuseStrays(view);
  if (view.members.some(({ answers, learner }) => !answers || learner))
    throw createError(
      "NOTHING_PICKED",
      say`this drill needs every etcd member to be a responsive voting member`,
      say`see: firedrill status`,
    );
  const survivors = pluckNames(view.members).filter((name) => !members.includes(name));
  return {
    members: [...members],
    survivors,
    servers: serversLosingEtcd(view, members),
    sizeBytes: databaseBytes(view),
    tag,
  };
}

export function planDamage({
  members,
  survivors,
  servers,
  sizeBytes,
  tag,
  snapshot,
}: Damage): StepPlan {
  const all = [...members, ...survivors];
  return {
    breaks: [
      ...all.map(
        (member): Op => ({
          op: "data.mark",
          member,
          tag,
          ...(snapshot !== undefined && { snapshot }),
        }),
      ),
      ...members.map((member): Op => ({ op: "member.stop", member, how: "kill" })),
      ...members.map((member): Op => ({ op: "data.damage", member, tag })),
    ],
    recovers: [],
    undo: [
      { op: "data.salvage", members, survivors, tag },
      { op: "wait.answers", members, withLeader: true },
    ],
    undoWithinMs: 300_000 * members.length,
    dataBytes: 2 * all.length * sizeBytes,
    cleanup: all.map((member): Op => ({ op: "data.discardCopy", member, tag })),
    membersDown: members,
    componentsDown: servers,
    ...(snapshot !== undefined && { output: { snapshot: placedSnapshot(tag) } }),
  };
}

export async function readAnswering(
  { target, signal }: ReadContext,
  { members }: Damage,
): Promise<Json> {
  const view = await target.readState(signal);
  return members.filter((name) => findMember(view, name)?.answers === true);
}

export function proveDamage(before: Json, after: Json, { members }: Damage): Proof {
  const [was, is] = [
    asFingerprint<readonly string[]>(before),
    asFingerprint<readonly string[]>(after),
  ];
  const never = members.filter((name) => !was.includes(name));
  if (never.length > 0)
    return unproved(
      say`nothing changed, because etcd on ${never.join(", ")} was already down before the fault`,
    );
  if (is.length > 0) return unproved(say`not down: ${is.join(", ")}`);
  return {
    proved: true,
    ...recordField("because", say`etcd no longer answers on ${members.join(", ")}`),
  };
}
