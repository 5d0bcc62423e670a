// Lets Firedrill's pods through the team's network policies, which real kind enforces. Each policy
// gets a twin with the same pods and directions, so no pod is isolated that wasn't already.

import { STAND_IN_LABEL } from "../../../core/application/stand-in.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import { objectName } from "../../../core/kube/objects.ts";
import { PROBES_NAMESPACE } from "../../../core/kube/permission.ts";
import { kubeErrorStatus } from "../../../core/kube/status.ts";
import { retryRead } from "../../../core/patient-read.ts";
import { bestEffort } from "../../../util/attempt.ts";
import { isTwin, type NetworkPolicy, TWIN_LABEL } from "../core/network-policy.ts";

const RESOURCE = "networkpolicies";
const PROBES = {
  namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": PROBES_NAMESPACE } },
};
const STAND_IN_PODS = { matchLabels: { [STAND_IN_LABEL]: "true" } };

/** Keeps the twins up to date while `work` adds, changes and removes policies. */
export async function whileAdmitting<T>(
  kube: KubeClient,
  work: () => Promise<T>,
  signal: AbortSignal,
): Promise<T> {
  let syncing: Promise<unknown> = Promise.resolve();
  const onChange = (): void => {
    syncing = syncing.then(() => bestEffort(syncTwins(kube, signal)));
  };
  const handlers = { onSync: onChange, onEvent: onChange };
  const watch = kube.watch(RESOURCE, { labelSelector: `!${TWIN_LABEL}` }, handlers);
  let result: T;
  try {
    result = await work();
  } finally {
    watch[Symbol.dispose]();
    await syncing;
  }
  await retryRead(() => syncTwins(kube, signal), signal);
  return result;
}

/** Names the team's policies that have a twin. */
export async function listOpenedPolicies(
  kube: Pick<KubeClient, "list">,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { items } = await retryRead(
    () => kube.list(RESOURCE, { labelSelector: TWIN_LABEL }, signal),
    signal,
  );
  return items.flatMap(({ metadata: { namespace, ownerReferences = [] } }) =>
    ownerReferences.map(({ name }) => `${namespace}/${name}`),
  );
}

async function syncTwins(kube: KubeClient, signal: AbortSignal): Promise<void> {
  const { items } = await kube.list<NetworkPolicy>(RESOURCE, {}, signal);
  const present = new Set(items.filter(isTwin).map(objectName));
  const wanted = draftTwins(items.filter((each) => !isTwin(each)));
  // The new twin comes first, so that a changed policy never shuts the probe out.
  for (const twin of wanted.filter((each) => !present.has(objectName(each))))
    await kube
      .create(RESOURCE, twin, { namespace: twin.metadata.namespace ?? "" }, signal)
      .catch((error: unknown) => {
        if (kubeErrorStatus(error)?.reason !== "AlreadyExists") throw error;
      });
  const kept = new Set(wanted.map(objectName));
  for (const { metadata } of items.filter((each) => isTwin(each) && !kept.has(objectName(each))))
    await kube.remove(RESOURCE, metadata.name, { namespace: metadata.namespace ?? "" }, signal);
}

/** Returns the policies that admit the probes to isolated pods, and those pods to stand-ins. */
export function draftTwins(policies: readonly NetworkPolicy[]): readonly NetworkPolicy[] {
  return policies.flatMap(({ metadata: { name, namespace = "", uid = "", generation }, spec }) => {
    const { podSelector = {}, policyTypes = ["Ingress"] } = spec ?? {};
    const twin = (purpose: string, own: object): NetworkPolicy => ({
      metadata: {
        name: `firedrill-${purpose}-${uid.slice(0, 8)}-${generation}`,
        namespace,
        labels: { [TWIN_LABEL]: "true" },
        ownerReferences: [{ apiVersion: "networking.k8s.io/v1", kind: "NetworkPolicy", name, uid }],
      },
      spec: own,
    });
    return [
      twin("probes", {
        podSelector,
        policyTypes,
        ...(policyTypes.includes("Ingress") && { ingress: [{ from: [PROBES] }] }),
        ...(policyTypes.includes("Egress") && {
          egress: [{ to: [{ namespaceSelector: {}, podSelector: STAND_IN_PODS }] }],
        }),
      }),
      // The real server is outside the namespace, so no policy there was written for it.
      twin("stand-ins", { podSelector: STAND_IN_PODS, policyTypes: ["Ingress"], ingress: [{}] }),
    ];
  });
}
