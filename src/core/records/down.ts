// Workloads, nodes and Services that were down before a run, and those that are down only after it.
import { abbreviateList } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import type { WorkloadKind } from "../kube/workload-status.ts";
import type { FromMessage } from "./recorded.ts";

/** A workload, node or Service, as it was before the first fault. */
export interface Working {
  readonly kind: WorkloadKind | "nodes" | "services";
  /** "shop/web", or a node's name. */
  readonly name: string;
  /** Available pods; 1 for a node or a Service. */
  readonly had: number;
  readonly generation?: number | undefined;
  readonly selector?: Readonly<Record<string, string>>;
  /** A fault of the run hit this node. */
  readonly isVictim?: true;
}

/** A workload or node that was short of pods, not ready or cordoned before the first fault. */
export interface AlreadyDown {
  readonly kind: WorkloadKind | "nodes";
  readonly name: string;
  /** Available pods that don't keep crashing. A cordoned node that is ready has 1 of 1. */
  readonly had: number;
  readonly wanted: number;
}

export interface StillDown {
  /** Causes come before their consequences. */
  readonly found: readonly (FromMessage & { readonly name: string; readonly what: string })[];
  /** Those that didn't fit into `found`. */
  readonly more: number;
  /** The run didn't wait for a recovery, or its playbook accepts a lasting outage. */
  readonly isExcused?: true;
}

/** Why a workload lacked pods when a check failed. By the run's end, that may have been repaired. */
export interface Shortfall extends FromMessage {
  /** "shop/web". */
  readonly workload: string;
  readonly available: number;
  readonly what: string;
}

/** A list such as "node w-2 (cordoned), shop/cart (0 of 1 pods)". */
export function describeAlreadyDown(all: readonly AlreadyDown[]): Text {
  return abbreviateList(
    all.map(({ kind, name, had, wanted }) => {
      if (kind !== "nodes") return say`${name} (${had} of ${wanted} pods)`;
      return had === 0 ? say`node ${name} (not ready)` : say`node ${name} (cordoned)`;
    }),
    5,
  );
}

export function describeDown(was: Working, has: number, cause: Text | null): Text {
  const what = describeState(was, has);
  return cause === null ? what : say`${what}: ${cause}`;
}

function describeState({ kind, name, had }: Working, has: number): Text {
  if (kind === "nodes") return say`node ${name} is still not ready`;
  if (kind === "services") return say`Service ${name} has no pod left`;
  return say`workload ${name} is still down (${has} of ${had} pods available)`;
}
