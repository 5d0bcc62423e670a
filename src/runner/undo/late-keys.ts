import type { Residue, Target } from "../../core/target/target.ts";
import type { Text } from "../../text/say.ts";

/**
 * Takes away keys of runs that are over, and gives what else is left. They can come after their run cleaned up: what a follower had passed on to a
 * leader that was cut off lies in the kernel's buffers, is sent again after the heal (TCP's back-off goes up to two minutes), and etcd commits it then,
 * long after its client gave up. One run has a cluster at a time, so whoever calls this may say that all others are over.
 */
export async function removeLateKeys(
  target: Target,
  residue: readonly Residue[],
  onRemoved: (what: Text) => void,
  signal: AbortSignal,
): Promise<readonly Residue[]> {
  const late = residue.filter(({ kind }) => kind === "filler-keys");
  if (late.length === 0) return residue;
  for (const { message, what, fix } of late) {
    for (const op of fix) await target.perform(op, signal);
    onRemoved(message ?? what);
  }
  return await target.residue([], signal);
}
