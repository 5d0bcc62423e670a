// Argo CD sync windows. A blocked sync stays pending and runs when the window opens.

import type { Applier, ApplierObject } from "../../../../core/backup/gitops.ts";
import type { ReadContext } from "../../../../core/drill.ts";
import { createError } from "../../../../core/errors.ts";
import type { KubeObject } from "../../../../core/kube/objects.ts";
import { requireKube } from "../../../../drills/shared/kube/kube.ts";
import { say } from "../../../../text/say.ts";
import { wallNow } from "../../../../util/clock.ts";
import { nextRunMs } from "../../../../util/cron.ts";
import { parseDuration } from "../../../../util/duration.ts";

const MINUTE_MS = 60_000;

interface SyncWindow {
  readonly kind?: string;
  readonly schedule?: string;
  readonly duration?: string;
  readonly timeZone?: string;
  readonly manualSync?: boolean;
  readonly andOperator?: boolean;
  readonly applications?: readonly string[];
  readonly namespaces?: readonly string[];
  readonly clusters?: readonly string[];
}

interface Project extends KubeObject {
  readonly spec?: { readonly syncWindows?: readonly SyncWindow[] };
}

/** Refuses unless a manual sync is allowed in every minute of the next `spanMs`. */
export async function refuseClosedWindows(
  context: ReadContext,
  appliers: readonly Applier[],
  spanMs: number,
): Promise<void> {
  for (const { resource, object, name } of appliers) {
    if (resource !== "applications.argoproj.io") continue;
    const project = object.spec?.project ?? "default";
    const namespace = object.status?.controllerNamespace ?? object.metadata.namespace ?? "";
    const found = await requireKube(context).get<Project>(
      "appprojects.argoproj.io",
      project,
      { namespace },
      context.signal,
    );
    const windows = (found?.spec?.syncWindows ?? []).filter((window) => covers(window, object));
    const nowMs = wallNow().getTime();
    for (let atMs = nowMs; atMs <= nowMs + spanMs; atMs += MINUTE_MS) {
      if (allowsSync(windows, atMs)) continue;
      throw createError(
        "GUARD_REFUSED",
        say`a sync window of project "${project}" blocks ${name} at ${`${new Date(atMs).toISOString().slice(0, 16)}Z`}`,
        say`run the drill when the Argo CD sync window allows syncing, or enable "manualSync" on that window`,
      );
    }
  }
}

function allowsSync(windows: readonly SyncWindow[], atMs: number): boolean {
  const isManual = ({ manualSync }: SyncWindow): boolean => manualSync === true;
  // An unparsable window is assumed to block the sync.
  const denying = windows.filter(
    (window) => window.kind === "deny" && isActive(window, atMs) !== false,
  );
  if (denying.length > 0) return denying.every(isManual);
  const allowing = windows.filter(({ kind }) => kind === "allow");
  return allowing.some((window) => isActive(window, atMs) === true) || allowing.every(isManual);
}

function isActive(
  { schedule = "", duration = "", timeZone }: SyncWindow,
  atMs: number,
): boolean | null {
  const lastsMs = parseDuration(duration);
  const opensMs =
    lastsMs === undefined ? null : nextRunMs(schedule, atMs - lastsMs, timeZone || "UTC");
  return opensMs === null ? null : opensMs <= atMs;
}

function covers(
  { applications = [], namespaces = [], clusters = [], andOperator }: SyncWindow,
  { metadata, spec }: ApplierObject,
): boolean {
  const { namespace, name, server } = spec?.destination ?? {};
  const tests = [
    { globs: applications, value: metadata.name },
    { globs: namespaces, value: namespace ?? "" },
    { globs: clusters, value: name ?? server ?? "" },
  ];
  const results = tests
    .filter(({ globs }) => globs.length > 0)
    .map(({ globs, value }) => globs.some((glob) => globPattern(glob).test(value)));
  return results.some(Boolean) && (andOperator !== true || results.every(Boolean));
}

function globPattern(glob: string): RegExp {
  const source = glob
    .replace(/[.+^$()|\\]/g, "\\$&")
    .replaceAll("*", ".*")
    .replaceAll("?", ".")
    .replaceAll("[!", "[^")
    .replace(/\{([^{}]*)\}/g, (_all, choices: string) => `(${choices.replaceAll(",", "|")})`);
  return new RegExp(`^${source}$`);
}
