// Helpers shared by etcd operations: member status, leader lookup and retries.

import type {
  EtcdClients,
  EtcdMember,
  MemberClient,
  MemberStatus,
} from "../../clients/etcd/client.ts";
import { EtcdCallError, GRPC } from "../../clients/etcd/errors.ts";
import { createError, errorText } from "../../core/errors.ts";
import type { Op } from "../../core/operations/index.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { deadline } from "../../util/clock.ts";
import type { Json } from "../../util/json.ts";
import { poll } from "../../util/poll.ts";

export interface EtcdOpContext {
  readonly clients: EtcdClients;
  readonly readState: (signal: AbortSignal) => Promise<ClusterView>;
  readonly peerUrl: (member: string) => string;
  /** Carries out the process and data operations that a reinstatement consists of. */
  readonly perform: (op: Op, signal: AbortSignal) => Promise<Json>;
}

/** Timeout for one status call; a member that doesn't respond is a result, not an error. */
export const STATUS_DEADLINE_MS = 800;
/**
 * Longest wait for one call that goes through raft: etcd's own limit is 7 s (5 s + 2 × election
 * time-out).
 */
export const CALL_DEADLINE_MS = 8000;
/** Maximum retry time of one operation, whatever its caller allows. */
const OP_BUDGET_MS = 120_000;
const RETRY_EVERY_MS = 100;

export interface MemberState {
  readonly name: string;
  readonly client: MemberClient;
  /** Null if the member didn't respond. */
  readonly status: MemberStatus | null;
}

/** Queries every member's status concurrently. */
export async function readMemberStates(context: EtcdOpContext): Promise<readonly MemberState[]> {
  return Promise.all(
    context.clients.names.map(async (name) => {
      const client = context.clients.of(name);
      const status = await orUnknown(client.status(STATUS_DEADLINE_MS));
      return { name, client, status };
    }),
  );
}

/** Finds the leader by querying all members. Throws a retryable error while no leader responds. */
export async function findEtcdLeader(
  context: EtcdOpContext,
): Promise<MemberState & { readonly status: MemberStatus }> {
  const all = await readMemberStates(context);
  for (const { name, client, status } of all) {
    if (status !== null && status.leaderId === status.memberId) return { name, client, status };
  }
  const answering = all.filter((each) => each.status !== null).map((each) => each.name);
  throw new EtcdCallError(
    "Status",
    context.clients.names.join(", "),
    GRPC.unavailable,
    answering.length === 0
      ? say`no member answers`
      : say`no leader is known; responding members: ${answering.join(", ")}`,
  );
}

/**
 * A member's entry in the leader's list. One that never started, or was renamed, is matched by
 * its peer URL.
 */
export async function findMemberEntry(
  context: EtcdOpContext,
  member: string,
): Promise<{
  readonly leader: MemberClient;
  readonly entry: EtcdMember | undefined;
  readonly members: readonly EtcdMember[];
}> {
  const leader = (await findEtcdLeader(context)).client;
  const { members } = await leader.memberList(STATUS_DEADLINE_MS);
  const url = context.peerUrl(member);
  const entry =
    members.find(({ name }) => name === member) ??
    members.find(({ peerUrls }) => peerUrls.includes(url));
  return { leader, entry, members };
}

/**
 * Retries until `attempt` returns a value other than undefined. Transient errors (no leader yet, a
 * starting member, a learner that is not in sync) are retried until the signal or the budget ends
 * it; any other error is thrown at once.
 */
export async function retrying<T>(
  what: Message,
  signal: AbortSignal,
  attempt: (signal: AbortSignal) => Promise<T | undefined>,
): Promise<T> {
  using limit = deadline(what, OP_BUDGET_MS, signal);
  let last: Text = say`the condition was not met yet`;
  try {
    return await poll(
      async () => {
        try {
          return await attempt(limit.signal);
        } catch (error) {
          // An attempt may include other work than calls to etcd, which is not safe to repeat.
          if (!(error instanceof EtcdCallError && error.isTransient)) throw error;
          last = errorText(error);
        }
        return undefined;
      },
      { everyMs: RETRY_EVERY_MS, signal: limit.signal },
    );
  } catch (error) {
    if (!limit.signal.aborted) throw error;
    // The caller's abort reason (a step's deadline, an abort) passes through; our own timeout gets
    // the last error added.
    if (!limit.expired()) throw limit.signal.reason;
    const time = `${OP_BUDGET_MS / 1000} s`;
    throw createError(
      "TIMED_OUT",
      say`gave up ${what} after ${time}; last error: ${last}`,
      say`check the members' logs; \`firedrill status\` shows which members respond`,
      error,
    );
  }
}
