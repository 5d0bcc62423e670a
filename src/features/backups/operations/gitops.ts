// Rebuilds deleted namespaces through Argo CD or Flux.

import { retryingCall } from "../../../clients/kube/retry.ts";
import { type Applier, findAppliers } from "../../../core/backup/gitops.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import { findCondition, KUBE_RESOURCES, objectName } from "../../../core/kube/objects.ts";
import {
  isFullyAvailable,
  listWorkloads,
  readWorkloadStatus,
  WORKLOAD_KINDS,
} from "../../../core/kube/workload-status.ts";
import type { OpOf } from "../../../core/operations/index.ts";
import { say } from "../../../text/say.ts";
import { monoMs, sleep } from "../../../util/clock.ts";
import {
  type RestoredItem,
  type RestoreSummary,
  restoredItem,
  summarizeRestore,
} from "../core/restored.ts";
import { isOwned, listObjects, readKept } from "./kept-objects.ts";

const POLL_EVERY_MS = 1000;
/** Retry interval. A failed sync may have depended on another one. */
const RETRY_MS = 15_000;

type Progress = { readonly state: "unasked" | "working" | "done" | "failed"; readonly why: string };

export async function rebuildFromGit(
  op: OpOf<"kube.rebuildFromGit">,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<RestoreSummary> {
  const [startedMs, namespaces] = [monoMs(), op.kept.map(({ namespace }) => namespace)];
  const asked = new Map<string, { readonly token: string; readonly atMs: number }>();
  const round = async (
    inner: AbortSignal,
  ): Promise<{
    readonly appliers: readonly Applier[];
    readonly waiting: readonly RestoredItem[];
  }> => {
    const appliers = await findAppliers(kube, namespaces, inner);
    const waiting: RestoredItem[] = [];
    for (const applier of appliers) {
      const last = asked.get(applier.name);
      const { state, why } = syncProgress(applier, last?.token);
      if (state === "done") continue;
      waiting.push(restoredItem(applier.name, "missing", say`not applied: ${why}`));
      if (state === "working" || (last !== undefined && monoMs() - last.atMs < RETRY_MS)) continue;
      const token = `${op.tag}-${Math.round(monoMs())}`;
      const { name, namespace = "" } = applier.object.metadata;
      await kube.patch(applier.resource, name, request(applier, token), { namespace }, inner);
      asked.set(applier.name, { token, atMs: monoMs() });
    }
    return { appliers, waiting: [...waiting, ...(await findUnavailable(namespaces, kube, inner))] };
  };
  let seen = await retryingCall(say`rebuilding from git`, signal, round);
  while (seen.waiting.length > 0 && monoMs() - startedMs < op.timeoutMs) {
    await sleep(POLL_EVERY_MS, signal);
    seen = await retryingCall(say`rebuilding from git`, signal, round);
  }
  const about = {
    of: "git",
    source: seen.appliers.map(({ name }) => name).join(", "),
    takenAt: null,
    tookMs: monoMs() - startedMs,
  } as const;
  const [inGit, waiting] = [
    new Set(seen.appliers.flatMap(({ applies }) => applies)),
    new Set(seen.waiting.map(({ what }) => what)),
  ];
  const things: RestoredItem[] = [];
  for (const { namespace, file } of op.kept) {
    const present = new Set(
      (await listObjects(namespace, kube, signal))
        .filter((each) => !isOwned(each))
        .map(({ what }) => what),
    );
    for (const { what } of readKept(file).filter(
      (each) => !isOwned(each) && !waiting.has(each.what),
    )) {
      if (present.has(what)) things.push(restoredItem(what, "back"));
      else
        things.push(
          restoredItem(
            what,
            "missing",
            inGit.has(what)
              ? say`the object is defined in git, but was not applied`
              : say`it is not in git`,
          ),
        );
    }
  }
  return summarizeRestore(about, [...things, ...seen.waiting], op.ignore);
}

function request({ resource, object }: Applier, token: string): Readonly<Record<string, unknown>> {
  if (resource !== "applications.argoproj.io")
    return {
      metadata: {
        annotations: {
          "reconcile.fluxcd.io/requestedAt": token,
          "reconcile.fluxcd.io/forceAt": token,
        },
      },
    };
  const sync = { syncOptions: object.spec?.syncPolicy?.syncOptions };
  return {
    operation: {
      initiatedBy: { username: "firedrill" },
      info: [{ name: "Firedrill", value: token }],
      sync,
    },
  };
}

/**
 * Reads how far Argo CD or Flux has got. Only a status for our own request counts, since an older
 * one still reports success.
 */
export function syncProgress({ resource, object }: Applier, token: string | undefined): Progress {
  if (resource === "applications.argoproj.io") {
    const { phase = "", message = "", operation } = object.status?.operationState ?? {};
    const isOurs =
      token !== undefined && operation?.info?.some(({ value }) => value === token) === true;
    const why = message || phase;
    if (object.operation !== undefined) return { state: "working", why };
    if (!isOurs) return { state: "unasked", why };
    return { state: phase === "Succeeded" ? "done" : "failed", why };
  }
  const { status, message: why = "" } = findCondition(object, "Ready") ?? {};
  if (token === undefined) return { state: "unasked", why };
  if (object.status?.lastHandledReconcileAt !== token || status === "Unknown")
    return { state: "working", why };
  return { state: status === "True" ? "done" : "failed", why };
}

async function findUnavailable(
  namespaces: readonly string[],
  kube: KubeClient,
  signal: AbortSignal,
): Promise<readonly RestoredItem[]> {
  const lists = await Promise.all(
    namespaces.map((namespace) =>
      listWorkloads(kube, { kinds: WORKLOAD_KINDS, namespace }, signal),
    ),
  );
  return lists.flat().flatMap(({ kind, object }) => {
    const status = readWorkloadStatus(kind, object);
    const why = say`${status.available} of ${status.desired} pods are available`;
    return isFullyAvailable(status)
      ? []
      : [restoredItem(`${KUBE_RESOURCES[kind].kind} ${objectName(object)}`, "missing", why)];
  });
}
