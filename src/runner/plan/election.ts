// Fits a limit for a lost etcd leader to the distribution's default election timeout. The cluster's
// own setting is never read: a limit that followed it could not show that it is too slow.

import type { KubeClient } from "../../core/kube/client.ts";
import { KUBEADM_CONVENTIONS, readConventions } from "../../core/kube/distributions.ts";
import { retryRead } from "../../core/patient-read.ts";
import type { Playbook } from "../../core/playbook.ts";
import { parseDuration } from "../../util/duration.ts";

/** An election takes up to two timeouts, and a split vote as much again. One more is the margin. */
const TIMEOUTS = 5;

/** How much longer than under kubeadm a healthy election may take; 0 if no limit depends on that. */
export async function readElectionDelayMs(
  { lookups = [] }: Playbook,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<number> {
  if (!lookups.some(({ find }) => find === "rto.election")) return 0;
  const { electionMs } = await retryRead(() => readConventions(kube, signal), signal);
  return TIMEOUTS * (electionMs - KUBEADM_CONVENTIONS.electionMs);
}

/** New values for the parameters with `find: rto.election` that the team didn't set. */
export function delayLimits({ lookups = [] }: Playbook, delayMs: number): Record<string, string> {
  const raised = lookups.filter(
    ({ find, isSet }) => find === "rto.election" && !isSet && delayMs > 0,
  );
  return Object.fromEntries(
    raised.map(({ parameter, value }) => [
      parameter,
      `${Math.ceil(((parseDuration(value) ?? 0) + delayMs) / 1000)}s`,
    ]),
  );
}

/** An automatic hold has to outlast the election too, or the undo would end the outage. */
export function delayHolds(playbook: Playbook, delayMs: number): Playbook {
  if (delayMs === 0) return playbook;
  const method = playbook.method.map((step) =>
    step.kind === "drill" && step.holdUntil !== undefined
      ? { ...step, holdMs: step.holdMs + delayMs }
      : step,
  );
  return { ...playbook, method };
}
