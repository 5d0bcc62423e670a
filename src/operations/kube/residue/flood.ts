// Finds objects that a request flood left in the cluster.

import { type KubeClient, STEP_LABEL } from "../../../core/kube/client.ts";
import { floodName } from "../../../core/kube/control-plane/flood.ts";
import type { KubeObject } from "../../../core/kube/objects.ts";
import { recordField } from "../../../core/records/recorded.ts";
import type { Residue } from "../../../core/target/target.ts";
import { say } from "../../../text/say.ts";
import { FLOOD_RESOURCES } from "../flood/ops.ts";
import { unlessRefused } from "./webhooks.ts";

/**
 * Groups the objects that pass `counts` by step. Without list permission we cannot have left any.
 */
export async function findFloods(
  kube: KubeClient,
  counts: (object: KubeObject) => boolean,
  signal: AbortSignal,
): Promise<readonly Residue[]> {
  const found = await Promise.all(
    FLOOD_RESOURCES.map((resource) =>
      unlessRefused([], signal, async () => {
        const { items } = await kube.list(resource, { labelSelector: STEP_LABEL }, signal);
        return items.filter(counts).map(({ metadata: { name, labels } }) => ({
          resource,
          name,
          tag: labels?.[STEP_LABEL] ?? "",
        }));
      }),
    ),
  );
  return [...Map.groupBy(found.flat(), ({ tag }) => tag)].map(([tag, objects]) => {
    const what = objects.map(({ resource, name }) => `${resource}/${name}`).join(", ");
    // Objects with another name are not ours, even if they carry our label.
    const isOurs = objects.some(({ name }) => name === floodName(tag));
    return {
      kind: "flood",
      ...recordField("what", say`permissions (${what}) that step ${tag} gave to simulated clients`),
      fix: isOurs ? [{ op: "kube.endFlood", tag }] : [],
    };
  });
}
