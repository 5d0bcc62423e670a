// Tells whether a hook or an operator of the sources could create what the manifests lack. On a new
// cluster, a pod can only do that with a role that the sources bring.
import { type Entry, listAt, textAt } from "./manifests.ts";

const WRITES = new Set<unknown>(["create", "patch", "update", "*"]);
/** Kubernetes' own roles that write. */
const BUILT_IN = /^(?:cluster-admin|admin|edit|system:(?!auth-delegator$).*)$/;

/** Takes a resource as roles name it, such as "secrets". */
export type MayWrite = (resource: string) => boolean;

export function findWriters(entries: readonly Entry[]): MayWrite {
  const rules = entries
    .filter(({ kind }) => kind === "Role" || kind === "ClusterRole")
    .flatMap(({ object }) => listAt(object, "rules"))
    .filter((rule) => listAt(rule, "verbs").some((verb) => WRITES.has(verb)));
  const written = new Set(
    rules.flatMap((rule) =>
      // An operator's "*" for its own API group reaches nothing of Kubernetes.
      listAt(rule, "resources").filter(
        (resource) => resource !== "*" || listAt(rule, "apiGroups").some(isBuiltInGroup),
      ),
    ),
  );
  const hasAnyRight =
    ["*", "clusterrolebindings"].some((resource) => written.has(resource)) ||
    entries.some(({ object }) => BUILT_IN.test(textAt(object, "roleRef", "name") ?? ""));
  return (resource) => hasAnyRight || written.has(resource);
}

function isBuiltInGroup(group: unknown): boolean {
  return /^[^.]*$|\.k8s\.io$/.test(String(group));
}

/** Whether a webhook or a policy may change pods before the scheduler and the kubelet see them. */
export function mayChangePods(entries: readonly Entry[]): boolean {
  return (
    entries.some(({ kind }) => kind.startsWith("Mutating")) ||
    findWriters(entries)("mutatingwebhookconfigurations")
  );
}
