// Restoring a snapshot by a distribution's own procedure: on one member, which the others then
// join.

import { createError } from "../../../../core/errors.ts";
import { pollReads, waitedInVain } from "../../../../core/patient-read.ts";
import { findMember } from "../../../../core/target/view.ts";
import { needsPrograms } from "../../../../nodes/access/node-needs.ts";
import type { ResetProcedures } from "../../../../nodes/layouts/layout.ts";
import { needsNothing } from "../../../../operations/op-table.ts";
import { say } from "../../../../text/say.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import { deadline, monoMs } from "../../../../util/clock.ts";
import { formatDuration } from "../../../../util/duration.ts";
import type { ClusterContext, ClusterMember } from "../../context.ts";
import { findExitError } from "../../inspect/exit-error.ts";
import { byGuardian, type Family } from "../family.ts";
import { needsRestoreSpace, SNAPSHOT, withSnapshotOn } from "./restore.ts";

/**
 * Added to the time for the data: the server starts etcd twice, on RKE2 after a container runtime
 * and a kubelet.
 */
const RESET_MS = 300_000;
/** After five minutes without progress, the servers remove a learner themselves. */
const JOIN_MS = 300_000;
const POLL_EVERY_MS = 500;

/**
 * The handlers of `data.reset` and `data.rejoin`. `stopped` returns a member only while it is held
 * down.
 */
export function resetEntries(
  context: ClusterContext,
  stopped: (member: string, signal: AbortSignal) => Promise<ClusterMember>,
): Family<"data.reset" | "data.rejoin">["operations"] {
  const { memberOf, layout } = context;
  const procedures = (): ResetProcedures => {
    if (layout.etcd.reset !== undefined) return layout.etcd.reset;
    throw createError(
      "TARGET_LACKS_CAPABILITY",
      say`this distribution has no built-in restore procedure`,
      say`make the plan again`,
    );
  };
  return {
    "data.reset": {
      perform: async ({ member: name, snapshot }, signal) => {
        const member = await stopped(name, signal);
        const { machine, dataDir } = member;
        const restore = async (timeoutMs: number) => {
          const from = monoMs();
          await procedures().restore(machine, SNAPSHOT, RESET_MS + timeoutMs, signal);
          await layout.etcd.keeper(member).stop("kill", context, signal);
          return { node: machine.name, path: dataDir, tookMs: Math.round(monoMs() - from) };
        };
        return withSnapshotOn(member, snapshot, context, restore, signal);
      },
      describe: ({ member, snapshot }) => {
        const { machine } = memberOf(member);
        return `copy ${snapshot} to ${machine.name}:${SNAPSHOT}; ${procedures().describeRestore(machine, SNAPSHOT)}`;
      },
      needs: ({ member, snapshot }, before) => [
        needsPrograms(memberOf(member).machine, ["journalctl"], say`restore a snapshot`),
        needsRestoreSpace(memberOf(member), snapshot, before, context),
      ],
      undoTimer: byGuardian,
    },
    "data.rejoin": {
      perform: async ({ member, first }, signal) => {
        const from = monoMs();
        const { machine } = memberOf(member);
        // A server that is not held has begun to join, and a restart would only delay that.
        if ((await context.scan(machine, signal)).held.includes("etcd"))
          await procedures().join(machine, memberOf(first).machine, signal);
        await waitForVoter(member, context, procedures().log, signal);
        await procedures().joined(machine, signal);
        return { node: machine.name, tookMs: Math.round(monoMs() - from) };
      },
      describe: ({ member, first }) =>
        `${procedures().describeJoin(memberOf(member).machine, memberOf(first).machine)}; wait until it votes`,
      needs: needsNothing,
      undoTimer: byGuardian,
    },
  };
}

async function waitForVoter(
  name: string,
  context: ClusterContext,
  log: string,
  signal: AbortSignal,
): Promise<void> {
  using budget = deadline(say`waiting for ${name} to join the restored cluster`, JOIN_MS, signal);
  const votes = async (within: AbortSignal): Promise<true | undefined> => {
    const view = await context.readState(within);
    const member = findMember(view, name);
    // A member that founded its own cluster also responds, but isn't in the leader's member list.
    return view.leader !== null &&
      member?.answers === true &&
      member.id !== null &&
      !member.learner &&
      member.believesLeader === view.leader
      ? true
      : undefined;
  };
  try {
    await pollReads(votes, { everyMs: POLL_EVERY_MS, signal: budget.signal });
  } catch (error) {
    if (!waitedInVain(budget, error)) throw error;
    const what = say`"${name}" has not joined the restored cluster after ${formatDuration(JOIN_MS)}`;
    const why = await orUnknown(findExitError(context, [name], signal));
    throw createError(
      "NOT_ACCOMPLISHED",
      why === null ? what : say`${what}: ${why}`,
      say`read ${log} on that server`,
      error,
    );
  }
}
