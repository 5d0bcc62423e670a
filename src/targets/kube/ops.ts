// Operations that go through the Kubernetes API. Those an undo may hold are idempotent: cordon, scale, deleteNamespace.

import { floodName } from "../../core/flood.ts";
import { type KubeClient, type KubeConnection, RUN_LABEL, STEP_LABEL, UNLABELLED_LABEL } from "../../core/kube.ts";
import type { Op } from "../../core/op.ts";
import { deadWebhookName } from "../../core/webhooks.ts";
import { plural } from "../../text/count.ts";
import { formatDuration } from "../../util/duration.ts";
import type { Json } from "../../util/json.ts";
import { drainNode } from "./drain.ts";
import { deleteCanaries } from "./ops-canaries.ts";
import { cordon } from "./ops-cordon.ts";
import { deletePods } from "./ops-delete.ts";
import { FLOOD_RESOURCES, flood, stopFlood } from "./ops-flood.ts";
import { deleteNamespace } from "./ops-namespace.ts";
import { labelNode } from "./ops-node-label.ts";
import { waitApiReady } from "./ops-ready.ts";
import { scale } from "./ops-scale.ts";
import { closeOpened, closeWebhooks, openUnanswered, openWebhooks } from "./ops-webhook-policy.ts";
import { addWebhook, removeWebhook } from "./ops-webhooks.ts";
import { wipeNamespace } from "./ops-wipe.ts";

/** Operations that go through the Kubernetes API. */
export type KubeOp = Extract<Op, { op: `kube.${string}` | "wait.apiReady" }>;

export interface KubeOpContext {
  readonly kube: KubeClient;
  /** For what asks from a process of its own; absent where nothing does. */
  readonly connection?: KubeConnection | null;
}

/** Carries out an operation through the Kubernetes API and gives what was observed. Idempotent where an undo may hold it. */
export async function performKubeOp(op: KubeOp, { kube, connection }: KubeOpContext, signal: AbortSignal): Promise<Json> {
  switch (op.op) {
    case "kube.cordon":
      return cordon(op, kube, signal);
    case "kube.drain":
      return drainNode(kube, op, signal);
    case "kube.deletePods":
      return deletePods(op, kube, signal);
    case "kube.scale":
      return scale(op, kube, signal);
    case "kube.addWebhook":
      return addWebhook(op.tag, kube, signal);
    case "kube.removeWebhook":
      return removeWebhook(op.tag, kube, signal);
    case "kube.openWebhooks":
      return openWebhooks(op, kube, signal);
    case "kube.closeWebhooks":
      return closeWebhooks(op, kube, signal);
    case "kube.labelNode":
      return labelNode(op, kube, signal);
    case "kube.openUnanswered":
      return openUnanswered(op.tag, kube, signal);
    case "kube.closeOpened":
      return closeOpened(op.tag, kube, signal);
    case "kube.flood":
      return flood(op, kube, connection ?? null, signal);
    case "kube.endFlood":
      return stopFlood(op.tag, kube, signal);
    case "kube.deleteNamespace":
      return deleteNamespace(op.name, kube, signal);
    case "kube.wipeNamespace":
      return wipeNamespace(op, kube, signal);
    case "kube.deleteCanaries":
      return deleteCanaries(op, kube, signal);
    case "wait.apiReady":
      return waitApiReady(op.components, kube, signal);
  }
}

