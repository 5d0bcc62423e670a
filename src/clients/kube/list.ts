// Lists all Kubernetes objects that match a query, following the API's pagination.

import type { KubeList, KubeQuery } from "../../core/kube/client.ts";
import type { KubeObject, KubeResource } from "../../core/kube/objects.ts";
import { apiPath, describeCall } from "./paths.ts";
import type { KubeTransport } from "./transport.ts";

/** Objects per page, as in kubectl. */
const PAGE = 500;

interface ListBody<T> {
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string };
  readonly items: readonly T[] | null;
}

/**
 * Lists everything page by page at one resource version. With `cached`, the API server returns its
 * cache in a single page.
 */
export async function listAll<T extends KubeObject>(
  transport: KubeTransport,
  resource: KubeResource,
  query: KubeQuery & { readonly cached?: boolean },
  /** Time left for the next page. */
  deadlineMs: () => number,
  signal: AbortSignal,
): Promise<KubeList<T>> {
  const { namespace, labelSelector, fieldSelector, server, cached = false } = query;
  const place = { resource, namespace };
  const items: T[] = [];
  for (let from: string | undefined; ;) {
    const how = cached ? { resourceVersion: "0" } : { limit: PAGE, continue: from };
    const page = await transport.call<ListBody<T>>(
      {
        ask: describeCall("list", place, server),
        method: "GET",
        path: apiPath(place, { labelSelector, fieldSelector, ...how }),
      },
      deadlineMs(),
      signal,
    );
    for (const item of page.items ?? []) items.push(item);
    from = page.metadata.continue;
    if (from === undefined || from === "")
      return { items, resourceVersion: page.metadata.resourceVersion };
  }
}
