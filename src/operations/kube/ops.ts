// Operations that go through the Kubernetes API. Those usable in an undo are idempotent: cordon,
// scale, deleteNamespace.

import { RETRY_BUDGET_MS } from "../../clients/kube/retry.ts";
import { RUN_LABEL, STEP_LABEL, UNLABELLED_LABEL } from "../../core/kube/client.ts";
import { floodName } from "../../core/kube/control-plane/flood.ts";
import { deadWebhookName } from "../../core/kube/webhooks.ts";
import { restoreOperations } from "../../core/operations/restores.ts";
import { patientKube } from "../../core/patient-kube.ts";
import { featureRestorers } from "../../features/joined/restorers.ts";
import { plural } from "../../text/count.ts";
import { formatDuration } from "../../util/duration.ts";
import type { Json } from "../../util/json.ts";
import {
  type ApiCall,
  type ApiCalls,
  missingHandler,
  needsNothing,
  type OpTable,
  sameEntry,
} from "../op-table.ts";
import { awaitRollouts } from "./await-rollouts.ts";
import type { KubeCalls, KubeOp } from "./calls.ts";
import { deleteCanaries } from "./canaries.ts";
import type { KubeOpContext } from "./context.ts";
import { cordon } from "./cordon.ts";
import { deletePods } from "./delete.ts";
import { drainNode } from "./drain/drain.ts";
import { evictInTurn } from "./evict-in-turn.ts";
import { FLOOD_RESOURCES, flood, stopFlood } from "./flood/ops.ts";
import type { Floods } from "./flood/process.ts";
import { deleteNamespace } from "./namespace.ts";
import { labelNode } from "./node-label.ts";
import { waitApiReady } from "./ready.ts";
import { describeRestart, restartWorkloads } from "./restart.ts";
import { scale } from "./scale.ts";
import { closeOpened, closeWebhooks, openUnanswered, openWebhooks } from "./webhook-policy.ts";
import { addWebhook, removeWebhook } from "./webhooks.ts";
import { wipeNamespace } from "./wipe.ts";

/** The operations whose handlers features bring. */
const FEATURE_OPS = restoreOperations.map(({ name }) => name);

