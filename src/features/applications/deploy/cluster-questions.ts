// Deals with charts that ask the cluster while they render, for its API versions or with `lookup`.
// `helm template` has no cluster to ask.
import { createReadStream } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { glob } from "tinyglobby";
import { KUBE_RESOURCES } from "../../../core/kube/objects.ts";
import { tarPieces } from "../../../system/tar.ts";
import { isFolder } from "../../../util/files/is-folder.ts";

/** Kinds that charts often ask for, besides those that Firedrill itself uses. */
const OTHER_KINDS = [
  "batch/v1/CronJob",
  "networking.k8s.io/v1/IngressClass",
  "networking.k8s.io/v1/NetworkPolicy",
  "scheduling.k8s.io/v1/PriorityClass",
  "storage.k8s.io/v1/CSIDriver",
  "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy",
];
const LOOKUP = /\{\{[^}]*\blookup\s+[$".(]/;

/**
 * Lists Kubernetes' own kinds for `--api-versions`. Without a cluster, helm knows the built-in
 * groups, but not their kinds.
 */
export function listBuiltInKinds(): readonly string[] {
  const own = Object.entries(KUBE_RESOURCES)
    .filter(([name]) => !name.includes("."))
    .map(([, { group, version, kind }]) => [group, version, kind].filter(Boolean).join("/"));
  return [...new Set([...own, ...OTHER_KINDS])];
}

/** Whether a template that helm's error names, or a helper of the chart itself, calls `lookup`. */
export async function failsAtLookup(chart: string, stderr: string): Promise<boolean> {
  if (!/execution error at|executing "/.test(stderr) || /at <\$?\.Values\b/.test(stderr))
    return false;
  if (/at <[^>]*\blookup\b/.test(stderr)) return true;
  const isSuspect = (file: string): boolean =>
    file.startsWith("templates/_") || (file.includes("templates/") && stderr.includes(`/${file}:`));
  return (await readTemplates(chart, isSuspect)).some((text) => LOOKUP.test(text));
}

export interface ClusterQuestions {
  readonly apis: boolean;
  readonly objects: boolean;
}

/** Finds what a chart may ask the cluster while it renders. A packed dependency isn't read, so it may ask anything. */
export async function findClusterQuestions(chart: string): Promise<ClusterQuestions> {
  if (isFolder(chart) && (await glob("**/charts/*.tgz", { cwd: chart })).length > 0)
    return { apis: true, objects: true };
  const templates = await readTemplates(chart, (file) => file.includes("templates/"));
  return {
    apis: templates.some((text) => text.includes(".Capabilities")),
    objects: templates.some((text) => LOOKUP.test(text)),
  };
}

async function readTemplates(
  chart: string,
  isWanted: (file: string) => boolean,
): Promise<readonly string[]> {
  if (isFolder(chart)) {
    const files = (await glob("**/templates/**", { cwd: chart })).filter(isWanted);
    return await Promise.all(files.map((file) => readFile(join(chart, file), "utf8")));
  }
  const texts = new Map<string, string>();
  for await (const { name, bytes } of tarPieces(createReadStream(chart)))
    if (isWanted(name.slice(name.indexOf("/") + 1)))
      texts.set(name, (texts.get(name) ?? "") + bytes.toString());
  return [...texts.values()];
}
