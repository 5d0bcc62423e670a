// Renders the sources of `--deploy` (charts, Kustomize folders or manifests), and finds all that is
// wrong with them before there is a cluster.

import type { DeploySource, DeploySpec, ImageMap } from "../../../core/application/deploy.ts";
import { isSystemNamespace } from "../../../core/kube/workload-status.ts";
import type { NeededProgram } from "../../../system/requirements.ts";
import { say } from "../../../text/say.ts";
import { isCustomResource, listAllObjects, listContainers } from "./documents.ts";
import { hasMovingTag, isSameImage, repositoryName } from "./image-name.ts";
import { findMissing } from "./missing/find-missing.ts";
import type { SetUpProblem } from "./problems.ts";
import { type Rendered, renderSource, resolveSource } from "./render.ts";
import { findUnmatchedImages, replaceImages } from "./replace-images.ts";
import { checkStandIns, toStandIn } from "./stand-ins.ts";

export interface PrepareOptions {
  readonly cwd: string;
  readonly kubeVersion: string | null;
  /** The text of the configuration, if the cluster doesn't exist yet and so has only these sources. */
  readonly kindConfig: string | null;
}

/** One release. Its `replaceImages` map to the names under which the nodes have the images. */
export interface Release extends DeploySpec {
  /** The mapping for this many first `sources`, which belong to the other release too. */
  readonly shared?: { readonly count: number; readonly replaceImages: ImageMap };
}

export interface PreparedSources {
  readonly sources: readonly Rendered[];
  readonly problems: readonly SetUpProblem[];
  /** The missing things that need not stop a pod. */
  readonly warnings: readonly SetUpProblem[];
}

const PROGRAMS = {
  kubectl: say`install kubectl (https://kubernetes.io/docs/tasks/tools/) and put it on PATH`,
  helm: say`install Helm (https://helm.sh/docs/intro/install/) and put it on PATH`,
};

export function listNeededPrograms(spec: DeploySpec, cwd: string): readonly NeededProgram[] {
  const types = [...listStandIns(spec), ...spec.sources, ...(spec.upgradeFrom ?? [])].map(
    (source) => resolveSource(source, cwd).type,
  );
  const names = new Set(types.map((type) => (type === "chart" ? "helm" : "kubectl")));
  return [...names].map((name) => ({ name, neededBy: "--deploy", advice: PROGRAMS[name] }));
}

/**
 * Whether the sources bring a Service or workload outside the system's namespaces. A network plugin
 * alone doesn't, so its cluster still needs the sample workloads.
 */
export function hasApplication(sources: readonly Rendered[]): boolean {
  return sources.some(({ namespace, documents }) =>
    listAllObjects(documents).some(
      (object) =>
        (object.kind === "Service" || listContainers(object).length > 0) &&
        !isSystemNamespace(object.metadata.namespace ?? namespace),
    ),
  );
}

/**
 * Whether a pod of these sources may run on a tainted node. An operator's pods may, and so may
 * those of a chart that isn't rendered yet.
 */
export function mayTolerateTaints(sources: readonly Rendered[]): boolean {
  return (
    sources.length === 0 ||
    sources
      .filter(({ isStandIn }) => isStandIn !== true)
      .some(
        ({ documents }) =>
          documents.length === 0 ||
          documents.some(
            ({ text, objects }) =>
              /tolerations|nodeName/.test(text) || objects.some(isCustomResource),
          ),
      )
  );
}

export async function prepareSources(
  spec: Release,
  { cwd, kubeVersion, kindConfig }: PrepareOptions,
  signal: AbortSignal,
): Promise<PreparedSources> {
  const isNewCluster = kindConfig !== null;
  const { replaceImages: own = {}, shared = { count: 0, replaceImages: {} } } = spec;
  const render = async (source: DeploySource, followsOthers: boolean, images: ImageMap) => {
    const options = { cwd, kubeVersion, followsOthers };
    const written = await renderSource(resolveSource(source, cwd), options, signal);
    return { written, edited: await replaceImages(written, images, options, signal) };
  };
  const [standIns, rendered] = await Promise.all([
    Promise.all(listStandIns(spec).map((source) => render(source, false, {}))),
    Promise.all(
      spec.sources.map((source, index) =>
        render(
          source,
          index > 0 || !isNewCluster,
          index < shared.count ? shared.replaceImages : own,
        ),
      ),
    ),
  ]);
  const sources = [
    ...standIns.map(({ written }) => toStandIn(written)),
    ...rendered.map(({ edited }) => edited),
  ];
  const isComplete = isNewCluster && sources.every(({ documents }) => documents.length > 0);
  const isUpgrade = (spec.upgradeFrom?.length ?? 0) > 0;
  const missing = findMissing(sources, {
    kubeVersion,
    kindConfig,
    images: spec.images,
    isUpgrade,
  });
  const problems = [
    ...sources.flatMap((source) => source.problems),
    ...findUnmatchedImages(
      rendered.slice(shared.count).map(({ written }) => written),
      own,
    ),
    ...checkStandIns(sources, Boolean(spec.seal)),
    ...sources.flatMap((source) => checkPullPolicies(source, spec.images)),
    ...missing.filter(({ isCertain }) => isCertain),
    ...(isComplete && spec.needsService === true
      ? checkServices(sources.slice(standIns.length))
      : []),
  ];
  return { sources, problems, warnings: missing.filter(({ isCertain }) => !isCertain) };
}

/** Stand-ins share the namespace of the application, which is the last source. */
function listStandIns({ standIns = [], sources }: DeploySpec): readonly DeploySource[] {
  const namespace = sources.at(-1)?.namespace ?? null;
  return standIns.map((path) => ({ path, namespace, release: null, values: [], set: [] }));
}

/**
 * Finds containers that would pull an image that `--load-image` loaded. A node that pulls a loaded
 * image fails, or drills another build than the job's.
 */
function checkPullPolicies(
  { label, documents }: Rendered,
  loaded: readonly string[],
): readonly SetUpProblem[] {
  return listAllObjects(documents).flatMap((object) =>
    listContainers(object).flatMap(({ image, imagePullPolicy }) => {
      if (typeof image !== "string" || !loaded.some((name) => isSameImage(name, image))) return [];
      const isAlwaysPulled = (imagePullPolicy ?? (hasMovingTag(image) && "Always")) === "Always";
      if (!isAlwaysPulled) return [];
      return {
        what: say`${object.kind} "${object.metadata.name}" in "${label}" always pulls "${image}", so it would ignore the loaded image`,
        advice: say`set imagePullPolicy to IfNotPresent, or use ${`--replace-image ${repositoryName(image)}=${image}`} instead of --load-image`,
      };
    }),
  );
}

function checkServices(sources: readonly Rendered[]): readonly SetUpProblem[] {
  const objects = sources.flatMap(({ documents }) => listAllObjects(documents));
  // An operator may create Services for its custom resources.
  const mayServe = objects.some((object) => object.kind === "Service" || isCustomResource(object));
  if (mayServe || sources.length === 0) return [];
  return [
    {
      what: say`there is no Service in "${sources.map(({ label }) => label).join(", ")}", so there is nothing to send requests to`,
      advice: say`add a Service in front of each workload that takes requests`,
    },
  ];
}
