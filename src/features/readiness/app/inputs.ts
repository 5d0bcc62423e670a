// Inputs of `firedrill check` besides the cluster state: baseline, backups, past restore drills and
// the current context.
import { existsSync, readFileSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { emit, type Io } from "../../../app/io.ts";
import { createError, FiredrillError } from "../../../core/errors.ts";
import type { Target } from "../../../core/target/target.ts";
import { say } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { hasBucketScheme } from "../../../util/files/bucket-address.ts";
import { isFolder } from "../../../util/files/is-folder.ts";
import { isObject, parseJson } from "../../../util/json.ts";
import { groupRuns } from "../../audit/report/history/attempts.ts";
import type { RunSummary } from "../../audit/report/history/summary.ts";
import type { OutsideCluster } from "../collect.ts";
import type { Acceptance } from "../core/records.ts";

const MAX_BYTES = 1024 * 1024;

/** Reads a baseline. Throws USAGE, listing every problem, if it is invalid. */
export async function readBaseline(
  io: Pick<Io, "cwd">,
  file: string,
): Promise<readonly Acceptance[]> {
  const path = resolve(io.cwd, file);
  const unusable = (why: string, hint: string): FiredrillError =>
    createError("USAGE", say`"${file}" ${why}`, hint);
  const stat = statSync(path, { throwIfNoEntry: false });
  if (stat === undefined)
    throw unusable("does not exist", `write one: firedrill check --write-baseline ${file}`);
  if (!stat.isFile()) throw unusable("is not a file", "name a baseline file");
  if (stat.size > MAX_BYTES) throw unusable("is larger than 1 MiB", "check that it is a baseline");
  const [{ decodeText }, { parseBaseline }, { renderProblems }] = await Promise.all([
    import("../../../util/files/decode-text.ts"),
    import("../baseline.ts"),
    import("../../../playbook/render-problem.ts"),
  ]);
  const decoded = decodeText(readFileSync(path));
  if (!("text" in decoded)) throw unusable(`cannot be read: ${decoded.problem}`, decoded.hint);
  const parsed = parseBaseline(decoded.text, file);
  if ("accepted" in parsed) return parsed.accepted;
  const problems = renderProblems(
    parsed.problems,
    new Map([[file, decoded.text]]),
    false,
  ).trimEnd();
  throw createError(
    "USAGE",
    say`"${file}" cannot be used as a baseline\n${problems}`,
    say`correct the file, and run the check again`,
  );
}

/** Backup location as an absolute path or a bucket URL. */
export function resolveBackupsPath({ cwd }: Pick<Io, "cwd">, path: string): string {
  return hasBucketScheme(path) ? path : resolve(cwd, path);
}

/**
 * Finds the newest backup at a location. Throws USAGE if the path doesn't exist, and
 * BACKUP_UNREACHABLE if the bucket refuses access. An empty location is a finding.
 */
export async function findBackups(
  io: Pick<Io, "cwd" | "env" | "interrupted">,
  path: string,
): Promise<OutsideCluster["backups"]> {
  const from = resolveBackupsPath(io, path);
  if (path.startsWith("pvc://"))
    throw createError(
      "USAGE",
      say`Firedrill must start a pod to read "${path}", but "firedrill check" never starts pods`,
      say`leave --backups out, and run: firedrill rehearse-backup ${path}`,
    );
  if (!hasBucketScheme(from) && !existsSync(from))
    throw createError(
      "USAGE",
      say`there is no file or folder "${path}"`,
      say`give the location of your etcd backups`,
    );
  const { findBackup } = await import("../../backups/find.ts");
  try {
    const { file, dataAt, content } = await findBackup(from, io.env, io.interrupted);
    const backup = { where: file, newestAt: dataAt.toISOString(), offCluster: null };
    if (content.kind === "opaque") return [{ ...backup, unverified: content.why }];
    return [
      content.kind === "snapshot"
        ? backup
        : { ...backup, problem: say`The newest backup is not an etcd snapshot: ${file}.` },
    ];
  } catch (error) {
    if (!(error instanceof FiredrillError) || error.code !== "SNAPSHOT_INVALID") throw error;
    return [
      {
        where: path,
        newestAt: null,
        offCluster: null,
        problem: say`There is no etcd snapshot in ${path}.`,
      },
    ];
  }
}

/**
 * Finds runs that restored, or failed to restore, a backup of this cluster, including standalone
 * rehearsals. A backup is matched to the cluster by the uid of its kube-system namespace or by its
 * location.
 */
export async function findRestores(
  { dir: reportsDir, summariesOnly }: { readonly dir: string; readonly summariesOnly: boolean },
  { fingerprint, kube }: Pick<Target, "fingerprint" | "kube">,
  backupsPath: string | null,
  io: Io,
): Promise<Omit<OutsideCluster, "backups">> {
  const signal = io.interrupted;
  if (!isFolder(reportsDir)) return { restores: [] };
  const [{ buildIndex }, { drills }] = await Promise.all([
    import("../../audit/evidence/reports-index.ts"),
    import("../../../drills/index.ts"),
  ]);
  const [{ rehearsedClusters }, { clusterUid }] = await Promise.all([
    import("../../backups/app/rehearse/backup-comparison.ts"),
    import("../../../clients/kube/inventory.ts"),
  ]);
  // An unreachable cluster is reported elsewhere.
  const uid = kube === null ? null : await orUnknown(clusterUid(kube, signal));
  signal.throwIfAborted();
  const restoring = new Map(
    drills.filter(({ restoresBackup }) => restoresBackup).map(({ id, backupOf }) => [id, backupOf]),
  );
  const isOwn = (record: RunSummary): boolean =>
    record.target.fingerprint === fingerprint ||
    (backupsPath !== null && isBelow(rehearsedPath(record), backupsPath)) ||
    (uid !== null && rehearsedClusters(reportsDir, record.run).includes(uid));
  const { runs, retirements } = buildIndex(reportsDir, { asOf: "", summariesOnly });
  if (
    kube !== null &&
    uid === null &&
    runs.some(({ record }) => record.isRehearsal && !isOwn(record))
  )
    emit(io, {
      type: "warning",
      text: say`could not read the kube-system namespace, which identifies the cluster, so Firedrill may miss some of this cluster's backup rehearsals`,
    });
  const kitChecks = runs.flatMap(({ record }) => {
    const fits = record.backup?.kitFits;
    return fits === undefined || !isOwn(record)
      ? []
      : [{ run: record.run, at: record.startedAt, fits }];
  });
  const latest = groupRuns(runs, [], retirements).flatMap(
    ({ playbook, subject, rows, retired }) => {
      const results = rows
        .flatMap(({ entry }) => entry?.record ?? [])
        .filter(({ outcome }) => outcome === "passed" || outcome === "failed");
      const discoverKinds = (record: RunSummary): readonly (string | undefined)[] =>
        record.drills.map(({ drill, proved }) =>
          proved || record.outcome === "failed" ? restoring.get(drill) : undefined,
        );
      const restores = results.filter((record) =>
        discoverKinds(record).some((kind) => kind !== undefined),
      );
      const passed = restores.findLast((record) => record.outcome === "passed" && isOwn(record));
      const last = restores.at(-1);
      // A backup that fails to restore can't be matched to a cluster, so use the last passing run
      // in its series.
      const isFailing =
        last?.outcome === "failed" &&
        last.isRehearsal &&
        (isOwn(last) ||
          (passed !== undefined &&
            passed === restores.findLast(({ outcome }) => outcome === "passed")));
      return [
        ...(passed === undefined ? [] : [passed]),
        ...(isFailing && retired === null ? [last] : []),
      ].map((record) => {
        const kinds = discoverKinds(record);
        return {
          run: record.run,
          playbook,
          at: record.finishedAt ?? record.startedAt,
          ...(record.isRehearsal && retired === null && { backup: subject }),
          ...(record.outcome === "failed" && { failure: record.text }),
          ...(!kinds.includes("etcd") &&
            (kinds.includes("objects")
              ? { isOfObjects: true as const }
              : { isOfDatabase: true as const })),
        };
      });
    },
  );
  return { restores: latest, kitChecks };
}

function isBelow(backup: string, place: string): boolean {
  return `${backup}/`.startsWith(`${place.replace(/\/+$/, "")}/`);
}

/** The file or folder passed to `firedrill rehearse-backup`; empty for any other run. */
function rehearsedPath({ parameters }: RunSummary): string {
  const given = parseJson(parameters);
  return isObject(given) && typeof given["backup"] === "string" ? given["backup"] : "";
}

/** The context that kubectl would use. Throws USAGE if there is none. */
export async function currentContext({ env }: Pick<Io, "env">): Promise<string> {
  const hint = "name a cluster: --target local:lab, --target cluster:prod or --context CONTEXT";
  const { mergeKubeconfigs, readKubeconfigFiles } = await import(
    "../../../clients/kube/kubeconfig-files.ts"
  );
  const list = env["KUBECONFIG"] ?? join(env["HOME"] ?? "", ".kube", "config");
  const current = await readKubeconfigFiles(list)
    .then(mergeKubeconfigs)
    .then((merged) => merged.currentContext)
    .catch((error: unknown) => {
      if (error instanceof FiredrillError)
        throw createError(
          "USAGE",
          say`there is no cluster to check: ${error.message}`,
          hint,
          error,
        );
      throw error;
    });
  if (current === "") throw createError("USAGE", say`"${list}" has no current context`, hint);
  return current;
}
