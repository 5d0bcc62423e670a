// The assertion `workloads-available`, which checks that workloads have their desired number of
// pods.
import { z } from "zod";
import { type CheckContext, defineAssertion } from "../core/assertion.ts";
import type { KubeClient } from "../core/kube/client.ts";
import { findPreemption } from "../core/kube/eviction/preemptions.ts";
import { objectName, type Pod, type Workload } from "../core/kube/objects.ts";
import { isPodHealthy } from "../core/kube/pod-status.ts";
import { readClues } from "../core/kube/read-clues.ts";
import { findCause } from "../core/kube/shortage-cause.ts";
import { asBeforeField, capByBefore, findAlreadyDown } from "../core/kube/state-before.ts";
import { kubeErrorStatus } from "../core/kube/status.ts";
import {
  capByReadyPods,
  countPodsPermission,
  countReadyPods,
  isFullyAvailable,
  listWorkloads,
  readWorkloadStatus,
  WORKLOAD_KINDS,
  type WorkloadQuery,
  type WorkloadStatus,
} from "../core/kube/workload-status.ts";
import type { AlreadyDown } from "../core/records/down.ts";
import { joinClauses, recordField } from "../core/records/recorded.ts";
import { missingWorkloads, placeText } from "../core/target/obstacles.ts";
import { abbreviateList } from "../text/lists.ts";
import { counted, type Message, say, type Text } from "../text/say.ts";
import { orUnknown } from "../util/attempt.ts";
import { memoize } from "../util/memoize.ts";
import { withKube } from "./kube-read.ts";

/** A preempted pod is replaced when its grace period ends, or sooner. */
const REPLACED_WITHIN_MS = 120_000;
/** Bounds the reads of each poll. */
const MAX_EXPLAINED = 3;

interface NamedStatus extends WorkloadStatus {
  readonly name: string;
  readonly object: Workload;
  readonly wasShort: boolean;
}

/** Asserts that workloads have their desired number of available pods. */
export const workloadsAvailable = defineAssertion({
  id: "workloads-available",
  title: "Workloads are available",
  summary:
    "Checks that every selected Deployment, StatefulSet and DaemonSet has its desired number of available pods, and that its controller has observed the latest spec. Firedrill's own workloads are ignored. Fails if none matches.",
  needs: ["kube"],
  onlyReads: true,
  params: z.strictObject({
    namespace: z.string().min(1).optional().describe("Only in this namespace."),
    name: z.string().min(1).optional().describe("Only workloads with this name."),
    kinds: z
      .array(z.enum(WORKLOAD_KINDS))
      .min(1)
      .default([...WORKLOAD_KINDS])
      .describe("The kinds of workload to check."),
    asBefore: asBeforeField,
  }),
  permissions: ({ namespace, kinds }) => [
    ...kinds.map((on) => ({
      verbs: ["list"] as const,
      on,
      namespace,
      purpose: say`see whether workloads are available`,
    })),
    countPodsPermission(["list"], namespace),
  ],
  obstacle: missingWorkloads,
  check: (context, { namespace, name, kinds, asBefore }) =>
    withKube(context, async (kube) => {
      const alreadyDown = asBefore === true ? context.before?.alreadyDown : undefined;
      const all = await readStatuses(kube, { kinds, namespace, name }, alreadyDown, context);
      if (all.length === 0)
        return {
          ok: false,
          ...recordField(
            "observed",
            say`there are no ${kinds.join(", ")} ${placeText({ namespace, name })}`,
          ),
        };
      const lacking = all.filter((one) => !isFullyAvailable(one));
      if (lacking.length === 0) {
        const whole = all.filter(({ wasShort }) => !wasShort);
        const pods = whole.reduce((sum, { desired }) => sum + desired, 0);
        const short = all.filter(({ wasShort }) => wasShort).map((each) => each.name);
        const seen = joinClauses(
          say`${counted(whole.length, "workload has all of its", "workloads have all of their")} ${counted(pods, "pod")} available`,
          ...(short.length === 0 ? [] : [say`no worse than before: ${abbreviateList(short)}`]),
        );
        return { ok: true, ...recordField("observed", seen) };
      }
      const what: Message = say`${lacking.length} of ${all.length} workloads are not available`;
      const seen = say`${what}: ${abbreviateList(lacking.map(describeStatus), 5)}`;
      const explained = await explainLacking(kube, lacking, context.signal);
      if (explained === null) return { ok: false, ...recordField("observed", seen) };
      const { name: workload, available, why } = explained;
      return {
        ok: false,
        ...recordField("observed", joinClauses(seen, why)),
        shortfall: { workload, available, ...recordField("what", why) },
      };
    }),
});

