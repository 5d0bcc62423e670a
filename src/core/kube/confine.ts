// Keeps a client's reads, and the permissions for them, inside a playbook's `namespaces`.

import type { KubeClient, KubeQuery, KubeWatchHandlers } from "./client.ts";
import { KUBE_RESOURCES, type KubeObject, type KubeResource, objectName } from "./objects.ts";
import type { Permission } from "./permission.ts";

/** Returns a client that lists and watches these namespaces in place of all. Undefined: all. */
export function confineKube<K extends KubeClient>(
  kube: K,
  namespaces: readonly string[] | undefined,
): K {
  if (namespaces === undefined) return kube;
  const isWide = (resource: KubeResource, { namespace }: KubeQuery): boolean =>
    namespace === undefined && KUBE_RESOURCES[resource].namespaced;
  const list: KubeClient["list"] = async <T extends KubeObject>(
    ...[resource, query, signal]: Parameters<KubeClient["list"]>
  ) => {
    if (!isWide(resource, query)) return await kube.list<T>(resource, query, signal);
    const lists = await Promise.all(
      namespaces.map((namespace) => kube.list<T>(resource, { ...query, namespace }, signal)),
    );
    return {
      items: lists.flatMap(({ items }) => items),
      resourceVersion: lists[0]?.resourceVersion ?? "",
    };
  };
  const watch: KubeClient["watch"] = (resource, query, handlers) =>
    isWide(resource, query)
      ? watchEach(namespaces, handlers, (namespace, own) =>
          kube.watch(resource, { ...query, namespace }, own),
        )
      : kube.watch(resource, query, handlers);
  return { ...kube, namespaces, list, watch };
}

/**
 * Joins one watch for each namespace. A list must hold all namespaces, because a handler takes
 * whatever is missing from it for deleted.
 */
function watchEach<T extends KubeObject>(
  namespaces: readonly string[],
  { onSync, onEvent, onState }: KubeWatchHandlers<T>,
  open: (namespace: string, handlers: KubeWatchHandlers<T>) => Disposable,
): Disposable {
  const known = new Map<string, Map<string, T>>();
  const connected = new Set<string>();
  const isListed = (): boolean => known.size === namespaces.length;
  const watches = namespaces.map((namespace) =>
    open(namespace, {
      onSync: ({ items, resourceVersion }) => {
        known.set(namespace, new Map(items.map((object) => [objectName(object), object])));
        if (!isListed()) return;
        onSync?.({
          items: [...known.values()].flatMap((own) => [...own.values()]),
          resourceVersion,
        });
      },
      onEvent: (type, object) => {
        if (type === "DELETED") known.get(namespace)?.delete(objectName(object));
        else known.get(namespace)?.set(objectName(object), object);
        if (isListed()) onEvent?.(type, object);
      },
      onState: (state, why) => {
        if (state === "connected") connected.add(namespace);
        else connected.delete(namespace);
        if (state === "lost" || connected.size === namespaces.length) onState?.(state, why);
      },
    }),
  );
  return {
    [Symbol.dispose]: () => {
      for (const each of watches) each[Symbol.dispose]();
    },
  };
}

/** Replaces each permission for all namespaces by one for each of these. */
export function confinePermissions<P extends Permission>(
  permissions: readonly P[],
  namespaces: readonly string[] | undefined,
): readonly P[] {
  if (namespaces === undefined) return permissions;
  return permissions.flatMap((permission) => {
    const [resource = ""] = permission.on.split("/");
    if (permission.namespace !== undefined || resource === "") return [permission];
    if (permission.forNodeFaults === true) return [];
    return KUBE_RESOURCES[resource as KubeResource]?.namespaced !== false
      ? namespaces.map((namespace) => ({ ...permission, namespace }))
      : [permission];
  });
}
