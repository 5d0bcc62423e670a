// What the API tells of a cluster as a whole. Whoever asks may have few permissions, and many resources are those of add-ons that are not installed.

import { isObject, parseJson } from "../../util/json.ts";
import type { KubeClient } from "./client.ts";

/** All that is asked of a client here. */
export type RawKube = Pick<KubeClient, "raw">;

/** An object of any kind, of which nothing is sure. */
export type AnyObject = Readonly<Record<string, unknown>>;

export interface ApiSigns {
  /** e.g. "v1.34.4+rke2r1"; empty when it is not told. */
  readonly gitVersion: string;
  /** Version that the server prefers, by the group's name. */
  readonly groups: ReadonlyMap<string, string>;
  /** A few of them: nodes of one cluster are marked alike. */
  readonly nodes: readonly AnyObject[];
}

const CALL_MS = 5000;
const NODES = 50;

/** Three small questions. Throws as any call does when the API does not answer. */
export async function readApiSigns(kube: RawKube, signal: AbortSignal): Promise<ApiSigns> {
  const [signs, nodes] = await Promise.all([readDiscovery(kube, signal), listAny(kube, `/api/v1/nodes?limit=${NODES}`, signal)]);
  return { ...signs, nodes: nodes ?? [] };
}

/** The signs that every user may read. */
export async function readDiscovery(kube: RawKube, signal: AbortSignal): Promise<Omit<ApiSigns, "nodes">> {
  const [version, groups] = await Promise.all([read(kube, "/version", signal), read(kube, "/apis", signal)]);
  return {
    gitVersion: textAt(version, "gitVersion"),
    groups: new Map(
      objectsAt(groups, "groups").map((group) => [textAt(group, "name"), textAt(valueAt(group, "preferredVersion"), "version")]),
    ),
  };
}

/** Objects at a path of the API; null when they may not be read, none when there is no such resource. */
export async function listAny(kube: RawKube, path: string, signal: AbortSignal): Promise<readonly AnyObject[] | null> {
  const { status, body } = await kube.raw(path, { deadlineMs: CALL_MS }, signal);
  if (status === 401 || status === 403) return null;
  return status === 200 ? objectsAt(parseJson(body), "items") : [];
}

async function read(kube: RawKube, path: string, signal: AbortSignal): Promise<unknown> {
  const { status, body } = await kube.raw(path, { deadlineMs: CALL_MS }, signal);
  return status === 200 ? parseJson(body) : undefined;
}

/** What is at a path of keys, or undefined. */
export function valueAt(value: unknown, ...keys: readonly string[]): unknown {
  return keys.reduce<unknown>((at, key) => (isObject(at) ? at[key] : undefined), value);
}

/** The same as text; empty when there is none. */
export function textAt(value: unknown, ...keys: readonly string[]): string {
  const found = valueAt(value, ...keys);
  return typeof found === "string" ? found : "";
}

/** The same as a list of objects. */
export function objectsAt(value: unknown, ...keys: readonly string[]): readonly AnyObject[] {
  const found = valueAt(value, ...keys);
  return Array.isArray(found) ? (found as readonly unknown[]).filter(isObject) : [];
}
