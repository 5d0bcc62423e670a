// Counts a cluster's objects by kind. Read-only and paged, so no collection is held in memory.

import { createError } from "../../core/errors.ts";
import { type AnyObject, getPath, type RawKube } from "../../core/kube/api-signs.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { say } from "../../text/say.ts";
import { isObject, parseJson } from "../../util/json.ts";

export interface Inventory {
  /** By name and group, as kubectl writes it: "pods", "deployments.apps". */
  readonly objects: Readonly<Record<string, number>>;
  /** Stored resources that cannot be read, with the reason. */
  readonly unreadable: readonly { readonly what: string; readonly why: string }[];
}

export interface Sighting {
  /** "deployments.apps". */
  readonly kind: string;
  readonly path: string;
  readonly object: AnyObject;
  /** An API server or a controller creates and deletes it by itself. */
  readonly isDerived: boolean;
}

const CALL_MS = 60_000;
const PAGE = 500;
/** Short-lived resources, whose count is meaningless for a backup, and one that is never stored. */
const EXCLUDED: ReadonlySet<string> = new Set([
  "events",
  "events.events.k8s.io",
  "leases.coordination.k8s.io",
  "componentstatuses",
]);

interface Kind {
  readonly name: string;
  /** "Deployment". */
  readonly kind: string;
  /** Paths of its collection, the preferred version first. */
  readonly paths: readonly string[];
}

export async function countObjects(
  kube: Pick<KubeClient, "raw">,
  signal: AbortSignal,
): Promise<Inventory> {
  const objects: Record<string, number> = {};
  const unreadable: { what: string; why: string }[] = [];
  for (const { name, paths } of await discoverKinds(kube, signal)) {
    const counted = await countFirst(kube, paths, signal);
    if (typeof counted === "number") objects[name] = counted;
    else if (counted !== null) unreadable.push({ what: name, why: counted });
  }
  return { objects, unreadable };
}

/**
 * The uid of kube-system, which identifies a cluster and all its backups. Null if there is none.
 */
export async function clusterUid(
  kube: Pick<KubeClient, "raw">,
  signal: AbortSignal,
): Promise<string | null> {
  const { body } = await kube.raw(
    "/api/v1/namespaces/kube-system",
    { deadlineMs: CALL_MS },
    signal,
  );
  const found = getPath(parseJson(body), "metadata", "uid");
  return typeof found === "string" ? found : null;
}

/**
 * Yields a collection page by page. Throws KUBE_CALL_FAILED with the server's message if it
 * refuses.
 */
export async function* listPages(
  kube: Pick<KubeClient, "raw">,
  path: string,
  pageSize: number,
  signal: AbortSignal,
): AsyncGenerator<readonly unknown[]> {
  for (let from = ""; ;) {
    const next = from === "" ? "" : `&continue=${encodeURIComponent(from)}`;
    const { status, body } = await kube.raw(
      `${path}${path.includes("?") ? "&" : "?"}limit=${pageSize}${next}`,
      { deadlineMs: CALL_MS },
      signal,
    );
    const answer = parseJson(body);
    if (status !== 200)
      throw createError("KUBE_CALL_FAILED", say`${responseMessage(answer, status)}`);
    const items = getPath(answer, "items");
    yield Array.isArray(items) ? items : [];
    const more = getPath(answer, "metadata", "continue");
    if (typeof more !== "string" || more === "") return;
    from = more;
  }
}