const CALLS: ApiCalls<Exclude<KubeOp["op"], (typeof FEATURE_OPS)[number]>, KubeOpContext> = {
  // processes
  "wait.apiReady": {
    perform: (op, { kube }, signal) => waitApiReady(op.components, kube, signal),
    describe: (op) => `GET /readyz at ${op.components.join(", ")} until each says ok`,
  },
  // nodes
  "kube.cordon": {
    perform: (op, { kube }, signal) => cordon(op, kube, signal),
    describe: (op) =>
      op.unschedulable
        ? `PATCH nodes/${op.node}: spec.unschedulable true, label ${STEP_LABEL}=${op.tag}`
        : `PATCH nodes/${op.node}: spec.unschedulable and label ${STEP_LABEL}=${op.tag} removed`,
  },
  "kube.drain": {
    perform: (op, { kube }, signal) => drainNode(kube, op, signal),
    describe: (op) => {
      const consents = [
        ...(op.ignoreDaemonSets ? ["leaving those of DaemonSets"] : []),
        ...(op.staying ?? []).map(({ pod }) => `leaving ${pod}`),
        ...(op.deleteEmptyDirData ? ["emptyDir data goes"] : []),
        ...(op.force ? ["also those without a controller"] : []),
        ...(op.gracePeriodSeconds === null ? [] : [`grace period ${op.gracePeriodSeconds} s`]),
      ];
      const call = op.disableEviction ? "DELETE pods" : "POST pods/eviction";
      const how = consents.length === 0 ? "" : ` (${consents.join(", ")})`;
      return `${call} for each pod on node ${op.node}${how}, until they are gone or ${formatDuration(op.timeoutMs)} are over`;
    },
  },
  "kube.labelNode": {
    perform: (op, { kube }, signal) => labelNode(op, kube, signal),
    describe: (op) =>
      op.value === null
        ? `PATCH nodes/${op.node}: label ${op.key} removed, its value as an annotation, label ${UNLABELLED_LABEL}=${op.tag}`
        : `PATCH nodes/${op.node}: label ${op.key}=${op.value} if it was removed by ${op.tag}, our marks removed`,
  },
  // workloads
  "kube.deletePods": {
    perform: (op, { kube }, signal) => deletePods(op, kube, signal),
    describe: (op) => {
      const grace =
        op.gracePeriodSeconds === null ? "" : `, grace period ${op.gracePeriodSeconds} s`;
      return `DELETE pods in ${op.namespace}: ${op.pods.map(({ name, uid }) => `${name} (uid ${uid})`).join(", ")}${grace}`;
    },
  },
  "kube.restart": {
    perform: (op, { kube }, signal) => restartWorkloads(op, kube, signal),
    describe: describeRestart,
  },
  "kube.evictInTurn": {
    perform: (op, { kube }, signal) => evictInTurn(op, kube, signal),
    describe: (op) => {
      const pods = op.workloads.flatMap((each) =>
        each.pods.map(({ name }) => `${each.namespace}/${name}`),
      );
      return `POST pods/eviction for one pod at a time: ${pods.join(", ")}; stop if one is not replaced within ${formatDuration(op.podTimeoutMs)}`;
    },
  },
  "kube.awaitRollouts": {
    perform: (op, { kube }, signal) => awaitRollouts(op, kube, signal),
    describe: (op) =>
      `GET workloads (${op.workloads}) until a pod template has changed, for ${formatDuration(op.changeWithinMs)} at most, and then until the new pods are steady`,
  },
  "kube.scale": {
    perform: (op, { kube }, signal) => scale(op, kube, signal),
    describe: (op) =>
      `PATCH ${op.resource}/${op.name} in ${op.namespace}: spec.replicas ${op.replicas}, ${
        op.tag === null
          ? "our label and annotation removed"
          : `label ${STEP_LABEL}=${op.tag}, the prior number as an annotation`
      }`,
  },
  // namespaces
  "kube.deleteNamespace": {
    perform: (op, { kube }, signal) => deleteNamespace(op.name, kube, signal),
    describe: (op) =>
      `DELETE namespaces/${op.name} if it has the label ${RUN_LABEL}, and wait until it is gone or the cluster says what keeps it`,
  },
  "kube.wipeNamespace": {
    perform: (op, { kube }, signal) => wipeNamespace(op, kube, signal),
    describe: (op) =>
      `DELETE namespaces/${op.name} (uid ${op.uid}) with everything in it, and wait until it is gone`,
  },
  "kube.deleteCanaries": {
    perform: (op, { kube }, signal) => deleteCanaries(op, kube, signal),
    describe: (op) =>
      `DELETE pods, deployments and configmaps in ${op.namespace} that have the label ${RUN_LABEL}=${op.run}`,
  },
  // webhooks
  "kube.addWebhook": {
    perform: (op, { kube }, signal) => addWebhook(op.tag, kube, signal),
    describe: (op) =>
      `POST validatingwebhookconfigurations ${deadWebhookName(op.tag)}: CREATE pods in every namespace, failurePolicy Fail, a service that does not exist`,
  },
  "kube.removeWebhook": {
    perform: (op, { kube }, signal) => removeWebhook(op.tag, kube, signal),
    describe: (op) => `DELETE validatingwebhookconfigurations/${deadWebhookName(op.tag)}`,
  },
  "kube.openWebhooks": {
    perform: (op, { kube }, signal) => openWebhooks(op, kube, signal),
    describe: (op) =>
      `PATCH ${op.resource}/${op.name}: failurePolicy Ignore and timeoutSeconds 1 for ${op.webhooks.join(", ")}, label ${STEP_LABEL}=${op.tag}, what they were as an annotation`,
  },
  "kube.closeWebhooks": {
    perform: (op, { kube }, signal) => closeWebhooks(op, kube, signal),
    describe: (op) =>
      `PATCH ${op.resource}/${op.name} once its services have a ready endpoint: failurePolicy Fail and timeoutSeconds as they were, our label and annotation removed`,
  },
  "kube.openUnanswered": {
    perform: (op, { kube }, signal) => openUnanswered(op.tag, kube, signal),
    describe: (op) =>
      `PATCH each webhook configuration: failurePolicy Ignore and timeoutSeconds 1 where no ready endpoint in the cluster answers, label ${STEP_LABEL}=${op.tag}`,
  },
  "kube.closeOpened": {
    perform: (op, { kube }, signal) => closeOpened(op.tag, kube, signal),
    describe: (op) =>
      `PATCH each webhook configuration with the label ${STEP_LABEL}=${op.tag}, once somebody answers: failurePolicy Fail and timeoutSeconds as they were`,
  },
  // flood
  "kube.flood": {
    perform: flood,
    describe: (op) => {
      const exemption = op.exempt
        ? ", and a FlowSchema that exempts the flood from every limit"
        : "";
      const grant = `POST clusterroles and clusterrolebindings ${floodName(op.tag)}${exemption}`;
      const load = `up to ${plural(op.clients, "client")} list and watch nodes and pods`;
      return `${grant}; then ${load}, for ${formatDuration(op.lastsMs)} at most`;
    },
  },
  "kube.endFlood": {
    perform: (op, context, signal) => stopFlood(op.tag, context, signal),
    describe: (op) => `end the flood; DELETE ${FLOOD_RESOURCES.join(", ")} ${floodName(op.tag)}`,
  },
};

/**
 * These operations as entries of a target's table. `context` is called only when one is performed.
 */
export function kubeOps(context: () => KubeOpContext): Pick<OpTable, KubeOp["op"]> {
  const floods: Floods = new Map();
  return sameEntry([...FEATURE_OPS, ...Object.keys(CALLS)] as KubeOp["op"][], {
    perform: async (op, signal) => performKubeOp(op, { ...context(), floods }, signal),
    describe: describeKubeOp,
    needs: needsNothing,
  });
}

/** Performs one operation and returns its evidence. */
export async function performKubeOp(
  op: KubeOp,
  context: KubeOpContext,
  signal: AbortSignal,
): Promise<Json> {
  // The calls in this file repeat their reads together with their writes, in `retryingCall`.
  const kube = op.op in CALLS ? context.kube : patientKube(context.kube, RETRY_BUDGET_MS);
  return findCall(op).perform(op, { ...context, kube }, signal);
}

/** Describes the operation's API call. */
export function describeKubeOp(op: KubeOp): string {
  return findCall(op).describe(op);
}

function findCall({ op }: KubeOp): ApiCall<KubeOp, KubeOpContext> {
  const tables: readonly KubeCalls[] = [
    CALLS,
    ...featureRestorers.map(({ inCluster }) => inCluster),
  ];
  const call = tables.find((table) => op in table)?.[op];
  // A table's type guarantees that each call accepts the operation it is keyed by.
  return (call as ApiCall<KubeOp, KubeOpContext> | undefined) ?? missingHandler;
}
