// The drill `rolling-restart`, which shows whether requests fail while pods are replaced. Here, a
// "worker" is a workload without a Service, and a "store" is one that may keep data.

import { z } from "zod";
import {
  SELECTION_HELP,
  selectionField,
  withoutKind,
} from "../../../../core/application/selection.ts";
import { findStateSign, hasOperator } from "../../../../core/application/state-sign.ts";
import {
  type AppWorkload,
  READ_APPLICATION,
  readApplication,
} from "../../../../core/application/workloads.ts";
import { defineDrill, type Proof, type ReadContext } from "../../../../core/drill.ts";
import { createError } from "../../../../core/errors.ts";
import { duration } from "../../../../core/fields.ts";
import { objectName, type Pod } from "../../../../core/kube/objects.ts";
import { opPermissions } from "../../../../core/operations/index.ts";
import {
  isStuck,
  listUnfinished,
  restartedName,
  type UnfinishedRollout,
} from "../../../../core/operations/workloads.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import { asFingerprint } from "../../../../drills/shared/as-fingerprint.ts";
import { LIST_WITHIN_MS, requireKube } from "../../../../drills/shared/kube/kube.ts";
import { unproved } from "../../../../drills/shared/unproved.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { counted, say } from "../../../../text/say.ts";
import { formatDuration } from "../../../../util/duration.ts";

type Fingerprint = { readonly oldPods: readonly string[] };

/** Replaces every pod of some workloads, as a release does. */
export const rollingRestart = defineDrill({
  id: "rolling-restart",
  scenario: "change",
  title: "Restart workloads",
  summary:
    "Restarts workloads as `kubectl rollout restart` does, four at a time, on a disposable cluster. An operator's pods are deleted one at a time instead. Shows whether requests fail during a release.",
  needs: ["kube"],
  blastRadius: "none",
  watchers: ["customers"],
  params: z.strictObject({
    workloads: selectionField()
      .default("all")
      .describe(`Which of the workloads behind a Service: ${SELECTION_HELP}`),
    includeWorkers: z
      .boolean()
      .optional()
      .describe(
        "Also restart workloads without a Service, restart databases after their clients, and stop waiting for pods that keep crashing. Off by default.",
      ),
    timeout: duration().prefault("5m").describe("Time limit for all rollouts together."),
  }),
  effect: "Each workload has all of its replicas, and none of its old pods exists any more.",
  undoes: "Nothing: the new pods differ from the old ones at most by the annotation restartedAt.",
  permissions: () => [...READ_APPLICATION, ...opPermissions({ op: "kube.restart" })],
  proveAfter: "break",
  proves: "event",
  prepare: async (context, params) => {
    if (context.target.environment !== "disposable")
      throw createError(
        "GUARD_REFUSED",
        say`rolling-restart runs only on disposable clusters, because a rollout that gets stuck can't be undone`,
        say`deploy the application to one: --target kind --deploy PATH`,
      );
    const found = await readApplication(
      requireKube(context),
      params.workloads,
      context.signal,
      params,
    );
    const restartable = found.filter(canRestart);
    if (restartable.length === 0)
      throw createError(
        "NOTHING_PICKED",
        say`no controller would replace the pods of ${abbreviateList(found.map(({ name }) => name))}`,
        say`choose workloads that are not paused, and whose update strategy replaces all pods`,
      );
    return {
      workloads: restartable.map((workload) => {
        const { controller } = workload;
        const plain =
          controller === undefined ? withoutKind(workload.name) : objectName(controller.object);
        const [namespace = "", name = ""] = plain.split("/");
        const resource = controller?.kind ?? ("pods" as const);
        const part = params.includeWorkers === true ? findPart(workload) : undefined;
        const alias = workload.name !== plain && { alias: workload.name };
        return { resource, namespace, name, ...alias, ...(part && { part }) };
      }),
      uids: restartable
        .filter((each) => findPart(each) !== "worker")
        .flatMap(({ pods }) => pods.map(({ metadata }) => metadata.uid ?? "")),
    };
  },
  plan: ({ workloads }, { timeout, includeWorkers }) => ({
    breaks: [
      {
        op: "kube.restart",
        workloads,
        timeoutMs: timeout,
        ...(includeWorkers === true && { endsAtCrashLoop: true }),
      },
    ],
    recovers: [],
    undo: [],
    cleanup: [],
    membersDown: [],
    output: { workloads: workloads.map(({ namespace, name }) => `${namespace}/${name}`) },
  }),
  fingerprint: async (context: ReadContext, { uids }): Promise<Fingerprint> => {
    const query = { deadlineMs: LIST_WITHIN_MS };
    const { items } = await requireKube(context).list<Pod>("pods", query, context.signal);
    const old = items.filter(({ metadata }) => uids.includes(metadata.uid ?? ""));
    const running = old.filter(({ status }) => status?.phase === "Running");
    return { oldPods: running.map(objectName) };
  },
  prove: (before, after, { workloads }, [evidence = null], { timeout }) => {
    const unfinished = listUnfinished(evidence);
    const workers = workloads.filter(({ part }) => part === "worker").map(restartedName);
    const worst =
      unfinished.find(isStuck) ?? unfinished.find(({ workload }) => !workers.includes(workload));
    if (worst !== undefined) return explainUnfinished(worst, timeout);
    const [was, is] = [asFingerprint<Fingerprint>(before), asFingerprint<Fingerprint>(after)];
    if (is.oldPods.length > 0) return unproved(say`still there: ${abbreviateList(is.oldPods, 5)}`);
    if (workers.length === workloads.length) return proveWorkers(workers, unfinished, timeout);
    if (was.oldPods.length === 0) return unproved(say`no pod ran before the restart`);
    const because = say`replaced ${counted(was.oldPods.length, "pod")}: ${abbreviateList(was.oldPods, 5)}`;
    return { proved: true, ...recordField("because", because) };
  },
});

