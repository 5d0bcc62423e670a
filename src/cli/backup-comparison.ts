// What the objects in a backup are compared with: a cluster that runs, or the last rehearsal.
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Comparison } from "../core/backup-evidence.ts";
import { errorOf } from "../core/errors.ts";
import type { RunRecord } from "../core/record.ts";
import { rehearsedIn } from "../report/backup-facts.ts";
import { targetText } from "../targets/index.ts";
import { say } from "../text/say.ts";
import { isObject, parseJson } from "../util/json.ts";
import type { ParsedOptions } from "./command.ts";
import type { Io } from "./io.ts";
import { openTarget } from "./open-target.ts";
import { namedTarget, targetRequest } from "./use-target.ts";

/** Counts what the cluster of `--against` has. Only reads. */
export async function countsOfCluster(io: Io, options: ParsedOptions): Promise<Comparison> {
  const request = targetRequest({ ...options, text: (flag) => options.text(flag === "target" ? "against" : flag) });
  const name = namedTarget(request);
  if (name === null)
    throw errorOf(
      "USAGE",
      say`--against "${options.text("against") ?? ""}" names no cluster`,
      say`for example: --against cluster:prod, or --against cluster --context prod`,
    );
  const { configFile, context } = request;
  const where = { ...(configFile === undefined ? {} : { configFile }), ...(context === undefined ? {} : { context }) };
  await using target = await openTarget(io, { ...name, ...where }, io.interrupted);
  const what = targetText(name);
  if (target.kube === null) throw errorOf("USAGE", say`${what} has no Kubernetes whose objects could be counted`, say`leave --against out`);
  const { clusterUid, countObjects } = await import("../targets/kube/inventory.ts");
  io.stderr.write(`counting the objects of ${what}\n`);
  const cluster = await clusterUid(target.kube, io.interrupted);
  return { what, cluster, objects: (await countObjects(target.kube, io.interrupted)).objects, mustMatch: true };
}

/** The clusters whose backups a run rehearsed, by the uid of their namespace kube-system. */
export function rehearsedClusters(reportsDir: string, run: string): readonly string[] {
  return rehearsedAt(join(reportsDir, run, "run.json")).flatMap(({ cluster }) => cluster ?? []);
}

/** How many runs are looked through. */
const NEWEST = 50;

/** The newest rehearsal of a backup from the same place that got as far as counting; null without one. */
export function lastRehearsal(reportsDir: string, backup: string): Comparison | null {
  const runs = namesIn(reportsDir)
    .filter((name) => /^\d{8}T\d{6}Z-.*backup/.test(name))
    .toSorted()
    .toReversed();
  for (const run of runs.slice(0, NEWEST)) {
    const found = rehearsedAt(join(reportsDir, run, "run.json")).find(
      ({ source }) => [backup, dirname(backup)].includes(dirname(source)) || source === backup,
    );
    if (found !== undefined) return { what: run, cluster: found.cluster, objects: found.objects, mustMatch: false };
  }
  return null;
}

function rehearsedAt(
  file: string,
): readonly { readonly source: string; readonly cluster: string | null; readonly objects: Comparison["objects"] }[] {
  const record = parseJson(textOf(file));
  if (!isObject(record) || !Array.isArray(record["steps"])) return [];
  return rehearsedIn(record as unknown as RunRecord).flatMap(({ found: { source, kubernetes } }) =>
    kubernetes === null || kubernetes.servedInMs === null ? [] : [{ source, cluster: kubernetes.cluster, objects: kubernetes.objects }],
  );
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

function textOf(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return "";
  }
}
