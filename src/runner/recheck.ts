// One bad look is no finding. On a busy machine an answer comes just after a look stopped waiting for it, and the next look has it. So whatever is
// judged by looking is seen twice, some time apart, before it counts against a cluster.

import { type ErrorCode, errorOf, FiredrillError } from "../core/errors.ts";
import { allAnswer } from "../core/records/answers.ts";
import { damageIn, type Residue, type Target } from "../core/target/target.ts";
import type { ClusterView } from "../core/target/view.ts";
import { type Message, say } from "../text/say.ts";
import { monoMs, sleep } from "../util/clock.ts";

/** Between a bad look and the one that confirms it, ms: longer than any one answer is waited for. */
export const AGAIN_AFTER_MS = 1000;
/** How long a cluster in which somebody is silent is asked for somebody to pick, ms: an election on a busy machine takes some seconds. */
const PICK_WITHIN_MS = 10_000;

/** Errors that say how the cluster is just now. */
const PASSING: ReadonlySet<ErrorCode> = new Set([
  "NOTHING_PICKED",
  "TARGET_UNREACHABLE",
  "ETCD_CALL_FAILED",
  "KUBE_UNREACHABLE",
  "TIMED_OUT",
]);

/** What a look gives, or when that is bad or an error, what another one gives a second later. */
export async function lookAgain<T>(look: () => Promise<T>, isGood: (seen: T) => boolean, signal: AbortSignal): Promise<T> {
  try {
    const seen = await look();
    if (isGood(seen)) return seen;
  } catch (error) {
    if (!mayPass(error)) throw error;
  }
  await sleep(AGAIN_AFTER_MS, signal);
  return await look();
}

/** The cluster as it is now. */
export async function lookAtCluster(target: Pick<Target, "readState">, signal: AbortSignal): Promise<ClusterView> {
  return await lookAgain(() => target.readState(signal), allAnswer, signal);
}

/** What drills have left on the target. */
export async function findResidue(target: Pick<Target, "residue">, signal: AbortSignal): Promise<readonly Residue[]> {
  return await lookAgain(
    () => target.residue([], signal),
    (found) => damageIn(found).length === 0,
    signal,
  );
}

/** Lets a drill look at the target until it finds what it needs. While somebody is silent it may try for ten seconds, else twice. */
export async function lookUntilPicked<T>(target: Target, look: (target: Target) => Promise<T>, signal: AbortSignal): Promise<T> {
  const startedMs = monoMs();
  let whole = true;
  let silent: readonly string[] = [];
  const patient: Target = {
    ...target,
    readState: async (within) => {
      const view = await lookAtCluster(target, within);
      whole = allAnswer(view);
      silent = view.members.filter(({ running, answers }) => running && !answers).map(({ name }) => name);
      return view;
    },
  };
  for (let tries = 1; ; tries += 1) {
    try {
      return await look(patient);
    } catch (error) {
      if (!mayPass(error)) throw error;
      if (tries > 1 && (whole || monoMs() - startedMs > PICK_WITHIN_MS)) throw silent.length === 0 ? error : withSilent(error, silent);
    }
    await sleep(AGAIN_AFTER_MS, signal);
  }
}

/** Why nobody was found: those who say nothing cannot be told from those who have no time to. */
function withSilent(error: FiredrillError, silent: readonly string[]): FiredrillError {
  const what = error.said;
  const names = silent.join(", ");
  const said: Message = silent.length === 1 ? say`${names} does not answer` : say`${names} do not answer`;
  return errorOf(
    error.code,
    say`${what}: ${said}`,
    say`see whether etcd runs there. On a machine that is too busy, answers come too late: close other programs and run it again`,
    error,
  );
}

function mayPass(error: unknown): error is FiredrillError {
  return error instanceof FiredrillError && PASSING.has(error.code);
}
