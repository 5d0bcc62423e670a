// Snapshot verification in five steps, each of which can fail on a file that passed the earlier
// ones. Only the third proves that it can be restored, and only the fifth that it contains
// acknowledged writes.

import { stat } from "node:fs/promises";
import { join } from "node:path";
import { disableAuthentication } from "../../../clients/etcd/auth.ts";
import { readRevisions } from "../../../clients/etcd/database.ts";
import type { Isolation } from "../../../core/backup/isolation.ts";
import { errorText, FiredrillError } from "../../../core/errors.ts";
import { snapshotTool } from "../../../system/assets/etcd.ts";
import type { EtcdTools } from "../../../system/assets/etcd-probe.ts";
import { requireSpace } from "../../../system/free-space.ts";
import { openSandbox } from "../../../system/sandbox/sandbox.ts";
import { openScratchFolder } from "../../../system/scratch-folder.ts";
import { type Message, say, type Text } from "../../../text/say.ts";
import { monoMs } from "../../../util/clock.ts";
import { isObject, parseJson } from "../../../util/json.ts";
import { readScratch } from "../scratch/calls.ts";
import { type ScratchMember, startScratchMember } from "../scratch/member.ts";
import { describeToolFailure, readSnapshot, restoreScratch } from "../scratch/restore.ts";
import { tryScratchWrite } from "../scratch/write.ts";
import { readTrailer } from "./trailer.ts";

/**
 * One verification step. A step skipped after an earlier failure is not ok, and its detail explains
 * why.
 */
export interface VerificationStep {
  readonly name: string;
  readonly ok: boolean;
  readonly detail: Message;
  /** The exact command that was run, if any. */
  readonly argv?: readonly string[];
}

export interface SnapshotReport {
  readonly file: string;
  readonly sizeBytes: number;
  /** Digest of the entire file, as sha256sum prints it. Empty if the file is missing. */
  readonly sha256: string;
  readonly revision: number | null;
  /** Keys that a client of the restored snapshot can read; null when it was not restored. */
  readonly keys: number | null;
  /** Always all five, in order: trailer, status, restore, contents, sentinel. */
  readonly steps: readonly VerificationStep[];
  /** Highest sequence number found under the sentinel prefix. */
  readonly sentinelHighest: number | null;
  /** Monotonic time at which a member served the restored data. Null if none did. */
  readonly servedAtMs: number | null;
  /** The snapshot holds the NOSPACE alarm, which was cleared in the copy. */
  readonly wasFull?: boolean;
  /** Null when no program read the file. */
  readonly isolation: Isolation | null;
}

export interface VerifyOptions {
  readonly tools: EtcdTools;
  /** Folder for the temporary member. Needs room for the database. */
  readonly scratchDir: string;
  readonly sentinelPrefix: string | null;
  /** Called once the contents step has passed, while the member is still running. */
  readonly whileServed?: (member: ScratchMember, wasFull: boolean) => Promise<void>;
}

/**
 * Two fully preallocated WAL segments (etcd's SegmentSizeBytes, 64 MB): the restored one and the
 * next.
 */
const HEADROOM_BYTES = 128 * 1024 * 1024;
const STEP_NAMES = ["trailer", "status", "restore", "contents", "sentinel"] as const;

/**
 * Runs and reports every verification step. A bad snapshot yields a report; only other problems
 * throw (no tool, no space, abort). Leaves no process or file behind.
 */
