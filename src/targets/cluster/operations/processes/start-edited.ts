// Starting an etcd member with settings that are not its own. Its own are kept, and are what the next plain start goes by.

import { errorOf } from "../../../../core/errors.ts";
import type { OpOf } from "../../../../core/operations/index.ts";
import type { EtcdKeeper } from "../../../../nodes/layouts/keeper.ts";
import { identityOf, ofRole } from "../../../../nodes/layouts/processes.ts";
import { initialClusterFor } from "../../../../operations/etcd/initial-cluster.ts";
import { say } from "../../../../text/say.ts";
import { deadline, monoMs } from "../../../../util/clock.ts";
import type { Json } from "../../../../util/json.ts";
import { poll } from "../../../../util/poll.ts";
import type { ClusterContext, ClusterMember } from "../../context.ts";

/** A member that joins writes its log before it answers; on a busy machine that is seconds. */
const JOINED_BUDGET_MS = 90_000;
const STATUS_DEADLINE_MS = 800;
/** The leader's snapshot is followed by a record in the log and by the data itself: all of it within a quarter of a second, measured. */
const SAVED_MS = 1_000;

/**
 * `member.start` with more arguments, or as one that joins. One that joins takes its part in the cluster from its own log from then on, so the
 * original settings are put back at once, which starts it once more: nothing of ours stays behind.
 */
export async function startEdited(
  op: OpOf<"member.start">,
  keeper: EtcdKeeper,
  context: ClusterContext,
  signal: AbortSignal,
): Promise<Json> {
  const from = monoMs();
  const scan = await context.scan(keeper.machine, signal);
  const running = ofRole(keeper, scan).map(identityOf).at(-1);
  if (running !== undefined) return { node: keeper.machine.name, role: keeper.role, did: "nothing: it runs", process: running };
  const args = [...(op.extraArgs ?? [])];
  if (op.joining === true) {
    args.push(
      `--initial-cluster=${await initialClusterFor(op.member, context.members, context.clients, signal)}`,
      "--initial-cluster-state=existing",
      // etcd looks for itself in that list by name, and ours differs where its own is "default" or not unique.
      `--name=${op.member}`,
    );
  }
  const process = await keeper.startWith(args, scan, context, signal);
  const edited = { node: keeper.machine.name, role: keeper.role, settings: "edited", args, process };
  if (op.joining !== true || op.extraArgs !== undefined) return { ...edited, tookMs: Math.round(monoMs() - from) };
  await untilJoined(context.memberOf(op.member), context, signal);
  const joinedMs = Math.round(monoMs() - from);
  const original = await keeper.start(context, signal);
  return { ...edited, joinedMs, original, tookMs: Math.round(monoMs() - from) };
}

/**
 * Until it knows the cluster from its own data. That is so before it answers: what it first proposes, its name and addresses, is often lost with the
 * connections that the leader's snapshot replaces, and then it serves nobody until its request time-out is over, 7 s with a kubeadm cluster's settings.
 */
async function untilJoined(member: ClusterMember, context: ClusterContext, signal: AbortSignal): Promise<void> {
  using budget = deadline(say`"${member.name}" joining`, JOINED_BUDGET_MS, signal);
  let savedAt: number | null = null;
  try {
    await poll(
      async (within) => {
        const status = await context.clients
          .of(member.name)
          .status(STATUS_DEADLINE_MS)
          .catch(() => null);
        if (status !== null && status.leaderId !== null && status.raftIndex > 0) return true;
        if (savedAt === null && (await hasSnapshot(member, within))) savedAt = monoMs();
        return savedAt !== null && monoMs() - savedAt >= SAVED_MS ? true : undefined;
      },
      { everyMs: 200, signal: budget.signal },
    );
  } catch (error) {
    if (!budget.expired()) throw error;
    throw errorOf(
      "TIMED_OUT",
      say`etcd on ${member.machine.name} was started to join and does not answer after ${`${JOINED_BUDGET_MS / 1000} s`}`,
      say`look at its log (${context.layout.etcd.keeper(member).log}) on the node, and at its data folder`,
      error,
    );
  }
}

/** Whether raft has saved a snapshot: a member that began with an empty folder has it from the leader. */
async function hasSnapshot({ machine, dataDir }: ClusterMember, signal: AbortSignal): Promise<boolean> {
  return (await machine.access.script('set -- "$1"/member/snap/*.snap && [ -e "$1" ]', [dataDir], {}, signal)).exitCode === 0;
}