function canRestart({ controller, pods }: AppWorkload): boolean {
  // Nothing replaces a bare pod, or an operator's task.
  if (controller === undefined)
    return pods.every(
      (pod) => hasOperator(pod) && (pod.spec?.restartPolicy ?? "Always") === "Always",
    );
  const { paused = false, updateStrategy } = controller.object.spec ?? {};
  const keepsOldPods =
    updateStrategy?.type === "OnDelete" || (updateStrategy?.rollingUpdate?.partition ?? 0) > 0;
  return !paused && !keepsOldPods;
}

/** Classifies a workload, so that the restart can take stores after their clients. */
function findPart(workload: AppWorkload): "worker" | "store" | undefined {
  if (workload.services.length === 0) return "worker";
  return ["volume", "store", "StatefulSet"].includes(findStateSign(workload)) ? "store" : undefined;
}

/**
 * Proves the restart of workers from the operation's evidence. Their old pods may still be
 * stopping, but the operation saw their new ones ready.
 */
function proveWorkers(
  workers: readonly string[],
  unfinished: readonly UnfinishedRollout[],
  ms: number,
): Proof {
  const done = workers.filter((name) => !unfinished.some(({ workload }) => workload === name));
  const [first] = unfinished;
  if (done.length === 0 && first !== undefined) return explainUnfinished(first, ms);
  return {
    proved: true,
    ...recordField("because", say`replaced the pods of ${abbreviateList(done, 5)}`),
  };
}

function explainUnfinished({ workload, reason, message }: UnfinishedRollout, ms: number): Proof {
  const limit = formatDuration(ms);
  if (reason === "crashing")
    return { ...unproved(say`pods of ${workload} keep crashing`), failed: true };
  if (reason === "unready")
    return {
      ...unproved(say`the new pods of ${workload} did not become ready within ${limit}`),
      failed: true,
    };
  return unproved(
    reason === "unschedulable"
      ? say`no node has room for a new pod of ${workload} (${message}); add a worker with --config, or let the rollout stop an old pod first`
      : say`the rollout of ${workload} was still under way after ${limit}; raise the step's timeout`,
  );
}
