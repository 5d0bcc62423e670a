// Finds the Deployments whose pods Firedrill may kill when the team names none.
import { orUnknown } from "../../util/attempt.ts";
import type { KubeClient } from "../kube/client.ts";
import { selectorMatches } from "../kube/label-selector.ts";
import { objectName, type Pod, type Service, type Workload } from "../kube/objects.ts";
import { selects } from "../kube/service-selector.ts";
import type { FoundWorkload } from "../kube/workload-status.ts";
import { judgeFragility } from "./fragile.ts";
import type { AppWorkload } from "./workloads.ts";

export interface SturdyDeployment {
  readonly object: Workload;
  /** Matches the pods of no other workload. */
  readonly selector: string;
  readonly services: readonly Service[];
}

/** Keeps the Deployments that are not fragile, and that a selector can single out. */
export async function listSturdyDeployments(
  kube: Pick<KubeClient, "list">,
  workloads: readonly FoundWorkload[],
  signal: AbortSignal,
): Promise<readonly SturdyDeployment[]> {
  // A role for one namespace can't list these. The guard "spared workloads" then reads the pods.
  const [pods, services] = await Promise.all([
    orUnknown(kube.list<Pod>("pods", { cached: true }, signal)),
    orUnknown(kube.list<Service>("services", {}, signal)),
  ]);
  const podsIn = Map.groupBy(pods?.items ?? [], ({ metadata }) => metadata.namespace);
  const servicesIn = Map.groupBy(services?.items ?? [], ({ metadata }) => metadata.namespace);
  return workloads.flatMap((controller) => {
    const { kind, object } = controller;
    if (kind !== "deployments" || !hasOwnSelector(object, workloads)) return [];
    const { namespace } = object.metadata;
    const planned = listPlannedPods(object);
    const live = (podsIn.get(namespace) ?? []).filter(({ metadata }) =>
      selectorMatches(object.spec?.selector, metadata.labels),
    );
    const workload: AppWorkload = {
      name: objectName(object),
      controller,
      pods: [...planned, ...live],
      services: (servicesIn.get(namespace) ?? []).filter((service) =>
        planned.some((pod) => selects(service, pod)),
      ),
    };
    const selector = Object.entries(object.spec?.selector?.matchLabels ?? {})
      .map((pair) => pair.join("="))
      .toSorted()
      .join(",");
    return judgeFragility(workload) === undefined
      ? [{ object, selector, services: workload.services }]
      : [];
  });
}

/** The pods that the template describes, one for each replica. */
function listPlannedPods({ metadata: { name, namespace }, spec }: Workload): readonly Pod[] {
  const pod = { ...spec?.template, metadata: { ...spec?.template?.metadata, name, namespace } };
  return Array.from({ length: spec?.replicas ?? 1 }, () => pod as Pod);
}

/** A selector that also matches another workload could kill that one's only pod. */
function hasOwnSelector(object: Workload, all: readonly FoundWorkload[]): boolean {
  const { matchLabels = {}, matchExpressions = [] } = object.spec?.selector ?? {};
  return (
    Object.keys(matchLabels).length > 0 &&
    matchExpressions.length === 0 &&
    !all.some(
      ({ object: other }) =>
        other !== object &&
        other.metadata.namespace === object.metadata.namespace &&
        selectorMatches({ matchLabels }, other.spec?.template?.metadata?.labels),
    )
  );
}
