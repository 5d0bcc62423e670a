// The disk operations, for any target that can run a script on a member's machine.

import type { EtcdClients } from "../../clients/etcd/client.ts";
import { type diskOperations, LEASE_TTL_S } from "../../core/operations/disks.ts";
import type { OpOf } from "../../core/operations/index.ts";
import { retryRead } from "../../core/patient-read.ts";
import { recordField } from "../../core/records/recorded.ts";
import {
  type DiskReader,
  meanSyncTimes,
  type Slowed,
  type SyncTimes,
} from "../../core/target/disks.ts";
import type { Residue } from "../../core/target/target.ts";
import { type ClusterView, findMember } from "../../core/target/view.ts";
import { say } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { every, monoMs, sleep } from "../../util/clock.ts";
import { formatDuration } from "../../util/duration.ts";
import { reportProgress } from "../../util/op-progress.ts";
import { holdsWithin, pollAtLeastOnce } from "../../util/poll.ts";
import { needsNothing, type OpTable } from "../op-table.ts";
import { type EndLease, keepLease } from "./lease.ts";
import { callOnDisk, RELEASE, type RunScript } from "./scripts.ts";
import { STEER_EVERY_MS, type Steering, startSteering } from "./steer.ts";

const BASELINE_MS = 3000;
/** etcd itself calls a sync slow after one second. */
const HANGS_AFTER_MS = 1500;
const NEVER = new AbortController().signal;

export interface DiskContext {
  readonly run: RunScript;
  readonly via: (node: string) => string;
  readonly disks: DiskReader;
  readonly clients: EtcdClients;
  readonly readState: (signal: AbortSignal) => Promise<ClusterView>;
}

interface SlowDisk {
  readonly usual: SyncTimes;
  readonly loop: Disposable;
  steering: Steering;
}

export function diskOps(
  context: DiskContext,
): Pick<OpTable, (typeof diskOperations)[number]["name"]> {
  const { run, via } = context;
  /** By tag and node. */
  const slowed = new Map<string, SlowDisk>();
  const leases = new Map<string, EndLease>();
  /** The pid of each step's member when its disk was filled. */
  const filled = new Map<string, number>();
  return {
    "disk.slow": {
      perform: async (op, signal): Promise<Slowed> => {
        const known = slowed.get(`${op.tag} ${op.node}`);
        if (known !== undefined)
          known.steering = startSteering(op.name, op.latencyMs, known.steering.writesPerS());
        const disk = known ?? (await beginSlowing(op, context, signal));
        slowed.set(`${op.tag} ${op.node}`, disk);
        reportProgress(
          say`adjusting the I/O limit until a disk sync by ${op.name} takes ${formatDuration(op.latencyMs)}`,
        );
        await holdsWithin(op.timeoutMs, disk.steering.isSettled, signal);
        return {
          name: op.name,
          usual: disk.usual,
          now: disk.steering.recent(),
          writesPerS: disk.steering.writesPerS(),
        };
      },
      describe: ({ node, name, path, latencyMs }) => {
        const timing = path === null ? "" : `, and time a deleted 4 KiB file in ${path}`;
        return `${formatDuration(latencyMs)} a sync, by ${via(node)}: limit the writes a second in the cgroup of ${name}${timing}`;
      },
      needs: needsNothing,
    },
    "disk.stall": {
      perform: (op, signal) => stall(op, run, signal),
      describe: ({ node, name }) =>
        `${via(node)}: limit the cgroup of ${name} to writing 2 bytes a second to its data's disk`,
      needs: needsNothing,
    },
    "disk.fill": {
      perform: async (op, signal) => {
        filled.set(op.tag, op.pid);
        return { availableBytes: Number(await callOnDisk(run, op, ["fill"], signal)) };
      },
      describe: ({ node, name }) =>
        `${via(node)}: fallocate all free space beside the data of ${name}, in a deleted file that is held open`,
      needs: needsNothing,
    },
    "disk.release": {
      perform: async ({ tag, node }, signal) => {
        slowed.get(`${tag} ${node}`)?.loop[Symbol.dispose]();
        slowed.delete(`${tag} ${node}`);
        await run(node, RELEASE, [tag], signal);
        return { node };
      },
      describe: ({ node, tag }) =>
        `${via(node)}: end the disk fault ${tag}, and put back any earlier limit`,
      needs: needsNothing,
    },
    "lease.keep": {
      perform: async ({ tag, members }) => {
        leases.set(tag, await keepLease(context.clients, members));
        return { ttlS: LEASE_TTL_S };
      },
      describe: ({ members }) =>
        `Lease.LeaseGrant(${LEASE_TTL_S} s), renewed every second through ${members.join(", ")}`,
      needs: needsNothing,
    },
    "wait.lease": {
      perform: async ({ tag }, signal) => {
        const end = leases.get(tag);
        leases.delete(tag);
        return end === undefined ? null : { lease: await end(signal) };
      },
      describe: () => "check that the lease still exists, and let it expire",
      needs: needsNothing,
    },
    "wait.restarted": {
      perform: async ({ tag, member, withinMs }, signal) => {
        const startedMs = monoMs();
        const pid = filled.get(tag);
        if (pid === undefined) return null;
        return pollAtLeastOnce(
          async () => {
            const now = findMember(
              await retryRead(() => context.readState(signal), signal),
              member,
            );
            const afterMs = Math.round(monoMs() - startedMs);
            if (now?.answers === true && now.believesLeader !== null)
              return now.pid === pid ? null : { afterMs };
            if (afterMs > withinMs) return { afterMs: null };
            return undefined;
          },
          { everyMs: 250, signal },
        );
      },
      describe: ({ member, withinMs }) =>
        `wait up to ${formatDuration(withinMs)} for ${member} to come back by itself`,
      needs: needsNothing,
    },
  };
}

