import type { ReadContext } from "../../../core/drill.ts";
import { errorOf } from "../../../core/errors.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import { isNodePod } from "../../../core/kube/node-pods.ts";
import type { Pod } from "../../../core/kube/objects.ts";
import type { Permission } from "../../../core/kube/permission.ts";
import { isProbingPod } from "../../../core/records/customers.ts";
import { say } from "../../../text/say.ts";
import { readsAnywhere } from "./kube-anywhere.ts";

/** Longest a list of everything may take, ms: 20,000 pods are forty pages. */
export const LIST_WITHIN_MS = 30_000;

/** The target's client of the Kubernetes API, which reads from whichever server answers; an error where there is none. */
export function kubeOf({ target }: ReadContext): KubeClient {
  if (target.kube !== null) return readsAnywhere(target.kube);
  throw errorOf(
    "TARGET_LACKS_CAPABILITY",
    say`the target "${target.name}" has no Kubernetes`,
    say`use a target with the kube capability, for example target: { type: local, kubernetes: {} }`,
  );
}

/** What `podsOn` takes. */
export const PODS_ON_NODE: Permission = { verbs: ["list"], on: "pods", purpose: say`see the pods of a node` };

/** The pods that are bound to a node, without those that Firedrill reaches it by or probes from. */
export async function podsOn(context: ReadContext, node: string): Promise<readonly Pod[]> {
  const { items } = await kubeOf(context).list<Pod>("pods", { fieldSelector: `spec.nodeName=${node}` }, context.signal);
  return items.filter((pod) => !isNodePod(pod.metadata.name) && !isProbingPod(pod));
}

/** Which DaemonSets there are. Pods whose own is gone are orphans. */
export async function daemonSetsThere(context: ReadContext): Promise<(namespace: string, name: string) => boolean> {
  const { items } = await kubeOf(context).list("daemonsets", { deadlineMs: LIST_WITHIN_MS }, context.signal);
  const there = new Set(items.map(({ metadata }) => `${metadata.namespace ?? ""}/${metadata.name}`));
  return (namespace, name) => there.has(`${namespace}/${name}`);
}
