// Ties a rehearsed (test-restored) etcd snapshot to the cluster that it came from.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { emit, type Io } from "../../../../app/io.ts";
import { openTarget } from "../../../../app/target/open-target.ts";
import {
  namedTarget,
  resolveTarget,
  type TargetChoice,
} from "../../../../app/target/use-target.ts";
import type { Inventory } from "../../../../clients/kube/inventory.ts";
import type { Comparison } from "../../../../core/backup/restore-options.ts";
import { createError } from "../../../../core/errors.ts";
import type { RunRecord } from "../../../../core/records/record.ts";
import { targetText } from "../../../../targets/index.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import { ifMissing } from "../../../../util/attempt.ts";
import { isObject, parseJson } from "../../../../util/json.ts";
import { isVolatileKind } from "../../core/volatile-kinds.ts";
import { rehearsedBackups } from "../../report/facts.ts";
import type { RehearsalSettings } from "./request.ts";

/** Counts the objects in the `--against` cluster. Read-only. */
export async function countClusterObjects(
  io: Io,
  choice: TargetChoice & Pick<RehearsalSettings, "ignore" | "etcdOnly">,
): Promise<Comparison> {
  const request = resolveTarget(choice);
  const name = namedTarget(request);
  if (name === null)
    throw createError(
      "USAGE",
      say`--against "${choice.target ?? ""}" is missing a cluster name`,
      say`for example: --against cluster:prod, or --against cluster --context prod`,
    );
  await using target = await openTarget(io, { ...request, ...name }, io.interrupted);
  const what = targetText(name);
  if (target.kube === null)
    throw createError(
      "USAGE",
      say`cannot count objects: ${what} has no Kubernetes API`,
      say`leave --against out`,
    );
  const { clusterUid, countObjects } = await import("../../../../clients/kube/inventory.ts");
  emit(io, { type: "progress", text: `counting the objects of ${what}` });
  const cluster = await clusterUid(target.kube, io.interrupted);
  const { objects, unreadable } = await countObjects(target.kube, io.interrupted);
  requireComparable({ what, cluster, unreadable }, choice);
  return { what, cluster, objects, mustMatch: true };
}

/** Refuses a comparison whose live side could not be read, because it would pass any backup. */
export function requireComparable(
  {
    what,
    cluster,
    unreadable,
  }: Pick<Comparison, "what" | "cluster"> & Pick<Inventory, "unreadable">,
  { ignore = [], etcdOnly }: Pick<RehearsalSettings, "ignore" | "etcdOnly">,
): void {
  if (cluster === null)
    throw createError(
      "GUARD_REFUSED",
      say`could not read the namespace kube-system, which identifies ${what}`,
      say`allow your login to get that namespace, or leave --against out`,
    );
  const ignored = new Set(ignore.flatMap((names) => names.split(",")).map((name) => name.trim()));
  if (etcdOnly === true || ignored.has("etcd")) return;
  // The copy has no webhooks, so it can't count such a kind either.
  const kinds = unreadable
    .filter(({ why }) => !why.includes("conversion webhook"))
    .map((each) => each.what)
    .filter((kind) => !isVolatileKind(kind) && !ignored.has(kind));
  if (kinds.length > 0)
    throw createError(
      "GUARD_REFUSED",
      say`could not count ${abbreviateList(kinds)} in ${what}`,
      say`allow your login to list them, or name each with --ignore; to compare no counts, add --ignore etcd`,
    );
}

/** The clusters whose backups a run rehearsed, by the uid of their namespace kube-system. */
export function rehearsedClusters(reportsDir: string, run: string): readonly string[] {
  const record = parseJson(readText(join(reportsDir, run, "run.json")));
  if (!isObject(record) || !Array.isArray(record["steps"])) return [];
  return rehearsedBackups(record as unknown as RunRecord).flatMap(({ found: { kubernetes } }) =>
    kubernetes?.servedInMs == null ? [] : (kubernetes.cluster ?? []),
  );
}

function readText(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch (error) {
    return ifMissing("")(error);
  }
}
