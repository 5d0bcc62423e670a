// Operations that touch no node: they go through etcd's API or Kubernetes', or run beside the runner, as on any target.

import type { Op } from "../../../core/operations/index.ts";
import { errorOf } from "../../../core/recorded.ts";
import { say } from "../../../text/say.ts";
import { describeEtcdOp, type EtcdOp, performEtcdOp } from "../../etcd/ops.ts";
import { describeKubeOp, type KubeOp, performKubeOp } from "../../kube/ops.ts";
import { describeHatchOp, type HatchOp, hatchNeeds, performHatchOp } from "../../tools/hatch-ops.ts";
import { needsNothing } from "../../tools/op-table.ts";
import { type ClusterContext, kubeOf } from "../context.ts";
import { byGuardian, type ClusterEntry, type Perform, skipped } from "./family.ts";

/** A backup is booted where no cluster is. */
const elsewhere: ClusterEntry<Op> = {
  perform: async ({ op }) => {
    throw errorOf("TARGET_LACKS_CAPABILITY", say`a cluster does not carry out ${op}`, say`use: firedrill rehearse-backup FILE`);
  },
  describe: ({ op }) => op,
  needs: needsNothing,
  deadMan: byGuardian,
};

export function sharedOperations(context: ClusterContext, perform: Perform) {
  const { memberOf } = context;
  const etcd: ClusterEntry<EtcdOp> = {
    perform: (op, signal) => {
      const { clients, look } = context;
      return performEtcdOp(op, { clients, look, peerUrl: (member) => memberOf(member).peerUrl, perform }, signal);
    },
    describe: describeEtcdOp,
    needs: needsNothing,
    deadMan: byGuardian,
  };
  const api: ClusterEntry<KubeOp> = {
    perform: (op, signal) => performKubeOp(op, { kube: kubeOf(context), connection: context.connection().kube }, signal),
    describe: describeKubeOp,
    needs: needsNothing,
    deadMan: byGuardian,
  };
  const hatch: ClusterEntry<HatchOp> = {
    perform: (op, signal) => performHatchOp(op, context, signal),
    describe: describeHatchOp,
    needs: hatchNeeds,
    deadMan: byGuardian,
  };
  return {
    "etcd.moveLeader": etcd,
    "etcd.put": etcd,
    "etcd.deletePrefix": etcd,
    "etcd.fill": etcd,
    "etcd.compact": etcd,
    "etcd.defrag": etcd,
    "etcd.disarm": etcd,
    "etcd.memberRemove": etcd,
    "etcd.memberAdd": etcd,
    "etcd.memberPromote": etcd,
    "etcd.reinstate": etcd,
    "etcd.keepNamespace": etcd,
    "etcd.bringNamespaceBack": etcd,
    "etcd.restoreNamespace": etcd,
    "wait.answers": { ...etcd, deadMan: skipped },
    "backup.rehearse": elsewhere,
    "backup.discard": elsewhere,
    "kube.cordon": api,
    "kube.drain": api,
    "kube.deletePods": api,
    "kube.scale": api,
    "kube.addWebhook": api,
    "kube.removeWebhook": api,
    "kube.openWebhooks": api,
    "kube.closeWebhooks": api,
    "kube.labelNode": api,
    "kube.openUnanswered": api,
    "kube.closeOpened": api,
    "kube.flood": api,
    "kube.endFlood": api,
    "kube.deleteNamespace": api,
    "kube.wipeNamespace": api,
    "kube.deleteCanaries": api,
    "wait.apiReady": { ...api, deadMan: skipped },
    "command.run": hatch,
    "manual.prompt": hatch,
  };
}
