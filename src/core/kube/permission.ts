// What is asked of the Kubernetes API, as data: each part of a run says it where the part is defined. Roles are printed from it, and a run asks for all of it
// before its first fault.

import { type Message, messageText, say } from "../../text/say.ts";
import { KUBE_RESOURCES, type KubeResource } from "./objects.ts";

/** In the order in which a role lists them. */
export const KUBE_VERBS = ["get", "list", "watch", "create", "patch", "delete", "impersonate", "bind", "escalate"] as const;
export type KubeVerb = (typeof KUBE_VERBS)[number];

/** What nobody stores, and some may speak for. */
export type Impersonated = "users" | "groups";

/** As kubectl names it: "pods", "pods/eviction", "nodepools.karpenter.sh", "*.*" for all; or a path such as "/metrics". */
export type KubeSubject = KubeResource | Impersonated | `${KubeResource}/${string}` | `${string}.${string}` | `/${string}`;

export interface Permission {
  readonly verbs: readonly KubeVerb[];
  readonly on: KubeSubject;
  /** Absent: in every namespace, or a resource that has none. */
  readonly namespace?: string | undefined;
  /** Absent: whatever it is called. */
  readonly name?: string | undefined;
  /** As in "needs … to …": "evict pods". */
  readonly purpose: Message;
  /** Firedrill tries, and does without it: nobody has to grant it. */
  readonly optional?: true;
}

/** One verb on one thing, as the API server asks its authorizers. */
export interface KubeAccess extends Pick<Permission, "on" | "namespace" | "name"> {
  readonly verb: KubeVerb;
}

/** Stands for the namespace of a run's canaries: the run's own, or the one that the playbook names. */
export const CANARY_NAMESPACE = "(canaries)";

/** Where probing pods run unless the playbook names a namespace. It is fixed, so that roles need not allow pods everywhere. */
export const PROBES_NAMESPACE = "firedrill-probes";

/** What a list that is kept up to date takes. */
export const FOLLOW: readonly KubeVerb[] = ["list", "watch"];

/** API group of what a permission is on; "" is the core group. */
export function groupOf(on: KubeSubject): string {
  const [resource = ""] = on.split("/");
  if (Object.hasOwn(KUBE_RESOURCES, resource)) return KUBE_RESOURCES[resource as KubeResource].group;
  const dot = resource.indexOf(".");
  return dot < 0 ? "" : resource.slice(dot + 1);
}

/** Plural name without the group, with the subresource. */
export function resourceOf(on: KubeSubject): string {
  const group = groupOf(on);
  return group !== "" && on.endsWith(`.${group}`) ? on.slice(0, -group.length - 1) : on;
}

/** Whether whoever has the first has the second as well. */
export function covers(has: KubeAccess, asked: KubeAccess): boolean {
  return (
    has.verb === asked.verb &&
    (has.on === asked.on || (has.on === "*.*" && !asked.on.startsWith("/"))) &&
    (has.namespace === undefined || has.namespace === asked.namespace) &&
    (has.name === undefined || has.name === asked.name)
  );
}

/** A permission, verb by verb. */
export function accessesOf({ verbs, on, namespace, name }: Permission): readonly KubeAccess[] {
  return verbs.map((verb) => ({ verb, on, ...(namespace === undefined ? {} : { namespace }), ...(name === undefined ? {} : { name }) }));
}

/** An access, and everything that it is asked for. */
export interface ReasonedAccess<R> {
  readonly access: KubeAccess;
  readonly reasons: readonly R[];
}

/** Each access once: what a wider one covers is a reason of that one. Without those that are optional. */
export function mergeAccesses<R extends Permission>(asked: readonly R[]): readonly ReasonedAccess<R>[] {
  const all = asked
    .filter(({ optional }) => optional !== true)
    .flatMap((reason) => accessesOf(reason).map((access) => ({ access, reason })));
  const widest = all.filter(({ access }, index) =>
    all.every((other, at) => !covers(other.access, access) || (covers(access, other.access) && at >= index)),
  );
  return widest.map(({ access }) => ({
    access,
    reasons: [...new Set(all.filter((each) => covers(access, each.access)).map(({ reason }) => reason))],
  }));
}

/** e.g. `create pods/eviction in every namespace`. */
export function accessText({ verb, on, namespace, name }: KubeAccess): Message {
  const what = name === undefined ? on : `${on} "${name}"`;
  const isNamespaced =
    !on.startsWith("/") && verb !== "impersonate" && KUBE_RESOURCES[on.split("/")[0] as KubeResource]?.namespaced !== false;
  if (namespace !== undefined) return say`${verb} ${what} in namespace ${namespace}`;
  return isNamespaced ? say`${verb} ${what} in every namespace` : say`${verb} ${what}`;
}

/** The same in English. */
export function sayAccess(access: KubeAccess): string {
  return messageText(accessText(access));
}
