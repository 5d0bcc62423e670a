import { emit, type Io } from "../../../app/io.ts";
import type { Target } from "../../../core/target/target.ts";
import { say } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { isFolder } from "../../../util/files/is-folder.ts";
import { isObject, parseJson } from "../../../util/json.ts";
import type { OutsideCluster } from "../../readiness/collect.ts";
import { groupRuns } from "../report/history/attempts.ts";
import type { RunSummary } from "../report/history/summary.ts";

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
    import("../evidence/reports-index.ts"),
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
