// Brings the survivor of a lost quorum into service, whether or not it was forced already.

import { forceNewCluster } from "../../core/operations/builders.ts";
import type { OpOf } from "../../core/operations/index.ts";
import { findMember, memberMachine } from "../../core/target/view.ts";
import { say } from "../../text/say.ts";
import { deadline } from "../../util/clock.ts";
import type { Json } from "../../util/json.ts";
import type { EtcdOpContext } from "./context.ts";
import { waitAnswers } from "./leader.ts";

/** A cluster of one leads as soon as it has read its log. */
const SERVES_MS = 45_000;

/** Performs `etcd.revive` on a running member. */
export async function revive(
  { member, others }: OpOf<"etcd.revive">,
  context: EtcdOpContext,
  signal: AbortSignal,
): Promise<Json> {
  try {
    using limit = deadline(
      say`waiting for "${member}" to start with its own data`,
      SERVES_MS,
      signal,
    );
    await waitAnswers([member], true, context, limit.signal);
    return { member, did: "nothing: it serves" };
  } catch (error) {
    signal.throwIfAborted();
    // A member that has joined may hold writes that the survivor lacks.
    const view = await context.readState(signal);
    const mayHaveJoined = others.some((name) => {
      const other = findMember(view, name);
      if (other === undefined || other.running) return true;
      const machine = view.machines?.find((each) => each.name === memberMachine(other));
      return machine !== undefined && machine.power !== "running";
    });
    if (mayHaveJoined) throw error;
  }
  // After a kill, --force-new-cluster could discard the last acknowledged write.
  await context.perform({ op: "member.stop", member, how: "term" }, signal);
  for (const op of forceNewCluster(member)) await context.perform(op, signal);
  return { member, did: "forced" };
}
