// Operations that touch no node: they go through etcd's API or Kubernetes', or run beside the runner, as on any target.

import { errorOf } from "../../../core/errors.ts";
import { backupOperations } from "../../../core/operations/backups.ts";
import { factsOf, type Op } from "../../../core/operations/index.ts";
import { say } from "../../../text/say.ts";
import { etcdOps } from "../../etcd/ops.ts";
import { kubeOps } from "../../kube/ops.ts";
import { hatchOps } from "../../tools/hatch-ops.ts";
import { needsNothing, type OpEntry, type OpTable, wholeFamily } from "../../tools/op-table.ts";
import { type ClusterContext, kubeOf } from "../context.ts";
import { byGuardian, type Family, type NodeWork, type Perform, skipped } from "./family.ts";

/** A backup is booted where no cluster is. */
const elsewhere: OpEntry<Op> = {
  perform: async ({ op }) => {
    throw errorOf("TARGET_LACKS_CAPABILITY", say`a cluster does not carry out ${op}`, say`use: firedrill rehearse-backup FILE`);
  },
  describe: ({ op }) => op,
  needs: needsNothing,
};

export function sharedOperations(context: ClusterContext, perform: Perform) {
  const { clients, look, memberOf } = context;
  return offNode({
    ...etcdOps(() => ({ clients, look, peerUrl: (member) => memberOf(member).peerUrl, perform })),
    ...kubeOps(() => ({ kube: kubeOf(context), connection: context.connection().kube })),
    ...hatchOps(context),
    ...wholeFamily(backupOperations, elsewhere),
  });
}

/** A node's dead-man skips the waits among them, and can do none of the others. */
function offNode<Name extends Op["op"]>(table: Pick<OpTable, Name>): Family<Name>["operations"] {
  const deadMan = (op: Op): NodeWork | null => (factsOf(op).role === "wait" ? skipped() : byGuardian());
  const entries = Object.entries<object>(table).map(([name, entry]) => [name, { ...entry, deadMan }]);
  return Object.fromEntries(entries) as Family<Name>["operations"];
}
