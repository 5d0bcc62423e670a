// Calls to etcd's API: keys, storage, leadership and membership.

import { z } from "zod";
import { say } from "../../text/say.ts";
import { findMember } from "../target/view.ts";
import { member, operation, tag } from "./define.ts";
import { memberUpProblems } from "./processes.ts";

const filled = z.object({ acceptedForMs: z.number() });

export const etcdOperations = [
  operation("etcd.moveLeader", {
    role: "change",
    data: { to: member },
    permissions: null,
    part: "etcd-leadership",
  }),
  operation("etcd.put", {
    role: "change",
    data: { key: z.string(), value: z.string() },
    permissions: null,
    part: null,
  }),
  operation("etcd.deletePrefix", {
    role: "change",
    afterRepair: "harmless",
    data: { prefix: z.string().min(1) },
    permissions: null,
    part: null,
  }),
  operation("etcd.fill", {
    role: "fault",
    data: {
      prefix: z.string().min(1),
      maxBytes: z.number().int().positive(),
      valueBytes: z.number().int().positive(),
    },
    permissions: null,
    part: "etcd-storage",
    fault: () => say`etcd ran out of space`,
    harmlessForMs: (evidence) => filled.safeParse(evidence).data?.acceptedForMs ?? null,
  }),
  operation("etcd.compact", {
    role: "change",
    afterRepair: "harmless",
    data: { physical: z.boolean() },
    permissions: null,
    part: "etcd-storage",
  }),
  operation("etcd.defrag", {
    role: "change",
    afterRepair: "harmless",
    data: { member },
    permissions: null,
    part: "etcd-storage",
  }),
  operation("etcd.disarm", {
    role: "undo",
    afterRepair: "harmless",
    data: { alarm: z.enum(["NOSPACE", "CORRUPT"]) },
    permissions: null,
    undone: {
      place: "etcd",
      problems: ({ alarm }, { view }) =>
        view.members.some(({ alarms }) => alarms.includes(alarm))
          ? [say`alarm ${alarm} is still raised`]
          : [],
    },
  }),
  operation("etcd.memberRemove", {
    role: "change",
    data: { member },
    permissions: null,
    part: "etcd-membership",
  }),
  operation("etcd.memberAdd", {
    role: "change",
    data: { member, learner: z.boolean() },
    permissions: null,
    part: "etcd-membership",
  }),
  operation("etcd.memberPromote", {
    role: "change",
    data: { member },
    permissions: null,
    part: "etcd-membership",
  }),
  /**
   * Makes `member` a running voter again after a replacement was interrupted at any stage. If its
   * old id is still in the member list, its old data is restored; otherwise it rejoins as a learner
   * and is promoted.
   */
  operation("etcd.reinstate", {
    role: "undo",
    data: { member, oldId: z.string(), tag },
    permissions: null,
    undone: {
      place: "member",
      problems: (op, observed) => {
        const found = findMember(observed.view, op.member);
        const votes = found?.id != null && !found.learner;
        return [
          ...memberUpProblems(op, observed),
          ...(votes ? [] : [say`member ${op.member} is not a voting member`]),
        ];
      },
    },
  }),
  /**
   * Waits until the survivor of a lost quorum serves. If it doesn't, and none of the `others` can be
   * running, it is forced into a cluster of one.
   */
  operation("etcd.revive", {
    role: "change",
    data: { member, others: z.array(member) },
    permissions: null,
    part: "etcd-membership",
  }),
  operation("wait.answers", {
    role: "wait",
    data: { members: z.array(member), withLeader: z.boolean() },
    permissions: null,
  }),
] as const;
