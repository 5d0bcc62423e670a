// Limits request rates on shared clusters, unless the playbook opts out.

import type { Playbook, Registry } from "../../core/playbook.ts";
import type { ProbeSpec } from "../../core/probe.ts";
import { SERVICE_PROBE } from "../../core/records/customers.ts";
import { wrapSites } from "../../core/sites/sites.ts";
import type { Target } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { type Message, say } from "../../text/say.ts";
import { monoMs, sleep } from "../../util/clock.ts";
import { unlessAborted } from "../../util/unless-aborted.ts";

/** Total writes per second: below five, with room for the claim's own. */
const MAX_WRITES_PER_SECOND = 4;
/** Interval between polls of one node. */
export const GENTLE_POLL_MS = 1000;

/**
 * A probing pod's requests don't load the API, and a failure rate needs many of them. A program
 * sends at its own rate, so a longer interval would only blur its times.
 */
const GENTLE_EVERY_MS: Readonly<Record<string, number>> = { [SERVICE_PROBE]: 200, command: 0 };

/**
 * Poll interval for metrics in stop conditions. A large cluster's API server metrics page is 10 MB.
 */
export function stopPollMs({ environment }: Pick<Target, "environment">): number {
  return environment === "disposable" ? 3000 : 15_000;
}

export interface Pace {
  readonly playbook: Playbook;
  /** Explains the reduced pace and how to opt out; null if nothing is slowed. */
  readonly notice: Message | null;
}

/** The playbook with its effective intervals. */
export function gentlePace(
  playbook: Playbook,
  registry: Registry,
  target: Pick<Target, "environment" | "connection">,
): Pace {
  if (target.environment === "disposable") return { playbook, notice: null };
  if (!playbook.gentle)
    return {
      playbook,
      notice: say`probes run at the playbook's full rate (gentle: false) on a ${target.environment} cluster`,
    };
  const { members, kube } = target.connection();
  const countWrites = (probe: ProbeSpec): number => {
    const kind = registry.probes.find(({ id }) => id === probe.type);
    const perEndpoint = kind?.writes ?? 0;
    if (kind?.rows === "per-member") return perEndpoint * members.length;
    if (kind?.rows === "per-server") return perEndpoint * (kube?.servers.length ?? 1);
    return perEndpoint;
  };
  const { probes, sentinel } = playbook;
  const writes = probes.reduce((sum, probe) => sum + countWrites(probe), sentinel === null ? 0 : 1);
  // All writers share one interval, so that the sentinel can reuse a probe's writes.
  const writeMs = Math.ceil((writes * 1000) / MAX_WRITES_PER_SECOND);
  const slowDown = (probe: ProbeSpec): ProbeSpec => ({
    ...probe,
    everyMs: Math.max(
      probe.everyMs,
      GENTLE_EVERY_MS[probe.type] ?? GENTLE_POLL_MS,
      countWrites(probe) === 0 ? 0 : writeMs,
    ),
  });
  return {
    playbook: {
      ...playbook,
      probes: probes.map(slowDown),
      sentinel:
        sentinel === null ? null : { ...sentinel, everyMs: Math.max(sentinel.everyMs, writeMs) },
    },
    notice: say`probes are throttled on a ${target.environment} cluster to ${MAX_WRITES_PER_SECOND} writes per second and one check per node per second, so they may miss very short outages; set \`gentle: false\` in the playbook's spec to probe at the full rate`,
  };
}

/**
 * Plan, guards and the first step each read the state once, one after the other. Pacing them would
 * only delay the fault.
 */
const UNPACED_READS = 12;

/**
 * Limits state reads of a shared target to one per second. All waiting callers share the next read,
 * which starts after their request.
 */
export function throttleReads(target: Target, unpaced = UNPACED_READS): Target {
  if (target.sites !== undefined) return wrapSites(target, throttleReads);
  if (target.environment === "disposable") return target;
  const never = new AbortController().signal;
  let lastMs = Number.NEGATIVE_INFINITY;
  let reads = 0;
  let next: Promise<ClusterView> | null = null;
  const readInTurn = async (): Promise<ClusterView> => {
    reads += 1;
    await sleep(reads <= unpaced ? 0 : lastMs + GENTLE_POLL_MS - monoMs(), never);
    next = null;
    lastMs = monoMs();
    return target.readState(never);
  };
  return {
    ...target,
    readState: async (signal) => {
      signal.throwIfAborted();
      next ??= readInTurn();
      return unlessAborted(next, signal);
    },
  };
}
