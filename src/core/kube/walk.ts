// Pages through every deletable object in a cluster. An unreadable kind is an error, because a
// guard relies on the list being complete.
import { z } from "zod";
import { say } from "../../text/say.ts";
import { parseJson } from "../../util/json.ts";
import { mapAtOnce } from "../../util/map-at-once.ts";
import { createError } from "../errors.ts";
import { retryRaw } from "../patient-kube.ts";
import type { KubeClient } from "./client.ts";
import type { KubeObject } from "./objects.ts";

const CALL_MS = 60_000;
const PAGE = 500;
const MAX_CALLS_AT_ONCE = 4;

const groupsShape = z.object({
  groups: z.array(
    z.object({ name: z.string(), versions: z.array(z.object({ groupVersion: z.string() })) }),
  ),
});
const resourcesShape = z.object({
  resources: z
    .array(z.object({ name: z.string(), kind: z.string(), verbs: z.array(z.string()).nullish() }))
    .nullish(),
});
const pageShape = z.object({
  items: z.array(z.custom<KubeObject>()).nullish(),
  metadata: z.object({ continue: z.string().optional() }).optional(),
});

export interface ObjectType {
  /** "" is the core group. */
  readonly group: string;
  readonly kind: string;
}

export async function walkObjects(
  kube: Pick<KubeClient, "raw">,
  visit: (type: ObjectType, object: KubeObject) => void,
  signal: AbortSignal,
): Promise<void> {
  const read = async <T>(path: string, shape: z.ZodType<T>): Promise<T> => {
    const { status, body } = await retryRaw(kube, path, { deadlineMs: CALL_MS }, signal);
    const answer = status === 200 ? shape.safeParse(parseJson(body)).data : undefined;
    if (answer !== undefined) return answer;
    throw createError(
      status === 403 ? "KUBE_FORBIDDEN" : "KUBE_CALL_FAILED",
      say`cannot list what would be deleted: "${path.replace(/\?.*/, "")}" returned status ${status}`,
      status === 403
        ? say`apply the roles printed by: firedrill rbac`
        : say`repair the unavailable API first; find it with: kubectl get apiservices`,
    );
  };
  const { groups } = await read("/apis", groupsShape);
  const versions = [
    { group: "", path: "/api/v1" },
    ...groups.flatMap(({ name, versions: all }) =>
      all.map(({ groupVersion }) => ({ group: name, path: `/apis/${groupVersion}` })),
    ),
  ];
  const served = await mapAtOnce(versions, MAX_CALLS_AT_ONCE, async ({ group, path }) =>
    ((await read(path, resourcesShape)).resources ?? [])
      .filter(
        ({ name, verbs }) =>
          name !== "events" &&
          !name.includes("/") &&
          verbs?.includes("list") &&
          verbs.includes("delete"),
      )
      .map(
        ({ name, kind }) => [`${name}.${group}`, { group, kind, path: `${path}/${name}` }] as const,
      ),
  );
  // A group lists its preferred version first.
  const collections = [...new Map(served.flat().toReversed()).values()];
  await mapAtOnce(collections, MAX_CALLS_AT_ONCE, async ({ path, ...type }) => {
    let from = "";
    do {
      const { items, metadata } = await read(
        `${path}?limit=${PAGE}&continue=${encodeURIComponent(from)}`,
        pageShape,
      );
      for (const object of items ?? []) visit(type, object);
      from = metadata?.continue ?? "";
    } while (from !== "");
  });
}
