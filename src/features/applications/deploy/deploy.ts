// Installs the sources of `--deploy` (charts, Kustomize folders or manifests) in order, waits until
// they are ready, and records what now runs.

import type { Deployed, DeployedImage, DeployedSource } from "../../../core/application/deploy.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { Pod } from "../../../core/kube/objects.ts";
import { listContainerStatuses } from "../../../core/kube/pod-status.ts";
import { isSystemNamespace } from "../../../core/kube/workload-status.ts";
import { retryRead } from "../../../core/patient-read.ts";
import { say, type Text } from "../../../text/say.ts";
import { bestEffort } from "../../../util/attempt.ts";
import { wallNow } from "../../../util/clock.ts";
import { isCustomResource, listContainers, type ManifestObject } from "./documents.ts";
import { watchFailures } from "./failures/watch-failures.ts";
import { isSameImage } from "./image-name.ts";
import { installSource, reserveNamespaces } from "./install.ts";
import type { Waiting } from "./readiness.ts";
import type { Rendered } from "./render.ts";
import { createMask, digestObjects, findManifestSecrets } from "./secrets.ts";
import { describeStandIns } from "./stand-ins.ts";
import { awaitReady, explainFailedHook, type WaitContext } from "./wait.ts";

const DEFAULT_WITHIN_MS = 180_000;
/** Nothing tells when an operator has created all of its pods. */
export const OPERATOR_QUIET_MS = 10_000;

export interface DeployContext extends Pick<WaitContext, "findCauses"> {
  readonly kube: KubeClient;
  readonly kubeconfig: string;
  readonly withinMs: number | null;
  readonly isOldRelease?: boolean;
  readonly onProgress: (what: Text) => void;
}

/**
 * Installs the sources, and returns the record of what runs. Throws DEPLOY_FAILED unless every
 * workload of the cluster becomes ready.
 */
export async function deploySources(
  sources: readonly Rendered[],
  given: DeployContext,
  signal: AbortSignal,
): Promise<Deployed> {
  const secrets = listSecrets(sources);
  const context = {
    ...given,
    withinMs: given.withinMs ?? DEFAULT_WITHIN_MS,
    failures: await watchFailures(given.kube, signal),
    mask: (output: string) => createMask(secrets)(output),
  };
  const records: DeployedSource[] = [];
  const installed: ManifestObject[] = [];
  if (sources.some(({ isStandIn }) => isStandIn))
    for (const chart of sources.filter(({ type }) => type === "chart"))
      await reserveNamespaces(chart, context.kube, signal);
  for (const source of sources) {
    context.onProgress(say`deploying ${source.label}`);
    const objects = await installWatched(source, context, signal);
    // A chart may have generated other passwords than when it was first rendered.
    if (source.isStandIn !== true) secrets.push(...findManifestSecrets(objects));
    installed.push(...objects);
    records.push(recordSource(source, objects));
    // The next source may need this one's webhooks. The rest of the cluster may need the next one.
    if (source !== sources.at(-1))
      await awaitReady(context, { concerns: isAmong(objects), quietMs: 0 }, signal);
  }
  const quietMs = installed.some(isCustomResource) ? OPERATOR_QUIET_MS : 0;
  const { pods } = await awaitReady(
    context,
    { concerns: (each) => !isStaleHook(each), quietMs },
    signal,
  );
  return { sources: records, images: listRunningImages(pods, installed) };
}

/** Lists the values to mask. A stand-in's are test values, such as the host in an error. */
export function listSecrets(sources: readonly Rendered[]): string[] {
  return sources.flatMap(({ secrets, isStandIn }) => (isStandIn ? [] : secrets));
}

/**
 * Installs a source while it watches the hooks. helm waits for a chart's hooks, and would not say
 * for minutes that one can't start.
 */