export async function verifySnapshot(
  file: string,
  options: VerifyOptions,
  signal: AbortSignal,
): Promise<SnapshotReport> {
  const tool = snapshotTool(options.tools);
  const trailer = await readTrailer(file, signal);
  const about = { file, sizeBytes: trailer.sizeBytes, sha256: trailer.sha256 };
  const steps: VerificationStep[] = [{ name: "trailer", ok: trailer.ok, detail: trailer.detail }];
  const none = { revision: null, keys: null, sentinelHighest: null, servedAtMs: null };
  if (!trailer.ok) return { ...about, ...none, isolation: null, steps: withSkippedSteps(steps) };

  await using scratch = await openScratchFolder(options.scratchDir);
  const base = { ...about, isolation: (await openSandbox(scratch.path, signal)).isolation() };
  const status = await readStatus(tool, file, scratch.path, signal);
  steps.push(status.step);
  const { revision } = status;
  if (!status.step.ok || revision === null)
    return { ...base, ...none, steps: withSkippedSteps(steps) };

  await requireSpace(scratch.path, (await stat(file)).size + HEADROOM_BYTES);
  const data = join(scratch.path, "data");
  const restored = await restore(tool, file, data, signal);
  // A database too damaged for this will fail at start-up, with etcd's own message.
  if (restored.ok)
    await resultOrReason(signal, async () => ({
      done: await disableAuthentication(join(data, "member", "snap", "db")),
    }));
  const started = restored.ok
    ? await startScratchMember(options.tools, scratch.path, data, signal)
    : { why: "" };
  if (!("member" in started)) {
    steps.push(
      restored.ok
        ? {
            ...restored,
            ok: false,
            detail: say`the snapshot was restored, but etcd can't serve it: ${started.why}`,
          }
        : restored,
    );
    return { ...base, ...none, revision, steps: withSkippedSteps(steps) };
  }
  await using member = started.member;
  const servedAtMs = monoMs();
  steps.push({
    ...restored,
    detail: say`the snapshot was restored, and a temporary etcd member served its data`,
  });

  const contents = await compareContents(member, { revision, totalKey: status.totalKey }, signal);
  // The write comes second, because it raises the revision.
  const write = await resultOrReason(signal, () => tryScratchWrite(member, signal));
  steps.push(
    "why" in write ? { name: "contents", ok: false, detail: say`${write.why}` } : contents.step,
  );
  if ("why" in write || !contents.step.ok)
    return {
      ...base,
      ...none,
      revision,
      keys: contents.keys,
      servedAtMs,
      steps: withSkippedSteps(steps),
    };
  await options.whileServed?.(member, write.wasFull);
  const sentinel = await readSentinel(member, options.sentinelPrefix, signal);
  steps.push(sentinel.step);
  return {
    ...base,
    revision,
    keys: contents.keys,
    ...write,
    sentinelHighest: sentinel.highest,
    servedAtMs,
    steps,
  };
}

interface Status {
  readonly step: VerificationStep;
  readonly revision: number | null;
  readonly totalKey: number;
}

async function readStatus(
  tool: string,
  file: string,
  folder: string,
  signal: AbortSignal,
): Promise<Status> {
  const args = ["snapshot", "status", file, "--write-out=json"];
  const result = await readSnapshot(tool, args, file, folder, signal);
  const failed = (detail: Message): Status => ({
    step: { name: "status", ok: false, detail, argv: result.argv },
    revision: null,
    totalKey: 0,
  });
  if (result.exitCode !== 0) return failed(describeToolFailure(result));
  const answer = parseJson(result.stdout);
  const newest = isObject(answer) ? answer["revision"] : undefined;
  const totalKey = isObject(answer) ? answer["totalKey"] : undefined;
  if (typeof newest !== "number" || typeof totalKey !== "number")
    return failed(say`the output of "snapshot status" has no revision or key count`);
  // Up to 3.4.33 and 3.5.15, a compaction that ends on a deletion removes its record, so the tool
  // reports the previous one. A member resumes from the compacted revision.
  const own = await resultOrReason(signal, () => readRevisions(file));
  const revision = Math.max(newest, "why" in own ? 0 : (own.compacted ?? 0));
  return {
    step: {
      name: "status",
      ok: true,
      detail: say`revision ${revision}, ${totalKey} keys or records`,
      argv: result.argv,
    },
    revision,
    totalKey,
  };
}

