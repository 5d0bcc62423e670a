// Reads lists page by page and keeps only the fields that rules use, so that a hundred thousand
// pods fit in memory.
import { errorLine, FiredrillError } from "../../../core/errors.ts";
import { type AnyObject, getObjects, type RawKube } from "../../../core/kube/api-signs.ts";
import { DeadlineError } from "../../../util/clock.ts";
import { isObject, parseJson } from "../../../util/json.ts";
import type { Missing, Read } from "./missing.ts";

const PAGE = 500;
/** Allows for a page of large pods over a slow link. */
const PAGE_MS = 30_000;
const GONE = 410;

/**
 * Lists all objects at a path such as "/api/v1/pods", each trimmed by `keep`. Empty if the resource
 * doesn't exist.
 */
export async function readList<T>(
  kube: RawKube | null,
  path: string,
  keep: (object: AnyObject) => T,
  signal: AbortSignal,
): Promise<Read<readonly T[]>> {
  if (kube === null) return missing("noKube");
  return attempt(async () => {
    let kept: T[] = [];
    let isRetry = false;
    for (let from = ""; ;) {
      const query = `limit=${PAGE}${from === "" ? "" : `&continue=${encodeURIComponent(from)}`}`;
      const { status, body } = await kube.raw(`${path}?${query}`, { deadlineMs: PAGE_MS }, signal);
      if (status === 404) return { value: [] };
      if (status === 401 || status === 403)
        return (await lacksGroup(kube, path, signal))
          ? { value: [] }
          : missing("forbidden", path.split("/").at(-1));
      // The first page's resource version was compacted meanwhile, so start over, once.
      if (status === GONE && from !== "" && !isRetry) {
        [kept, from, isRetry] = [[], "", true];
        continue;
      }
      const page = status === 200 ? parseJson(body) : undefined;
      if (!isObject(page)) return missing("failed", `${path}: HTTP ${status}`);
      const items = Array.isArray(page["items"]) ? (page["items"] as readonly unknown[]) : [];
      kept.push(...items.filter(isObject).map((item) => keep(item)));
      const next = isObject(page["metadata"]) ? page["metadata"]["continue"] : undefined;
      if (typeof next !== "string" || next === "") return { value: kept };
      from = next;
    }
  }, signal);
}

/** The API checks permissions first, so it also denies a resource that isn't installed. */
async function lacksGroup(kube: RawKube, path: string, signal: AbortSignal): Promise<boolean> {
  const group = /^\/apis\/([^/]+)/.exec(path)?.[1];
  if (group === undefined) return false;
  const groups = getObjects(await readOne(kube, "/apis", signal), "value", "groups");
  return groups.length > 0 && !groups.some(({ name }) => name === group);
}

/** One object or document at a path; null where there is none. */
export async function readOne(
  kube: RawKube | null,
  path: string,
  signal: AbortSignal,
): Promise<Read<AnyObject | null>> {
  if (kube === null) return missing("noKube");
  return attempt(async () => {
    const { status, body } = await kube.raw(path, {}, signal);
    if (status === 401 || status === 403) return missing("forbidden", path);
    if (status !== 200 && status !== 404) return missing("failed", `${path}: HTTP ${status}`);
    const found = status === 200 ? parseJson(body) : null;
    return { value: isObject(found) ? found : null };
  }, signal);
}

/** Runs `work`, turning an expected error into a missing result. */
export async function attempt<T>(
  work: () => Promise<Read<T>>,
  signal: AbortSignal,
): Promise<Read<T>> {
  try {
    return await work();
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof FiredrillError || error instanceof DeadlineError)
      return missing("failed", errorLine(error));
    throw error;
  }
}

export function missing(kind: Missing["kind"], detail = ""): { readonly missing: Missing } {
  return { missing: { kind, detail } };
}
