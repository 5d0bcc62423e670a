// Boots a backup in isolation on this machine: one etcd with a new cluster token and no peers, in a
// folder that is deleted afterwards.

import { mkdir, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { volumeAccess } from "../../../../core/backup/volume-access.ts";
import type { OpOf } from "../../../../core/operations/index.ts";
import { isOlderMinor } from "../../../../core/versions.ts";
import { NAME_ANOTHER, readBackup } from "../../../../operations/etcd/backup.ts";
import type { ScratchMember } from "../../../../operations/etcd/scratch/member.ts";
import { snapshotFormatVersion } from "../../../../operations/etcd/snapshot/format-version.ts";
import { readSnapshotTime } from "../../../../operations/etcd/snapshot/time.ts";
import {
  type SnapshotReport,
  verifySnapshot,
} from "../../../../operations/etcd/snapshot/verify.ts";
import type { RehearsalPrograms } from "../../../../operations/offline/rehearsal-programs.ts";
import type { EtcdTools } from "../../../../system/assets/etcd-probe.ts";
import { counted, messageText, say } from "../../../../text/say.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import { monoMs, wallNow } from "../../../../util/clock.ts";
import type { BackupEvidence } from "../../core/evidence.ts";
import { type BackupFinding, type BackupInspection, finding } from "../../core/inspection.ts";
import { weakestIsolation } from "../../core/weakest-isolation.ts";
import { judgeNamedFiles } from "../../kit/judge-kit.ts";
import { emptyOriginal, recordSetup } from "../../kit/original.ts";
import { findEncryptionConfig, openKit } from "../../kit-folder.ts";
import { explainUnopened, type ObtainedBackup, obtainBackup } from "../../obtain.ts";
import { chooseEtcd, type EtcdChoice } from "./choose-etcd.ts";
import { type ReadContents, readContents } from "./contents.ts";
import { countAmounts, judgeServed } from "./findings.ts";
import { type KeySurvey, surveyKeys } from "./key-survey.ts";
import { judgeKit, judgeLockedSecrets } from "./kit.ts";
import type { OnObject } from "./objects.ts";
import { nameUnreadKeys, type OtherKeys, readOtherKeys } from "./other-keys.ts";
import { isFull, judgeSpace, readStoredQuota, type SnapshotSpace } from "./snapshot-space.ts";
import { readStoredCluster, type StoredCluster } from "./stored.ts";
import { readStoredSetup } from "./stored-setup.ts";

export type RehearseOp = OpOf<"backup.rehearse">;

export interface RehearsalContext extends EtcdChoice, RehearsalPrograms {
  readonly scratchDir: string;
  readonly onObject?: OnObject;
  /** Called if a restored etcd would be out of space. The caller then has to report that. */
  readonly onFull?: (sizeBytes: number) => void;
  /** Gets the unpacked snapshot before it is deleted, and the etcd that read it. */
  readonly useSnapshot?: (
    file: string,
    rehearsal: Rehearsal,
    tools: EtcdTools,
  ) => Promise<Rehearsal>;
}

export type Rehearsal = BackupEvidence & { readonly inspection: BackupInspection };

/** Facts read from a snapshot while a member served it. */
interface SnapshotContents {
  readonly stored: StoredCluster;
  readonly ofKit: readonly BackupFinding[];
  readonly contents: ReadContents | null;
  readonly otherKeys: OtherKeys;
}

/**
 * A problem with the backup is a finding. Throws for any other cause: no space, a missing program,
 * a location that can't be listed, or an abort.
 */
export async function rehearseBackup(
  op: RehearseOp,
  context: RehearsalContext,
  signal: AbortSignal,
): Promise<Rehearsal> {
  const { scratchDir: folder, env } = context;
  const [startedAt, startedMs] = [wallNow().toISOString(), monoMs()];
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true, mode: 0o700 });
  try {
    const volume = {
      access: op.volume ?? volumeAccess.parse({}),
      run: op.tag,
      note: readerNote(folder),
    };
    const obtained = await obtainBackup(
      { from: op.from, kind: "etcd", env, folder, fetch: op.fetch, volume },
      signal,
    );
    const unread = describeUnread(obtained, startedAt);
    if (obtained.opened === null) return withFindings(unread, []);
    const file = obtained.opened.path;
    try {
      await readBackup(file, signal, { name: unread.source });
    } catch (error) {
      signal.throwIfAborted();
      return withFindings(unread, [await explainUnopened(error, obtained.found)]);
    }
    const encryptionConfig = op.encryptionConfig ?? (await copyEncryptionConfig(op, folder));
    const choosingMs = monoMs();
    const tools = await chooseEtcd(file, context, signal);
    const keys = await surveyKeys(file, signal);
    const rehearsal = await restoreSnapshot(
      file,
      unread,
      {
        op: { ...op, encryptionConfig },
        context: { ...context, tools },
        keys,
        // Downloading etcd and sorting the keys are not part of the restore.
        startedMs: startedMs + (monoMs() - choosingMs),
        hasOwnConfig: op.encryptionConfig !== null,
      },
      signal,
    );
    return (await context.useSnapshot?.(file, rehearsal, tools)) ?? rehearsal;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function copyEncryptionConfig(
  { kit, apiServer }: RehearseOp,
  folder: string,
): Promise<string | null> {
  const config = kit === undefined || !apiServer ? null : await findEncryptionConfig(openKit(kit));
  if (config === null) return null;
  const file = join(folder, "encryption.yaml");
  await writeFile(file, config, { mode: 0o600 });
  return file;
}

/** File next to a rehearsal's folder that names the pod reading its backup, while that exists. */
export function readerNote(folder: string): string {
  return `${folder}.pod.json`;
}

function describeUnread(
  { facts, found, skipped, isolation }: ObtainedBackup,
  startedAt: string,
): Rehearsal {
  return {
    source: facts.source,
    takenAt: found?.takenAt.toISOString() ?? null,
    sizeBytes: found?.sizeBytes ?? 0,
    skipped: [...skipped],
    sha256: null,
    revision: null,
    keys: null,
    steps: [],
    servedInMs: null,
    kubernetes: null,
    problem: null,
    inspection: { ...facts, kind: "etcd", startedAt, schedule: null, isolation, amounts: null },
  };
}

/** `problem` repeats the first finding that kept etcd from serving any key. */
function withFindings(rehearsal: Rehearsal, more: readonly BackupFinding[]): Rehearsal {
  const findings = [...rehearsal.inspection.findings, ...more];
  const first =
    rehearsal.keys === null
      ? findings.findLast(({ answer }) => answer === "no" || answer === "unknown")
      : undefined;
  const problem =
    first === undefined
      ? null
      : {
          what: first.note,
          message: first.message,
          cure: first.cure,
          cureMessage: first.cureMessage,
        };
  return { ...rehearsal, problem, inspection: { ...rehearsal.inspection, findings } };
}

interface Run {
  readonly op: RehearseOp;
  readonly context: RehearsalContext;
  readonly keys: KeySurvey;
  /** Start of the rehearsal, on the monotonic clock. */
  readonly startedMs: number;
  /** The encryption configuration was named apart from the kit. */
  readonly hasOwnConfig: boolean;
}

async function restoreSnapshot(
  file: string,
  unread: Rehearsal,
  run: Run,
  signal: AbortSignal,
): Promise<Rehearsal> {
  const { tools, scratchDir, onFull } = run.context;
  const seen: SnapshotContents[] = [];
  const ofWrites: BackupFinding[] = [];
  const whileServed = async (member: ScratchMember, hasAlarm: boolean): Promise<void> => {
    const read = await readSnapshotContents(file, member, run, signal);
    seen.push(read);
    const space: SnapshotSpace = {
      hasAlarm,
      sizeBytes: (await stat(file)).size,
      quotaBytes: await orUnknown(readStoredQuota(member, read.stored, signal)),
    };
    if (onFull !== undefined && isFull(space)) onFull(space.sizeBytes);
    else ofWrites.push(judgeSpace(space));
    if (read.contents?.write !== undefined) ofWrites.push(read.contents.write);
  };
  const report = await verifySnapshot(
    file,
    { tools, scratchDir, sentinelPrefix: null, whileServed },
    signal,
  );
  const [inside] = seen;
  const dataAt = await readSnapshotTime(file);
  const kubernetes = inside?.contents?.kubernetes ?? null;
  const served = inside && {
    keys: report.keys ?? 0,
    durableKeys: run.keys.durable,
    stored: inside.stored,
    kubernetes,
    survey: inside.contents?.survey ?? null,
  };
  const rehearsal: Rehearsal = {
    ...unread,
    sizeBytes: report.sizeBytes,
    sha256: report.sha256,
    revision: report.revision,
    keys: served === undefined ? null : served.keys,
    steps: report.steps
      .filter(({ name }) => name !== "sentinel")
      .map(({ name, ok, detail }) => ({ name, ok, detail: messageText(detail), message: detail })),
    servedInMs: report.servedAtMs === null ? null : Math.round(report.servedAtMs - run.startedMs),
    kubernetes,
    inspection: {
      ...unread.inspection,
      ...(dataAt !== null && { dataAt: dataAt.toISOString(), datedBy: "content" }),
      kind: (inside?.stored.bootstrapKeys.length ?? 0) > 0 ? "k3s" : "etcd",
      isolation: weakestIsolation([unread.inspection.isolation, report.isolation]),
      ...joinNotChecked(inside, unread),
      amounts: served === undefined ? null : countAmounts(served, run.op),
      ...listUncounted(kubernetes),
    },
  };
  const verification = await judgeVerification(report, file, tools);
  return withFindings(rehearsal, [
    verification,
    ...(served === undefined ? [] : judgeServed(served, run.op)),
    ...(inside?.otherKeys.findings ?? []),
    ...ofWrites,
    ...(inside?.ofKit ?? []),
  ]);
}

function listUncounted(kubernetes: Rehearsal["kubernetes"]): Pick<BackupInspection, "uncounted"> {
  const uncounted = (kubernetes?.unreadable ?? []).map(({ what }) => what);
  return uncounted.length > 0 ? { uncounted } : {};
}

function joinNotChecked(
  inside: SnapshotContents | undefined,
  { inspection }: Rehearsal,
): Pick<Rehearsal["inspection"], "notChecked"> {
  const notChecked = [...(inside?.otherKeys.notChecked ?? []), ...(inspection.notChecked ?? [])];
  return notChecked.length > 0 ? { notChecked } : {};
}

async function readSnapshotContents(
  file: string,
  member: ScratchMember,
  { op, context, keys, startedMs, hasOwnConfig }: Run,
  signal: AbortSignal,
): Promise<SnapshotContents> {
  const stored = await readStoredCluster(
    member,
    keys.prefixes,
    op.compareWith?.cluster ?? null,
    signal,
  );
  const ofKit =
    op.kit === undefined ? [] : await judgeKit(op.kit, { file, member, stored }, signal);
  const unserved = { stored, contents: null, otherKeys: nameUnreadKeys(keys, !op.apiServer) };
  if (stored.prefix === null) return { ...unserved, ofKit };
  const served = emptyOriginal();
  const judgeFiles = async (): Promise<readonly BackupFinding[]> => {
    // A kit that can't be read has its finding already.
    if (op.kit === undefined || ofKit.some(({ answer }) => answer === "unknown")) return [];
    const setup = served.nodes.length > 0 ? served : await readStoredSetup(member, stored, signal);
    return await judgeNamedFiles(setup, op.kit, hasOwnConfig);
  };
  if (!op.apiServer) return { ...unserved, ofKit: [...ofKit, ...(await judgeFiles())] };
  const onObject: OnObject = (seen) => {
    if (op.kit !== undefined) recordSetup(served, seen);
    context.onObject?.(seen);
  };
  const { apiServer: program, version } = await context.kubeTools(signal);
  const folder = join(context.scratchDir, "api");
  const options = {
    apiServer: { program, version },
    encryptionConfig: op.encryptionConfig,
    folder,
    etcdPrefix: stored.prefix,
    startedMs,
    onObject,
  };
  const contents = await readContents(member, options, signal);
  // k3s keeps that key inside the snapshot.
  const needsKey = op.kit !== undefined && stored.bootstrapKeys.length === 0;
  return {
    stored,
    contents,
    otherKeys: await readOtherKeys(member, keys, { options, ...contents }, signal),
    ofKit: [
      ...ofKit,
      ...(await judgeFiles()),
      ...(needsKey ? judgeLockedSecrets(contents.kubernetes, op.encryptionConfig !== null) : []),
    ],
  };
}

async function judgeVerification(
  { steps, keys, revision }: SnapshotReport,
  snapshot: string,
  tools: EtcdTools,
): Promise<BackupFinding> {
  const failed = steps.find(({ ok }) => !ok);
  if (failed === undefined)
    return finding(
      "whole",
      "yes",
      say`the backup's checksum matches, and etcd served ${counted(keys ?? 0, "key")} at revision ${revision ?? 0}`,
    );
  const wrote = await snapshotFormatVersion(snapshot);
  if (wrote !== null && isOlderMinor(tools.version, wrote)) {
    return finding(
      "whole",
      "unknown",
      say`the backup was written by etcd ${wrote}, but this machine has etcd ${tools.version}`,
      say`put etcd ${wrote} on PATH, or set FIREDRILL_ASSETS to the folder that contains that version`,
    );
  }
  return finding(
    "whole",
    "no",
    say`its check "${failed.name}" fails: ${failed.detail}`,
    NAME_ANOTHER,
  );
}
