// Kubernetes API permissions as data, declared next to the code that needs them. RBAC roles are
// generated from them, and a run checks them all before its first fault.

import { type Message, messageText, say } from "../../text/say.ts";
import { KUBE_RESOURCES, type KubeResource } from "./objects.ts";

/** The verbs that Firedrill may need, in the order used in roles. */
export const KUBE_VERBS = [
  "get",
  "list",
  "watch",
  "create",
  "patch",
  "delete",
  "impersonate",
  "bind",
  "escalate",
] as const;
export type KubeVerb = (typeof KUBE_VERBS)[number];

/** Subjects that can be impersonated but are not stored. */
export type Impersonated = "users" | "groups";

/**
 * As kubectl names it: "pods", "pods/eviction", "nodepools.karpenter.sh", "*.*" for all; or a path
 * such as "/metrics".
 */
export type KubeSubject =
  KubeResource | Impersonated | `${KubeResource}/${string}` | `${string}.${string}` | `/${string}`;

export interface Permission {
  readonly verbs: readonly KubeVerb[];
  readonly on: KubeSubject;
  /** Absent for all namespaces or for a cluster-scoped resource. */
  readonly namespace?: string | undefined;
  /** Absent for any name. */
  readonly name?: string | undefined;
  /** As in "needs … to …": "evict pods". */
  readonly purpose: Message;
  /** A run starts without it, and `firedrill rbac` grants it only within a playbook's `namespaces`. */
  readonly optional?: true;
  /** Only a fault of a node needs it, and a playbook with `namespaces` has none. */
  readonly forNodeFaults?: true;
}

/** One verb on one resource, as the API server passes it to its authorizers. */
export interface KubeAccess extends Pick<Permission, "on" | "namespace" | "name"> {
  readonly verb: KubeVerb;
}

/** Placeholder for the canary namespace: the run's own, or the one that the playbook names. */
export const CANARY_NAMESPACE = "(canaries)";

/** Begins the name of a namespace that holds a copy during one run. */
export const SCRATCH_PREFIX = "firedrill-copy-";

/** Default namespace of probing pods. It is fixed so that roles need not allow pods everywhere. */
export const PROBES_NAMESPACE = "firedrill-probes";

/** Verbs needed to keep a list up to date. */
export const FOLLOW: readonly KubeVerb[] = ["list", "watch"];

/** API group of a permission's resource; "" is the core group. */
export function subjectGroup(on: KubeSubject): string {
  const [resource = ""] = on.split("/");
  if (Object.hasOwn(KUBE_RESOURCES, resource))
    return KUBE_RESOURCES[resource as KubeResource].group;
  const dot = resource.indexOf(".");
  return dot < 0 ? "" : resource.slice(dot + 1);
}

/** Plural name without the group, with the subresource. */
export function subjectResource(on: KubeSubject): string {
  const group = subjectGroup(on);
  return group !== "" && on.endsWith(`.${group}`) ? on.slice(0, -group.length - 1) : on;
}

/** Whether the first access implies the second. */
export function coversAccess(has: KubeAccess, asked: KubeAccess): boolean {
  return (
    has.verb === asked.verb &&
    (has.on === asked.on || (has.on === "*.*" && !asked.on.startsWith("/"))) &&
    (has.namespace === undefined || has.namespace === asked.namespace) &&
    (has.name === undefined || has.name === asked.name)
  );
}

/** Splits a permission into one access per verb. */
export function splitPermission({ verbs, on, namespace, name }: Permission): readonly KubeAccess[] {
  return verbs.map((verb) => ({
    verb,
    on,
    ...(namespace === undefined ? {} : { namespace }),
    ...(name === undefined ? {} : { name }),
  }));
}

/** An access with all the reasons for it. */
export interface ReasonedAccess<R> {
  readonly access: KubeAccess;
  readonly reasons: readonly R[];
}

/**
 * Deduplicates accesses, folding narrower ones into the reasons of a wider one. Skips optional
 * permissions.
 */
export function mergeAccesses<R extends Permission>(
  asked: readonly R[],
): readonly ReasonedAccess<R>[] {
  const all = asked
    .filter(({ optional }) => optional === undefined)
    .flatMap((reason) => splitPermission(reason).map((access) => ({ access, reason })));
  const widest = all.filter(({ access }, index) =>
    all.every(
      (other, at) =>
        !coversAccess(other.access, access) || (coversAccess(access, other.access) && at >= index),
    ),
  );
  return widest.map(({ access }) => ({
    access,
    reasons: [
      ...new Set(
        all.filter((each) => coversAccess(access, each.access)).map(({ reason }) => reason),
      ),
    ],
  }));
}

/** Words one access, as in `create pods/eviction in every namespace`. */
export function accessText({ verb, on, namespace, name }: KubeAccess): Message {
  const what = name === undefined ? on : `${on} "${name}"`;
  const isNamespaced =
    !on.startsWith("/") &&
    verb !== "impersonate" &&
    KUBE_RESOURCES[on.split("/")[0] as KubeResource]?.namespaced !== false;
  if (namespace !== undefined) return say`${verb} ${what} in namespace ${namespace}`;
  return isNamespaced ? say`${verb} ${what} in every namespace` : say`${verb} ${what}`;
}

/** `accessText` in English. */
export function formatAccess(access: KubeAccess): string {
  return messageText(accessText(access));
}