async function installWatched(
  source: Rendered,
  context: WaitContext & { readonly kubeconfig: string },
  signal: AbortSignal,
): Promise<readonly ManifestObject[]> {
  const finished = new AbortController();
  const within = AbortSignal.any([signal, finished.signal]);
  const hooks = source.documents
    .flatMap(({ objects }) => objects)
    .filter(({ metadata }) => metadata.annotations?.["helm.sh/hook"] !== undefined);
  // A hook that failed in an earlier deployment stays until helm replaces it.
  const earlier = await retryRead(() => listHookIds(context.kube, signal), signal);
  const isHook = isAmong(hooks);
  const concerns = (each: Waiting): boolean =>
    isHook(each) && !earlier.has(each.object.metadata.uid);
  const explainHook = (stderr: string) => explainFailedHook(stderr, context, within);
  const installing = installSource(source, { ...context, explainHook }, within);
  const watching = awaitReady(context, { concerns, quietMs: Infinity }, within);
  try {
    return await Promise.race([installing, watching.then(() => installing)]);
  } finally {
    finished.abort();
    await bestEffort(Promise.allSettled([installing, watching]));
  }
}

/** Whether it is a failed hook of an earlier upgrade or rollback. helm has waited for its own. */
function isStaleHook({ object: { metadata }, trouble, pod }: Waiting): boolean {
  const isHelms =
    metadata.annotations?.["helm.sh/hook"] !== undefined &&
    metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"] === undefined;
  return isHelms && (trouble?.type === "failed" || pod?.status?.phase === "Failed");
}

async function listHookIds(kube: KubeClient, signal: AbortSignal): Promise<ReadonlySet<unknown>> {
  const lists = await Promise.all([kube.list("jobs", {}, signal), kube.list("pods", {}, signal)]);
  return new Set(lists.flatMap(({ items }) => items.map(({ metadata }) => metadata.uid)));
}

function isAmong(objects: readonly ManifestObject[]): (waiting: Waiting) => boolean {
  const names = new Set(objects.map(({ metadata }) => metadata.name));
  return ({ object }) => names.has(object.metadata.name);
}

/** Describes an installed source for the run's record, with the digest of its objects. */
export function recordSource(source: Rendered, objects: readonly ManifestObject[]): DeployedSource {
  const { type, label, namespace, chart, release } = source;
  return {
    type,
    path: label,
    namespace,
    ...(chart !== undefined && release !== null && { chart, release }),
    objects: objects.length,
    podOwners: listPodOwners(source, objects),
    ...(source.isStandIn && { standsInFor: describeStandIns(source) }),
    digest: digestObjects(objects),
    at: wallNow().toISOString(),
  };
}

/**
 * Lists the objects that may own pods. helm lists no hooks among the installed objects, and a hook
 * may be a database.
 */
function listPodOwners(
  { documents, namespace }: Rendered,
  installed: readonly ManifestObject[],
): readonly string[] {
  const names = [...installed, ...documents.flatMap(({ objects }) => objects)]
    .filter((object) => isCustomResource(object) || listContainers(object).length > 0)
    .map(({ metadata }) => `${metadata.namespace || namespace}/${metadata.name}`);
  return [...new Set(names)];
}

/** The images of the deployment's pods, without those of the cluster itself. */
export function listRunningImages(
  pods: readonly Pod[],
  objects: readonly ManifestObject[],
): readonly DeployedImage[] {
  const written = objects.flatMap(listContainers).map(({ image }) => String(image));
  const images = pods.flatMap((pod) => {
    const { metadata, spec } = pod;
    const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
    const statuses = listContainerStatuses(pod);
    return containers.flatMap(({ name, image = "" }): readonly DeployedImage[] => {
      const id = statuses.find((each) => each.name === name)?.imageID ?? "";
      const [digest] = /sha256:[0-9a-f]{64}$/.exec(id) ?? [];
      const isOwn =
        !isSystemNamespace(metadata.namespace) || written.some((each) => isSameImage(each, image));
      return isOwn && digest !== undefined ? [{ name: image, digest, isLoaded: false }] : [];
    });
  });
  return [...new Map(images.map((image) => [`${image.name} ${image.digest}`, image])).values()];
}
