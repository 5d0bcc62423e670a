// The pods behind each webhook that fails closed, and the pods that it has to admit.

import { selectorMatches } from "../../core/kube/label-selector.ts";
import { selectsLabels } from "../../core/kube/service-selector.ts";
import type { Admission, Objects, SourcePod, Webhook } from "./cluster.ts";

export interface ServedWebhook extends Webhook {
  /** The ready pods behind its Service. Empty if it is down already. */
  readonly backends: readonly SourcePod[];
  readonly mustAdmit: (admission: Admission, pod: SourcePod) => boolean;
}

type GuardingWebhook = Omit<ServedWebhook, "backends">;

export function listWebhooks(objects: Objects): readonly GuardingWebhook[] {
  const namespaces = new Map(objects.namespaces.map(({ name, labels }) => [name, labels]));
  const all = [
    ...objects.validatingwebhookconfigurations,
    ...objects.mutatingwebhookconfigurations,
  ].flat();
  return all.map((webhook) => ({
    ...webhook,
    mustAdmit: (admission, { namespace, labels }) =>
      webhook.guards.includes(admission) &&
      selectorMatches(
        webhook.namespaceSelector,
        namespaces.get(namespace) ?? { "kubernetes.io/metadata.name": namespace },
      ) &&
      selectorMatches(webhook.objectSelector, labels),
  }));
}

/**
 * Lists the webhooks with their ready pods, except those whose Service has no selector or was not
 * read.
 */
export function indexWebhooks(objects: Objects): readonly ServedWebhook[] {
  const ready = Map.groupBy(
    objects.pods.filter(({ isReady }) => isReady),
    ({ namespace }) => namespace,
  );
  const services = new Map(
    objects.services.map((each) => [`${each.metadata.namespace}/${each.metadata.name}`, each]),
  );
  return listWebhooks(objects).flatMap((webhook) => {
    const { namespace, name } = webhook.service;
    const selector = services.get(`${namespace}/${name}`)?.selector;
    if (selector === undefined) return [];
    const backends = (ready.get(namespace) ?? []).filter(({ labels }) =>
      selectsLabels(selector, labels),
    );
    return [{ ...webhook, backends }];
  });
}
