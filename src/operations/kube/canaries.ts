// Finds and removes canaries: the small Deployments, pods and ConfigMaps that a run creates to
// measure with. They are deleted one by one, by label, when they are in a namespace that must stay.

import { retryingCall, transientStatus } from "../../clients/kube/retry.ts";
import { type KubeClient, RUN_LABEL } from "../../core/kube/client.ts";
import { isBeingDeleted } from "../../core/kube/deletion.ts";
import type { KubeObject } from "../../core/kube/objects.ts";
import { PROBES_NAMESPACE } from "../../core/kube/permission.ts";
import type { OpOf } from "../../core/operations/index.ts";
import { recordField } from "../../core/records/recorded.ts";
import type { Residue } from "../../core/target/target.ts";
import { counted, say } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";

/** Deployments come before pods, which they would otherwise recreate. */
const KINDS = ["deployments", "pods", "configmaps"] as const;

export async function deleteCanaries(
  op: OpOf<"kube.deleteCanaries">,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<Json> {
  const { namespace, run } = op;
  const deleted: string[] = [];
  for (const resource of KINDS) {
    await retryingCall(
      say`removing canaries from namespace ${namespace}`,
      signal,
      async (limit) => {
        const { items } = await kube.list(
          resource,
          { namespace, labelSelector: `${RUN_LABEL}=${run}` },
          limit,
        );
        for (const { metadata } of items) {
          await kube.remove(resource, metadata.name, { namespace, gracePeriodSeconds: 0 }, limit);
          deleted.push(`${resource}/${metadata.name}`);
        }
      },
    );
  }
  return { namespace, deleted };
}

/**
 * Canaries outside a run's own namespace, by namespace and run. Without list permission we cannot
 * have created any.
 */
export async function findStrayCanaries(
  kube: KubeClient,
  signal: AbortSignal,
): Promise<readonly (readonly [string, string, number])[]> {
  const lists = await Promise.all(
    KINDS.map(async (resource) => {
      try {
        return (await kube.list(resource, { labelSelector: RUN_LABEL }, signal)).items;
      } catch (error) {
        signal.throwIfAborted();
        if (transientStatus(error) !== undefined) throw error;
        return [];
      }
    }),
  );
  const strays = lists
    .flat()
    .filter((object) => !isBeingDeleted(object))
    .filter(
      ({ metadata: { namespace } }) =>
        namespace === PROBES_NAMESPACE || !namespace?.startsWith("firedrill-"),
    );
  return [...Map.groupBy(strays, namespaceRunKey)].map(([place, items]) => {
    const [namespace = "", run = ""] = place.split("/");
    return [namespace, run, items.length] as const;
  });
}

function namespaceRunKey({ metadata }: KubeObject): string {
  return `${metadata.namespace ?? ""}/${metadata.labels?.[RUN_LABEL] ?? ""}`;
}

/**
 * Describes a run's stray canaries as residue. They are harmless, and the next sweep removes them.
 */
export function strayResidue([namespace, run, count]: readonly [string, string, number]): Residue {
  const what = recordField(
    "what",
    say`${counted(count, "canary", "canaries")} left by run ${run} in namespace ${namespace}`,
  );
  return {
    kind: "canaries",
    ...what,
    fix: [{ op: "kube.deleteCanaries", namespace, run }],
    harmless: true,
  };
}
