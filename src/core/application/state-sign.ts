// Finds a reason to think that a second pod of a workload would not share the first one's data.
import type { Container, KubeObject } from "../kube/objects.ts";
import { isStoreName, isStorePort } from "./known-stores.ts";
import type { StateSign, WorkloadTraits } from "./workload-traits.ts";
import type { AppWorkload } from "./workloads.ts";

export const STATELESS_VOLUMES = ["configMap", "secret", "projected", "downwardAPI", "image"];

export function findStateSign(workload: AppWorkload): StateSign {
  const { controller, pods } = workload;
  const volumes = pods
    .flatMap(({ spec }) => spec?.volumes ?? [])
    .filter((volume) => !STATELESS_VOLUMES.some((type) => type in volume));

  if (volumes.some(({ emptyDir }) => emptyDir === undefined)) return "volume";
  if (runsKnownStore(workload)) return "store";
  if (controller?.kind === "statefulsets") return "StatefulSet";
  if (volumes.length > 0) return "emptyDir";
  const isPlain = controller !== undefined && pods.length > 0;
  return isPlain && !hasOperator(controller.object) ? "none" : "unknown";
}

export function mayHoldData({ stateSign }: Pick<WorkloadTraits, "stateSign">): boolean {
  return stateSign === "volume" || stateSign === "store";
}

export function runsKnownStore({
  pods,
  services,
}: Pick<AppWorkload, "pods" | "services">): boolean {
  const ports = services.flatMap(({ spec }) => spec?.ports ?? []);
  return (
    pods.some(({ spec }) => spec?.containers?.some(runsStore) === true) ||
    ports.some(({ name = "", port }) => isStoreName(name) || isStorePort(port))
  );
}

export function hasOperator({ metadata }: KubeObject): boolean {
  return metadata.ownerReferences?.some(({ controller }) => controller === true) === true;
}

function runsStore({ image = "", command = [], args = [], ports = [] }: Container): boolean {
  // Flags and addresses name the stores that a program only uses.
  const programs = [...command, ...args]
    .flatMap((text) => text.split(/[\s;&]+/))
    .filter((word) => /^[\w/.][\w/.-]*$/.test(word));
  return (
    [image, ...programs].some(isStoreName) ||
    ports.some(({ name = "", containerPort }) => isStoreName(name) || isStorePort(containerPort))
  );
}