/** Lists the cluster's kinds; with `namespace`, only those that can be created in it. */
export async function discoverKinds(
  kube: Pick<KubeClient, "raw">,
  signal: AbortSignal,
  namespace?: string,
): Promise<readonly Kind[]> {
  const groups = getPath(await getJson(kube, "/apis", signal), "groups");
  const versions = [
    { group: "", paths: ["/api/v1"] },
    ...(Array.isArray(groups) ? groups : []).map(parseGroup),
  ];
  const kinds = new Map<string, Kind>();
  for (const { group, paths } of versions) {
    for (const path of paths) {
      // Aggregated API groups are not stored in this etcd, and their server may be down.
      const resources = getPath(await getJson(kube, path, signal), "resources");
      for (const resource of Array.isArray(resources) ? resources : []) {
        const [name, verbs] = [getPath(resource, "name"), getPath(resource, "verbs")];
        if (
          typeof name !== "string" ||
          name.includes("/") ||
          !Array.isArray(verbs) ||
          !verbs.includes("list")
        )
          continue;
        const full = group === "" ? name : `${name}.${group}`;
        if (
          namespace !== undefined &&
          (getPath(resource, "namespaced") !== true || !verbs.includes("create"))
        )
          continue;
        const collection = `${path}/${namespace === undefined ? "" : `namespaces/${namespace}/`}${name}`;
        kinds.set(full, {
          name: full,
          kind: String(getPath(resource, "kind")),
          paths: [...(kinds.get(full)?.paths ?? []), collection],
        });
      }
    }
  }
  return [...kinds.values()]
    .filter(({ name }) => !EXCLUDED.has(name))
    .toSorted((one, other) => (one.name < other.name ? -1 : 1));
}

function parseGroup(value: unknown): { readonly group: string; readonly paths: readonly string[] } {
  const preferred = getPath(value, "preferredVersion", "groupVersion");
  const versions = getPath(value, "versions");
  const all = (Array.isArray(versions) ? versions : []).map((each) =>
    getPath(each, "groupVersion"),
  );
  const names = [...new Set([preferred, ...all])].filter((each) => typeof each === "string");
  const group = getPath(value, "name");
  return {
    group: typeof group === "string" ? group : "",
    paths: names.map((each) => `/apis/${each}`),
  };
}

/**
 * Counts through the first readable version, since others may need a conversion webhook. Null if
 * the resource is not served.
 */
async function countFirst(
  kube: Pick<KubeClient, "raw">,
  paths: readonly string[],
  signal: AbortSignal,
): Promise<number | string | null> {
  let why: string | null = null;
  for (const path of paths) {
    const { status, body } = await kube.raw(`${path}?limit=1`, { deadlineMs: CALL_MS }, signal);
    const answer = parseJson(body);
    if (status === 200) return countItems(kube, path, answer, signal);
    if (status !== 404 && status !== 405 && status !== 503) why ??= responseMessage(answer, status);
  }
  return why;
}

/** Uses the remaining count on a one-item page. If the server omits it, lists everything. */
async function countItems(
  kube: Pick<KubeClient, "raw">,
  path: string,
  first: unknown,
  signal: AbortSignal,
): Promise<number> {
  const metadata = getPath(first, "metadata");
  const items = getPath(first, "items");
  const more = getPath(metadata, "continue");
  const remaining = getPath(metadata, "remainingItemCount");
  const shown = Array.isArray(items) ? items.length : 0;
  if (typeof more !== "string" || more === "") return shown;
  if (typeof remaining === "number") return shown + remaining;
  let count = 0;
  for await (const page of listPages(kube, path, PAGE, signal)) count += page.length;
  return count;
}

async function getJson(
  kube: Pick<KubeClient, "raw">,
  path: string,
  signal: AbortSignal,
): Promise<unknown> {
  const { status, body } = await kube.raw(path, { deadlineMs: CALL_MS }, signal);
  return status === 200 ? parseJson(body) : null;
}

export function responseMessage(answer: unknown, status: number): string {
  const message = getPath(answer, "message");
  return typeof message === "string" ? message.slice(0, 300) : `status ${status}`;
}

export async function listPath(
  kube: RawKube,
  path: string,
  signal: AbortSignal,
): Promise<readonly AnyObject[]> {
  const all: AnyObject[] = [];
  for await (const page of listPages(kube, path, PAGE, signal)) all.push(...page.filter(isObject));
  return all;
}

/** Gets a path, or posts to it. Throws KUBE_CALL_FAILED with the server's message if it refuses. */
export async function callApi(
  kube: RawKube,
  path: string,
  post: object | undefined,
  signal: AbortSignal,
): Promise<unknown> {
  const { status, body } = await kube.raw(
    path,
    { deadlineMs: CALL_MS, ...(post && { post }) },
    signal,
  );
  if (status >= 300)
    throw createError("KUBE_CALL_FAILED", say`${responseMessage(parseJson(body), status)}`);
  return parseJson(body);
}
