// Finds the workloads that Firedrill spares wherever it picks pods by itself.

import { z } from "zod";
import { abbreviateList } from "../../text/lists.ts";
import { type Message, say } from "../../text/say.ts";
import { createError } from "../errors.ts";
import { readWorkloadStatus } from "../kube/workload-status.ts";
import { parseSelection } from "./selection.ts";
import { findStateSign } from "./state-sign.ts";
import type { StateSign } from "./workload-traits.ts";
import type { AppWorkload } from "./workloads.ts";

/** The reason that losing a pod could cost a workload its data or its only replica. */
export type Fragility = Exclude<StateSign, "none"> | "one-replica" | "DaemonSet" | "protected";

/**
 * Autoscalers obey these annotations, but the Eviction API doesn't. A duration such as "4h" counts
 * even after it has run out, so that a plan and its run spare the same pods.
 */
const DO_NOT_EVICT = {
  "karpenter.sh/do-not-disrupt": /^(?:true|(?:[\d.]+[a-zµ]+)+)$/,
  "karpenter.sh/do-not-evict": /^true$/,
  "cluster-autoscaler.kubernetes.io/safe-to-evict": /^false$/,
};

export const spareFragileField = z
  .boolean()
  .optional()
  .describe(
    "With workloads: spare stores, pods that may hold data and single replicas, unless `workloads` has their names. On by default, except on a disposable cluster.",
  );

/** Returns why a workload is spared. Undefined if it is sturdy, named, or not selected anyway. */
export function findFragility(workload: AppWorkload, selected: string): Fragility | undefined {
  const { includes, names } = parseSelection(selected);
  return includes(workload.name) && !names(workload.name) ? judgeFragility(workload) : undefined;
}

/** Returns why Firedrill never picks a pod of this workload by itself. Undefined if it may. */
export function judgeFragility(workload: AppWorkload): Fragility | undefined {
  const sign = findStateSign(workload);
  if (sign !== "none") return sign;
  const { controller, pods } = workload;
  if (controller?.kind === "daemonsets") return "DaemonSet";
  // A single replica has two pods during a rollout.
  const desired = controller && readWorkloadStatus(controller.kind, controller.object).desired;
  if (Math.min(pods.length, desired ?? Infinity) < 2) return "one-replica";
  const isProtected = pods.some(({ metadata }) =>
    Object.entries(DO_NOT_EVICT).some(([name, value]) =>
      value.test(metadata.annotations?.[name] ?? ""),
    ),
  );
  return isProtected ? "protected" : undefined;
}

export function describeFragility(fragility: Fragility): Message {
  const reasons: Record<Fragility, Message> = {
    volume: say`it has a data volume`,
    store: say`it is a store`,
    StatefulSet: say`it is a StatefulSet`,
    emptyDir: say`it may keep data in an emptyDir`,
    unknown: say`no plain Deployment manages it`,
    DaemonSet: say`it has one pod on each node`,
    protected: say`an annotation asks not to evict it`,
    "one-replica": say`it has one replica`,
  };
  return reasons[fragility];
}

/** Drops the spared workloads, with a plan's note for each. Throws NOTHING_PICKED if none is left. */
export function spareFragile(
  workloads: readonly AppWorkload[],
  selected: string,
): { readonly sturdy: readonly AppWorkload[]; readonly spared: readonly Message[] } {
  const sturdy = workloads.filter((each) => findFragility(each, selected) === undefined);
  const spared = workloads.flatMap((each) => {
    const fragility = findFragility(each, selected);
    return fragility === undefined ? [] : [say`${each.name} (${describeFragility(fragility)})`];
  });
  if (sturdy.length > 0) return { sturdy, spared };
  throw createError(
    "NOTHING_PICKED",
    say`every selected workload is spared: ${abbreviateList(spared, 10)}`,
    say`name those that may lose a pod, for example with --set workloads=${workloads[0]?.name ?? ""}`,
  );
}