/** The API call in words: verb, resource, object and what changes. */
export function describeKubeOp(op: KubeOp): string {
  switch (op.op) {
    case "kube.cordon":
      return op.unschedulable
        ? `PATCH nodes/${op.node}: spec.unschedulable true, label ${STEP_LABEL}=${op.tag}`
        : `PATCH nodes/${op.node}: spec.unschedulable and label ${STEP_LABEL}=${op.tag} removed`;
    case "kube.drain": {
      const consents = [
        ...(op.ignoreDaemonSets ? ["leaving those of DaemonSets"] : []),
        ...(op.deleteEmptyDirData ? ["emptyDir data goes"] : []),
        ...(op.force ? ["also those without a controller"] : []),
        ...(op.gracePeriodSeconds === null ? [] : [`grace period ${op.gracePeriodSeconds} s`]),
      ];
      const call = op.disableEviction ? "DELETE pods" : "POST pods/eviction";
      const how = consents.length === 0 ? "" : ` (${consents.join(", ")})`;
      return `${call} for each pod on node ${op.node}${how}, until they are gone or ${formatDuration(op.timeoutMs)} are over`;
    }
    case "kube.deletePods": {
      const grace = op.gracePeriodSeconds === null ? "" : `, grace period ${op.gracePeriodSeconds} s`;
      return `DELETE pods in ${op.namespace}: ${op.pods.map(({ name, uid }) => `${name} (uid ${uid})`).join(", ")}${grace}`;
    }
    case "kube.scale":
      return `PATCH ${op.resource}/${op.name} in ${op.namespace}: spec.replicas ${op.replicas}, ${
        op.tag === null ? "our label and annotation removed" : `label ${STEP_LABEL}=${op.tag}, the prior number as an annotation`
      }`;
    case "kube.addWebhook":
      return `POST validatingwebhookconfigurations ${deadWebhookName(op.tag)}: CREATE pods in every namespace, failurePolicy Fail, a service that does not exist`;
    case "kube.removeWebhook":
      return `DELETE validatingwebhookconfigurations/${deadWebhookName(op.tag)}`;
    case "kube.openWebhooks":
      return `PATCH ${op.resource}/${op.name}: failurePolicy Ignore and timeoutSeconds 1 for ${op.webhooks.join(", ")}, label ${STEP_LABEL}=${op.tag}, what they were as an annotation`;
    case "kube.closeWebhooks":
      return `PATCH ${op.resource}/${op.name} once its services have a ready endpoint: failurePolicy Fail and timeoutSeconds as they were, our label and annotation removed`;
    case "kube.labelNode":
      return op.value === null
        ? `PATCH nodes/${op.node}: label ${op.key} removed, its value as an annotation, label ${UNLABELLED_LABEL}=${op.tag}`
        : `PATCH nodes/${op.node}: label ${op.key}=${op.value} if it was removed by ${op.tag}, our marks removed`;
    case "kube.openUnanswered":
      return `PATCH each webhook configuration: failurePolicy Ignore and timeoutSeconds 1 where no ready endpoint in the cluster answers, label ${STEP_LABEL}=${op.tag}`;
    case "kube.closeOpened":
      return `PATCH each webhook configuration with the label ${STEP_LABEL}=${op.tag}, once somebody answers: failurePolicy Fail and timeoutSeconds as they were`;
    case "kube.flood":
      return `POST clusterroles and clusterrolebindings ${floodName(op.tag)}${op.exempt ? ", and a FlowSchema that exempts the flood from every limit" : ""}; then up to ${plural(op.clients, "client")} list and watch nodes and pods, for ${formatDuration(op.lastsMs)} at most`;
    case "kube.endFlood":
      return `end the flood; DELETE ${FLOOD_RESOURCES.join(", ")} ${floodName(op.tag)}`;
    case "kube.deleteNamespace":
      return `DELETE namespaces/${op.name} if it has the label ${RUN_LABEL}, and wait until it is gone or the cluster says what keeps it`;
    case "kube.wipeNamespace":
      return `DELETE namespaces/${op.name} (uid ${op.uid}) with everything in it, and wait until it is gone`;
    case "kube.deleteCanaries":
      return `DELETE pods, deployments and configmaps in ${op.namespace} that have the label ${RUN_LABEL}=${op.run}`;
    case "wait.apiReady":
      return `GET /readyz at ${op.components.join(", ")} until each says ok`;
  }
}
