// Reads the pod templates of selected workloads, so that a change of one can be recognized.

import { sha256 } from "../../util/digest.ts";
import { stableStringify } from "../../util/json.ts";
import type { KubeClient } from "../kube/client.ts";
import { objectName, type Pod } from "../kube/objects.ts";
import { hasPodFinished } from "../kube/pod-status.ts";
import type { FoundWorkload } from "../kube/workload-status.ts";
import { parseSelection } from "./selection.ts";
import { controls, groupWorkloads, readObjects } from "./workloads.ts";

export interface Template {
  /** "deployments/shop/web" */
  readonly id: string;
  /** The workload's name in results. */
  readonly name: string;
  /** It stands in for the template, whose variables may be secret. */
  readonly digest: string;
  readonly controller: FoundWorkload;
  readonly pods: readonly Pod[];
}

export async function readTemplates(
  kube: Pick<KubeClient, "list">,
  selected: string,
  signal: AbortSignal,
): Promise<readonly Template[]> {
  const objects = await readObjects(kube, signal);
  const names = new Map(groupWorkloads(objects).map(({ controller, name }) => [controller, name]));
  const { includes } = parseSelection(selected);
  return objects.controllers
    .map((controller) => ({
      id: `${controller.kind}/${objectName(controller.object)}`,
      name: names.get(controller) ?? objectName(controller.object),
      digest: sha256(stableStringify(controller.object.spec?.template ?? null)),
      controller,
      pods: objects.pods.filter((pod) => controls(controller, pod) && !hasPodFinished(pod)),
    }))
    .filter(({ name }) => includes(name));
}
