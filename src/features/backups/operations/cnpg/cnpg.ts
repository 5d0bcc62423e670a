// Runs CloudNativePG's own recovery into a one-instance Cluster next to the original, since a
// Backup is usable only in its own namespace.

import { retryingCall } from "../../../../clients/kube/retry.ts";
import { isolation } from "../../../../core/backup/isolation.ts";
import { type KubeClient, STEP_LABEL } from "../../../../core/kube/client.ts";
import type { Pod } from "../../../../core/kube/objects.ts";
import { runInPod } from "../../../../core/kube/pod-output.ts";
import type { OpOf } from "../../../../core/operations/index.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import { say } from "../../../../text/say.ts";
import { monoMs, wallNow } from "../../../../util/clock.ts";
import type { Json } from "../../../../util/json.ts";
import { reportProgress } from "../../../../util/op-progress.ts";
import { poll } from "../../../../util/poll.ts";
import { copySpec, librariesLeftOut } from "../../core/cnpg-copy.ts";
import {
  type CnpgCluster,
  findCnpgBackup,
  findCnpgSchedule,
} from "../../core/data/cloudnative-pg.ts";
import {
  inspectDatabases,
  missingItems,
  type Psql,
  psqlArgs,
} from "../../core/data/database-check.ts";
import type { BackupInspection } from "../../core/inspection.ts";
import { type RestoredItem, type RestoreSummary, summarizeRestore } from "../../core/restored.ts";
import { copyName } from "../scratch.ts";
import {
  judgeChoice,
  judgeRecovery,
  judgeUnlogged,
  notCompared,
  withLiveCounts,
} from "./findings.ts";
import { estimateTables, readArchiver, readRecoveryEnd } from "./live.ts";
import { waitForCopy } from "./wait.ts";

const CLUSTERS = "clusters.postgresql.cnpg.io";
const LIVE_QUERY_MS = 60_000;
const CHECK_EVERY_MS = 2000;
/** Enough for the row counts of about 400,000 tables. */
const MAX_ANSWER_CHARS = 16 * 1024 * 1024;

type Inspected = RestoreSummary & { readonly inspection: BackupInspection };

export async function restoreCnpg(
  op: OpOf<"kube.restoreCnpg">,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<Inspected> {
  const startedAt = wallNow().toISOString();
  const { cluster, backup, newer, seriesAt } = await findCnpgBackup(kube, op.from, signal);
  const schedule = await findCnpgSchedule(kube, cluster, signal);
  const copy = { name: copyName(op.tag), namespace: cluster.metadata.namespace ?? "" };
  const podPsql =
    (pod: Pod, withinMs: number): Psql =>
    (database, sql) => {
      const argv = ["psql", ...psqlArgs(database, "postgres"), "-c", sql];
      return runInPod(
        kube,
        pod,
        { argv, container: "postgres", withinMs, maxChars: MAX_ANSWER_CHARS },
        signal,
      );
    };
  // Only for our own short queries: the team's checks may write.
  const patiently =
    (ask: Psql): Psql =>
    (database, sql) =>
      retryRead(() => ask(database, sql), signal);
  const live = patiently(
    podPsql(
      { metadata: { name: cluster.status?.currentPrimary ?? "none", namespace: copy.namespace } },
      LIVE_QUERY_MS,
    ),
  );
  // Read this first, since WAL archived later may be too late for the copy.
  const before = await readArchiver(live);

  const startedMs = monoMs();
  await kube.create(
    CLUSTERS,
    { metadata: { ...copy, labels: { [STEP_LABEL]: op.tag } }, spec: copySpec(cluster, backup) },
    {},
    signal,
  );
  const waited = await waitForCopy(copy, op.timeoutMs, kube, signal);
  const [source, takenAt, tookMs] = [
    `${op.from} (${backup.metadata.name})`,
    backup.status?.stoppedAt ?? null,
    monoMs() - startedMs,
  ];
  const conclude = (
    things: readonly RestoredItem[],
    facts: Pick<BackupInspection, "dataAt" | "datedBy" | "findings" | "amounts">,
  ): Inspected => ({
    ...summarizeRestore({ of: "backup", source, takenAt, tookMs }, things),
    inspection: {
      ...facts,
      kind: "cnpg",
      source,
      picked: "newest",
      startedAt,
      schedule,
      seriesAt: [...seriesAt],
      isolation: describeIsolation(cluster),
      findings: [...judgeChoice(backup, newer), ...facts.findings],
    },
  });
  // Without a recovery the archive's extent is unknown, and the base backup's time would make it
  // look stale.
  if ("problem" in waited)
    return conclude(missingItems("Database", [waited.problem]), {
      dataAt: null,
      datedBy: "recovery",
      findings: [waited.problem],
      amounts: null,
    });

  reportProgress(say`reading every table of the restored database`);
  const psql = podPsql(waited.instance, op.timeoutMs);
  const end = await readRecoveryEnd(patiently(psql));
  const read = await inspectDatabases(psql, op);
  const { tables, unread } = await estimateTables(live, before === null ? [] : read.databases);
  const recovery = judgeRecovery({
    backup,
    before,
    after: await readArchiver(live),
    end,
    replayedAt: waited.replayedAt,
  });
  signal.throwIfAborted();
  return conclude([...missingItems("WAL archive", recovery.findings), ...read.things], {
    dataAt: recovery.dataAt,
    datedBy: "recovery",
    findings: [
      ...recovery.findings,
      ...read.findings,
      ...judgeUnlogged(tables),
      ...unread.map(notCompared),
    ],
    amounts: read.amounts && [...withLiveCounts(read.amounts, tables, recovery.isAtEnd)],
  });
}

function describeIsolation(cluster: CnpgCluster): BackupInspection["isolation"] {
  const own = say`the restored copy is a separate Cluster that uses new volumes and has WAL archiving disabled`;
  const leftOut = librariesLeftOut(cluster).join(", ");
  return isolation("cluster", leftOut === "" ? own : say`${own}; it doesn't preload ${leftOut}`);
}

/** Deletes the copy along with its pods and claims. */
export async function discardCnpgCopy(
  { tag, namespace }: OpOf<"kube.discardCnpgCopy">,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<Json> {
  const name = copyName(tag);
  const doing = say`deleting the copy`;
  const existed = await retryingCall(doing, signal, (inner) =>
    kube.remove(CLUSTERS, name, { namespace }, inner),
  );
  const claims = { namespace, labelSelector: `cnpg.io/cluster=${name}` };
  const isGone = async (): Promise<true | undefined> =>
    (
      await retryingCall(doing, signal, (inner) =>
        kube.list("persistentvolumeclaims", claims, inner),
      )
    ).items.length === 0 || undefined;
  await poll(isGone, { everyMs: CHECK_EVERY_MS, signal });
  return { did: existed ? "removed" : "nothing: it was not there" };
}
