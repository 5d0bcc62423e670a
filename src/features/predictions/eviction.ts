// Estimates how long after a node is lost Kubernetes evicts its pods, by the rules of the node
// lifecycle controller. `plan --predict` uses this for the time until a workload is back.
import { tolerates } from "../../core/target/obstacles.ts";
import { isOlderMinor } from "../../core/versions.ts";
import { parseDuration } from "../../util/duration.ts";
import { nodeZone, type SourceNode, type SourcePod } from "./cluster.ts";
import { UNREACHABLE } from "./copy/objects.ts";

export type Range = readonly [from: number, to: number];

export interface Timers {
  readonly graceMs: number;
  readonly checkEveryMs: number;
  /** Nodes a second, in a healthy zone and in a large unhealthy one. */
  readonly rate: number;
  readonly slowRate: number;
  readonly largeZone: number;
  readonly unhealthyShare: number;
}

/** A kubelet renews its lease this often, so its last heartbeat may be this old at the fault. */
const HEARTBEAT_MS = 10_000;
/** A new controller manager waits for the lease, and then starts every grace period again. */
const TAKEOVER_MS = 20_000;
const MIN_UNHEALTHY_NODES = 3;
const EXCLUDED = "node.kubernetes.io/exclude-disruption";

/**
 * Reads the eviction timers from the controller manager's flags, or else the release's defaults.
 */
export function readTimers(flags: Readonly<Record<string, string>>, version: string): Timers {
  const number = (flag: string, usual: number): number => {
    const value = Number(flags[flag] ?? usual);
    return Number.isFinite(value) ? value : usual;
  };
  return {
    graceMs:
      parseDuration(flags["node-monitor-grace-period"] ?? "") ??
      (isOlderMinor(version, "1.32") ? 40_000 : 50_000),
    checkEveryMs: parseDuration(flags["node-monitor-period"] ?? "") ?? 5000,
    rate: number("node-eviction-rate", 0.1),
    slowRate: number("secondary-node-eviction-rate", 0.01),
    largeZone: number("large-cluster-size-threshold", 50),
    unhealthyShare: number("unhealthy-zone-threshold", 0.55),
  };
}

/** When each lost node gets the taint that evicts. Null where Kubernetes stops evicting. */
export function timeTaints(
  lost: readonly SourceNode[],
  all: readonly SourceNode[],
  timers: Timers,
  losesLeader: boolean,
): ReadonlyMap<string, Range | null> {
  const gone = new Set(lost);
  const isDown = (node: SourceNode): boolean => gone.has(node) || !node.isReady;
  const counted = all.filter(({ labels }) => !(EXCLUDED in labels));
  const zones = Map.groupBy(counted, zoneKey);
  const isAllDown = counted.length > 0 && counted.every(isDown);
  const findRate = (zone: readonly SourceNode[]): number => {
    const down = zone.filter(isDown).length;
    const isUnhealthy =
      down >= MIN_UNHEALTHY_NODES &&
      down < zone.length &&
      down / zone.length >= timers.unhealthyShare;
    if (!isUnhealthy) return isAllDown ? 0 : timers.rate;
    return zone.length > timers.largeZone ? timers.slowRate : 0;
  };
  const fromMs = Math.max(0, timers.graceMs - HEARTBEAT_MS);
  // One check sees the last heartbeat, one that it is too old, and the next one taints the node.
  const noticedMs = timers.graceMs + 3 * timers.checkEveryMs + (losesLeader ? TAKEOVER_MS : 0);
  return new Map(
    [...Map.groupBy(lost, zoneKey)].flatMap(([key, own]) => {
      const rate = findRate(zones.get(key) ?? []);
      const range: Range | null =
        rate <= 0 ? null : [fromMs, noticedMs + (1000 * (own.length - 1)) / rate];
      return own.map(({ name }) => [name, range] as const);
    }),
  );
}

function zoneKey(node: SourceNode): string {
  return `${node.labels["topology.kubernetes.io/region"] ?? ""}/${nodeZone(node) ?? ""}`;
}

/** How long a pod stays on a silent node. The first toleration that matches counts. */
export function toleratedMs({ rules }: SourcePod): number {
  const toleration = rules.tolerations?.find((each) => tolerates(each, UNREACHABLE));
  if (toleration === undefined) return 0;
  return 1000 * Math.max(0, toleration.tolerationSeconds ?? Number.POSITIVE_INFINITY);
}
