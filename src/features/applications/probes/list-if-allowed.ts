import type { KubeClient } from "../../../core/kube/client.ts";
import type { KubeObject, KubeResource } from "../../../core/kube/objects.ts";
import { kubeErrorStatus } from "../../../core/kube/status.ts";
import { retryRead } from "../../../core/patient-read.ts";

/**
 * Lists a resource that the cluster may lack or forbid. Returns an empty list if it is unknown, and
 * null if it is forbidden.
 */
export async function listIfAllowed<T extends KubeObject>(
  kube: Pick<KubeClient, "list">,
  resource: KubeResource,
  signal: AbortSignal,
): Promise<readonly T[] | null> {
  try {
    return (await retryRead(() => kube.list<T>(resource, {}, signal), signal)).items;
  } catch (error) {
    const code = kubeErrorStatus(error)?.code;
    if (code === 404) return [];
    if (code === 403) return null;
    throw error;
  }
}