async function restore(
  tool: string,
  file: string,
  data: string,
  signal: AbortSignal,
): Promise<VerificationStep> {
  const result = await restoreScratch(tool, file, data, signal);
  const ok = result.exitCode === 0;
  return {
    name: "restore",
    ok,
    detail: ok ? say`restored` : describeToolFailure(result),
    argv: result.argv,
  };
}

/**
 * The revision must match, but `totalKey` is only an upper bound on live keys. Up to 3.5 it counts
 * every record, and 3.6.16 was seen to count a key deleted at the revision that a restore had
 * marked compacted.
 */
async function compareContents(
  member: ScratchMember,
  file: { readonly revision: number; readonly totalKey: number },
  signal: AbortSignal,
): Promise<{ readonly step: VerificationStep; readonly keys: number | null }> {
  const all = await resultOrReason(signal, () => readScratch(member, "", false, signal));
  if ("why" in all)
    return {
      step: {
        name: "contents",
        ok: false,
        detail: say`the restored data cannot be read: ${all.why}`,
      },
      keys: null,
    };
  const ok = all.revision === file.revision && all.count <= file.totalKey;
  const counts = {
    revision: all.revision,
    keys: all.count,
    fileRevision: file.revision,
    maxKeys: file.totalKey,
  };
  const detail: Message = ok
    ? say`the restored member has revision ${counts.revision} and ${counts.keys} keys, which matches the snapshot file (revision ${counts.fileRevision}, at most ${counts.maxKeys} keys)`
    : say`the restored member has revision ${counts.revision} and ${counts.keys} keys, which doesn't match the snapshot file (revision ${counts.fileRevision}, at most ${counts.maxKeys} keys)`;
  return { step: { name: "contents", ok, detail, argv: all.argv }, keys: all.count };
}

async function readSentinel(
  member: ScratchMember,
  prefix: string | null,
  signal: AbortSignal,
): Promise<{ readonly step: VerificationStep; readonly highest: number | null }> {
  if (prefix === null)
    return {
      step: { name: "sentinel", ok: true, detail: say`no sentinel check was requested` },
      highest: null,
    };
  const found = await resultOrReason(signal, () => readScratch(member, prefix, true, signal));
  if ("why" in found)
    return {
      step: {
        name: "sentinel",
        ok: false,
        detail: say`the restored data cannot be read: ${found.why}`,
      },
      highest: null,
    };
  const no = (detail: Message) => ({
    step: { name: "sentinel", ok: false, detail, argv: found.argv },
    highest: null,
  });
  if (found.first === null) return no(say`the snapshot has no key under "${prefix}"`);
  // Sequence numbers are padded with zeros, so the last key is the highest number.
  const segment = found.first.key.slice(found.first.key.lastIndexOf("/") + 1);
  if (!/^\d+$/.test(segment))
    return no(
      say`the last key under "${prefix}" is "${found.first.key}", which does not end in a sequence number`,
    );
  const highest = Number(segment);
  const detail: Message = say`the snapshot contains ${found.count} of Firedrill's numbered test writes, up to number ${highest}`;
  return { step: { name: "sentinel", ok: true, detail, argv: found.argv }, highest };
}

/** Returns the result, or the reason for a FiredrillError. */
async function resultOrReason<T extends object>(
  signal: AbortSignal,
  action: () => Promise<T>,
): Promise<T | { readonly why: Text }> {
  try {
    return await action();
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof FiredrillError) return { why: errorText(error) };
    throw error;
  }
}

function withSkippedSteps(steps: readonly VerificationStep[]): readonly VerificationStep[] {
  const failed = steps.find((step) => !step.ok)?.name ?? "an earlier step";
  return STEP_NAMES.map(
    (name, index) =>
      steps[index] ?? { name, ok: false, detail: say`not tried, because "${failed}" failed` },
  );
}
