// Names the setting that keeps a pod from becoming ready in a deployment, if its signs show one.

import type { KubeClient } from "../../../core/kube/client.ts";
import type { KubeEvent } from "../../../core/kube/objects.ts";
import type { Text } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { cureNewPod } from "../core/container-cures.ts";
import { readLogSign, readPodSigns } from "../core/pod-signs.ts";
import type { Waiting } from "./readiness.ts";

/** Null if no setting is known to help. `log` has the last masked lines of the pod's log. */
export async function findCure(
  { pod, trouble }: Pick<Waiting, "pod" | "trouble">,
  log: readonly string[],
  kube: KubeClient,
  signal: AbortSignal,
): Promise<Text | null> {
  if (pod === undefined || !["crash", "failed", undefined].includes(trouble?.type)) return null;
  const { name, namespace = "", uid } = pod.metadata;
  const query = { namespace, fieldSelector: `involvedObject.name=${name}` };
  const listed = await orUnknown(kube.list<KubeEvent>("events", query, signal));
  const own = (listed?.items ?? []).filter(
    ({ involvedObject }) => involvedObject?.name === name && (involvedObject.uid ?? uid) === uid,
  );
  const signs = readPodSigns(pod, own);
  const logSign = readLogSign(log, pod, signs.stopped?.container ?? "");
  return cureNewPod({ ...signs, ...logSign })?.advice ?? null;
}