async function readStatuses(
  kube: KubeClient,
  query: WorkloadQuery,
  alreadyDown: readonly AlreadyDown[] | undefined,
  { baseline, signal }: CheckContext,
): Promise<readonly NamedStatus[]> {
  const found = (await listWorkloads(kube, query, signal)).map(({ kind, object }) => {
    const name = objectName(object);
    const was = findAlreadyDown(alreadyDown, kind, name);
    const status = capByBefore(readWorkloadStatus(kind, object), was);
    return { name, object, wasShort: was !== undefined, ...status };
  });
  // Only a healthy status after a fault needs cross-checking against the pods.
  const needsCrossCheck = baseline !== null && found.every(isFullyAvailable);
  const pods = needsCrossCheck ? await readyPods(kube, query, signal) : null;
  return found.map((each) => {
    const own = pods?.get(each.object.metadata.namespace) ?? [];
    const ready = pods && countReadyPods(own.map(({ metadata }) => metadata.labels ?? {}));
    return { ...each, ...capByReadyPods(each, ready) };
  });
}

/** Ready pods by namespace; null without permission to list them. */
async function readyPods(
  kube: KubeClient,
  { namespace }: WorkloadQuery,
  signal: AbortSignal,
): Promise<ReadonlyMap<string | undefined, readonly Pod[]> | null> {
  try {
    const { items } = await kube.list<Pod>(
      "pods",
      namespace === undefined ? {} : { namespace },
      signal,
    );
    return Map.groupBy(items.filter(isPodHealthy), ({ metadata }) => metadata.namespace);
  } catch (error) {
    if (kubeErrorStatus(error)?.code === 403) return null;
    throw error;
  }
}

/**
 * The cluster's reason for one of the workloads with the fewest pods. It only adds detail, so a
 * failed read is left out.
 */
async function explainLacking(
  kube: KubeClient,
  lacking: readonly NamedStatus[],
  signal: AbortSignal,
): Promise<(NamedStatus & { readonly why: Text }) | null> {
  const readOnce = memoize((namespace: string) =>
    readClues(kube, { namespace, cached: true }, signal),
  );
  const emptiest = lacking.toSorted((a, b) => a.available - b.available).slice(0, MAX_EXPLAINED);
  for (const status of emptiest) {
    const { namespace = "", name } = status.object.metadata;
    const clues = (await readOnce(namespace))(status.object);
    const why = findCause({ ...clues, wanted: status.desired })?.text;
    if (why === undefined) continue;
    const waiting = clues.pods?.find((pod) => !isPodHealthy(pod));
    const sinceMs = Date.parse(waiting?.metadata.creationTimestamp ?? "") - REPLACED_WITHIN_MS;
    const preemptedAtMs = await orUnknown(
      findPreemption(kube, { namespace, name }, sinceMs, signal),
    );
    if (preemptedAtMs === null) return { ...status, why };
    return { ...status, why: joinClauses(say`a pod of higher priority preempted its pod`, why) };
  }
  return null;
}

function describeStatus({ name, available, desired, observed }: NamedStatus): Message {
  const what: Message = say`${name} ${available} of ${desired}`;
  return observed
    ? what
    : say`${what} (${say`the workload's controller has not seen the latest spec yet`})`;
}