async function beginSlowing(
  op: OpOf<"disk.slow">,
  { run, disks }: DiskContext,
  signal: AbortSignal,
): Promise<SlowDisk> {
  await callOnDisk(run, op, ["save_limit", "iops"], signal);
  const read = () =>
    Promise.all([
      disks.countSyncs(op.tag, op, signal),
      callOnDisk(run, op, ["count_writes"], signal).then(Number),
    ]);
  const before = await retryRead(read, signal);
  await sleep(BASELINE_MS, signal);
  const after = await retryRead(read, signal);
  let applied = 0;
  let isBusy = false;
  const steer = async (): Promise<void> => {
    // Steering takes an empty reading for a disk that is too slow to answer.
    disk.steering.add((await orUnknown(disks.countSyncs(op.tag, op, NEVER))) ?? {});
    const limit = disk.steering.writesPerS();
    // Each change restarts the kernel's accounting.
    if (limit !== applied) await callOnDisk(run, op, ["set_limit", String(limit)], NEVER);
    applied = limit;
  };
  const disk: SlowDisk = {
    usual: meanSyncTimes(before[0], after[0]),
    steering: startSteering(op.name, op.latencyMs, ((after[1] - before[1]) * 1000) / BASELINE_MS),
    loop: every(STEER_EVERY_MS, () => {
      if (isBusy) return;
      isBusy = true;
      // A turn that fails shows in the measured latency.
      void Promise.allSettled([steer()]).finally(() => {
        isBusy = false;
      });
    }),
  };
  await callOnDisk(run, op, ["set_limit", String(disk.steering.writesPerS())], signal).catch(
    (error: unknown) => {
      disk.loop[Symbol.dispose]();
      throw error;
    },
  );
  return disk;
}

async function stall(
  op: OpOf<"disk.stall">,
  run: RunScript,
  signal: AbortSignal,
): Promise<{ name: string; hangs: boolean }> {
  await callOnDisk(run, op, ["save_limit", "bps"], signal);
  await callOnDisk(run, op, ["set_limit", "2"], signal);
  const firstSeenMs = new Map<string, number>();
  for (const untilMs = monoMs() + op.timeoutMs; monoMs() < untilMs; await sleep(300, signal)) {
    for (const thread of (
      await retryRead(() => callOnDisk(run, op, ["list_waiting"], signal), signal)
    )
      .split("\n")
      .filter(Boolean)) {
      const sinceMs = firstSeenMs.get(thread) ?? monoMs();
      firstSeenMs.set(thread, sinceMs);
      if (monoMs() - sinceMs >= HANGS_AFTER_MS) return { name: op.name, hangs: true };
    }
  }
  return { name: op.name, hangs: false };
}

export function diskResidue(node: string, tag: string): Residue {
  return {
    kind: "disk",
    ...recordField("what", say`step ${tag} is throttling or filling a disk on ${node}`),
    fix: [{ op: "disk.release", tag, node }],
  };
}
