// Operations through etcd's API. Each is idempotent, and finishes only once its result is verified.
import type { Op } from "../../core/operations/index.ts";
import { say } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import { formatSize } from "../../util/size.ts";
import { type ApiCall, type ApiCalls, needsNothing, type OpTable, sameEntry } from "../op-table.ts";
import { CALL_DEADLINE_MS, type EtcdOpContext, findEtcdLeader, retrying } from "./context.ts";
import { moveLeader, waitAnswers } from "./leader.ts";
import { addMember, promoteMember, removeMember } from "./membership.ts";
import { bringNamespaceBack, keepNamespace, restoreNamespace } from "./namespace.ts";
import { reinstate } from "./reinstate.ts";
import { revive } from "./revive.ts";
import { compact, defrag, deletePrefix, disarm, fill } from "./space.ts";

export type { EtcdOpContext } from "./context.ts";
export type EtcdOp = Extract<Op, { op: `etcd.${string}` } | { op: "wait.answers" }>;

const CALLS: ApiCalls<EtcdOp["op"], EtcdOpContext> = {
  // etcd
  "etcd.moveLeader": {
    perform: (op, context, signal) => moveLeader(op.to, context, signal),
    describe: (op) => `Maintenance.MoveLeader(target ${op.to}) at the leader`,
  },
  "etcd.put": {
    perform: (op, context, signal) =>
      retrying(say`putting "${op.key}"`, signal, async () => {
        const { revision } = await (await findEtcdLeader(context)).client.put(
          op.key,
          op.value,
          CALL_DEADLINE_MS,
        );
        return { key: op.key, revision };
      }),
    describe: (op) =>
      `KV.Put("${op.key}", ${formatSize(Buffer.byteLength(op.value))}) at the leader`,
  },
  "etcd.deletePrefix": {
    perform: (op, context, signal) => deletePrefix(op.prefix, context, signal),
    describe: (op) => `KV.DeleteRange(prefix "${op.prefix}") at the leader, page by page`,
  },
  "etcd.fill": {
    perform: fill,
    describe: (op) =>
      `KV.Put("${op.prefix}…", ${formatSize(op.valueBytes)} of random bytes) at the leader until NOSPACE is raised, at most ${formatSize(op.maxBytes)}`,
  },
  "etcd.compact": {
    perform: (op, context, signal) => compact(op.physical, context, signal),
    describe: (op) => `KV.Compact(newest revision, physical ${op.physical}) at the leader`,
  },
  "etcd.defrag": {
    perform: (op, context, signal) => defrag(op.member, context, signal),
    describe: (op) => `Maintenance.Defragment() at ${op.member}`,
  },
  "etcd.disarm": {
    perform: (op, context, signal) => disarm(op.alarm, context, signal),
    describe: (op) => `Maintenance.Alarm(DEACTIVATE ${op.alarm}) for each member that raised it`,
  },
  "etcd.memberRemove": {
    perform: (op, context, signal) => removeMember(op.member, context, signal),
    describe: (op) => `Cluster.MemberRemove(${op.member}) at the leader`,
  },
  "etcd.memberAdd": {
    perform: (op, context, signal) => addMember(op.member, op.learner, context, signal),
    describe: (op) =>
      `Cluster.MemberAdd(${op.member}${op.learner ? ", as learner" : ""}) at the leader`,
  },
  "etcd.memberPromote": {
    perform: (op, context, signal) => promoteMember(op.member, context, signal),
    describe: (op) => `Cluster.MemberPromote(${op.member}) at the leader, until it is in sync`,
  },
  "etcd.reinstate": {
    perform: reinstate,
    describe: (op) =>
      `make ${op.member} a running voter again: old data (${op.tag}) while member id ${op.oldId} is listed, else join as learner and promote`,
  },
  "etcd.revive": {
    perform: revive,
    describe: (op) =>
      `wait until ${op.member} serves; if it doesn't and ${op.others.join(", ")} are down, restart it with --force-new-cluster`,
  },
  "wait.answers": {
    perform: (op, context, signal) => waitAnswers(op.members, op.withLeader, context, signal),
    describe: (op) => {
      const answer = op.members.length === 1 ? "answers" : "answer";
      const agree = op.withLeader ? ", agree on a leader and serve a linearizable read" : "";
      return `wait until ${op.members.join(", ")} ${answer} Maintenance.Status()${agree}`;
    },
  },
  // namespaces
  "etcd.keepNamespace": {
    perform: keepNamespace,
    describe: (op) =>
      `KV.Range() of every object in namespace ${op.namespace}, written to ${op.file}`,
  },
  "etcd.bringNamespaceBack": {
    perform: bringNamespaceBack,
    describe: (op) =>
      `once namespace ${op.namespace} is no longer being deleted: KV.Txn(put if missing) of each object in ${op.file}; rm ${op.file}`,
  },
  "etcd.restoreNamespace": {
    perform: restoreNamespace,
    describe: (op) =>
      `KV.Txn(put if missing) of each object that snapshot ${op.snapshot} has in namespace ${op.namespace}; compare with ${op.kept}`,
  },
};

/** These operations as part of a target's table. `context` is called only when one is performed. */
export function etcdOps(context: () => EtcdOpContext): Pick<OpTable, EtcdOp["op"]> {
  return sameEntry(Object.keys(CALLS) as EtcdOp["op"][], {
    perform: async (op, signal) => performEtcdOp(op, context(), signal),
    describe: describeEtcdOp,
    needs: needsNothing,
  });
}

/** Performs one operation and returns what was observed. */
export async function performEtcdOp(
  op: EtcdOp,
  context: EtcdOpContext,
  signal: AbortSignal,
): Promise<Json> {
  return (CALLS[op.op] as ApiCall<EtcdOp, EtcdOpContext>).perform(op, context, signal);
}

/** Describes the API call. */
function describeEtcdOp(op: EtcdOp): string {
  return (CALLS[op.op] as ApiCall<EtcdOp, EtcdOpContext>).describe(op);
}
