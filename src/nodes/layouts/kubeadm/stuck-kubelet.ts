// A kubelet that does not get to starting a static pod, and how it is freed. It writes to the API from its main loop (the mirror pod of a static pod that
// went), and on a control plane it asks the API server beside it, which has lost its etcd and lets each call hang for 34 s, several in a row; and it waits
// longer each time that a container ended. That API server can do nothing without its etcd: it is ended, so that it refuses at once, and the kubelet begins
// anew, which forgets whom it waits for.

import { readScript } from "../../../system/read-script.ts";
import { monoMs } from "../../../util/clock.ts";
import { type ProcessScan, signalOnNode } from "../processes.ts";
import type { StaticPod } from "./static-pod.ts";
import { RUNTIME_FUNCTION } from "./static-pod-scripts.ts";

/**
 * After this long without a process the kubelet is started anew, which forgets that it waits (CrashLoopBackOff, 10 s to 5 min: a start takes 1 to 3 s
 * without); and some versions lose a static pod whose file went and came back quickly.
 */
const NUDGE_AFTER_MS: readonly number[] = [6_000, 45_000];
/**
 * For etcd, whose absence is what kubelets get stuck on: measured, a start takes 47 to more than 120 s without this, and one that is not stuck begins
 * within 2 s. Again later, for the kubelet that got stuck once more while another member was not back either.
 */
const NUDGE_ETCD_AFTER_MS: readonly number[] = [2_500, 15_000, 60_000];
/** A kubelet that is at work is left at it for so long at most, see `runtime_busy`. */
export const BUSY_MS = 10_000;

/** systemd kills a kubelet that does not end within 90 s (DefaultTimeoutStopSec). */
export const ANEW_MS = 120_000;

/** When to free the kubelet, counted from the manifest's return. `anew`: it was started with it. */
export function nudgesAfterMs({ role }: StaticPod, anew: boolean): readonly number[] {
  if (role !== "etcd") return NUDGE_AFTER_MS;
  return anew ? NUDGE_ETCD_AFTER_MS.slice(1) : NUDGE_ETCD_AFTER_MS;
}

/**
 * Runs what follows while the kubelet is down: one that is ended later, while it has etcd's sandbox made, loses that pod for a minute. All of it is one
 * script on the node, so that the kubelet comes back whatever becomes of us; give it `ANEW_MS`, for a script that runs out of time is killed.
 */
export const KUBELET_ANEW: string = `${readScript(import.meta.url, "scripts/with-kubelet-stopped.sh")}with_kubelet_anew `;

/** Ends the API server beside an etcd that is down. True when there was one: a kubelet that runs there is stuck on it, and has to be started anew. */
export async function endOrphan(pod: StaticPod, scan: ProcessScan, signal: AbortSignal): Promise<boolean> {
  if (pod.role !== "etcd") return false;
  const orphans = scan.processes.filter(({ role, stopped }) => role === "apiserver" && !stopped);
  for (const process of orphans) await signalOnNode(pod.machine, process, "KILL", signal);
  return orphans.length > 0 && scan.processes.some(({ role, stopped }) => role === "kubelet" && !stopped);
}

/** Several static pods of one node are started at once: the first that waits too long frees the kubelet for all of them. */
const JUST_FREED_MS = 5_000;
const freedAt = new WeakMap<StaticPod["machine"], number>();

/** Frees it, unless that has just been done. */
export async function nudge(pod: StaticPod, scan: ProcessScan, signal: AbortSignal): Promise<void> {
  if (monoMs() - (freedAt.get(pod.machine) ?? Number.NEGATIVE_INFINITY) < JUST_FREED_MS) return;
  freedAt.set(pod.machine, monoMs());
  await endOrphan(pod, scan, signal);
  await pod.machine.access.exec(["systemctl", "restart", "kubelet"], { timeoutMs: 30_000 }, signal);
}

/** Whether the node's container runtime is at work just now. */
export async function isRuntimeBusy({ machine }: StaticPod, signal: AbortSignal): Promise<boolean> {
  return (await machine.access.script(`${RUNTIME_FUNCTION}\nruntime_busy`, [], {}, signal)).exitCode === 0;
}
