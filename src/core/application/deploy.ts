// A team's own application on a disposable cluster: what to deploy, and the record of it.
import { FiredrillError } from "../errors.ts";

/** Manifests, a Kustomize folder or a Helm chart. Paths are absolute or start at the cwd. */
export interface DeploySource {
  readonly path: string;
  /** For objects that name none; null means "default". */
  readonly namespace: string | null;
  /** A chart's release; null uses the chart's name. */
  readonly release: string | null;
  /** A chart's values files. */
  readonly values: readonly string[];
  /** A chart's values, as `helm --set` takes them. */
  readonly set: readonly string[];
}

/** Maps an image's name in the manifests to an image that the team built. */
export type ImageMap = Readonly<Record<string, string>>;

/** Pods of a sealed cluster reach nothing outside it but `allowedHosts`. */
export interface Seal {
  readonly allowedHosts: readonly string[];
}

/** Null means unsealed. Undefined means that no flag or setting chose, so the default applies. */
export type SealChoice = Seal | null | undefined;

export interface DeploySpec {
  /** Files or folders of manifests that replace what only the team's own clusters have. */
  readonly standIns?: readonly string[];
  /** Deployed in this order. */
  readonly sources: readonly DeploySource[];
  /**
   * The old release, which the set-up installs. Each of these stands in for one of the last
   * `sources`, in order, and a null namespace or release is that one's. Earlier sources, such as an
   * ingress controller, belong to both releases.
   */
  readonly upgradeFrom?: readonly DeploySource[];
  /** Images of the local Docker, or archives of images. */
  readonly images: readonly string[];
  readonly replaceImages?: ImageMap;
  /** The same for `upgradeFrom`, which never gets the new release's images. */
  readonly replaceOldImages?: ImageMap;
  readonly seal?: SealChoice;
  /** Time without progress after which pods count as stuck; null uses the default. */
  readonly withinMs: number | null;
  /** The playbooks send requests to Services, so a deployment without one is a mistake. */
  readonly needsService?: true;
}

export const DEPLOY_FLAGS = [
  "deploy",
  "values",
  "helm-set",
  "release",
  "namespace",
  "load-image",
  "replace-image",
  "allow-host",
  "unsealed",
  "sealed",
  "deploy-timeout",
] as const;

export const UPGRADE_FLAGS = [
  "upgrade-from",
  "from-values",
  "from-helm-set",
  "from-replace-image",
] as const;

export const NOTHING_TO_DEPLOY: DeploySpec = { sources: [], images: [], withinMs: null };

export function deploysAnything(spec: DeploySpec | undefined): spec is DeploySpec {
  if (spec === undefined) return false;
  const { sources, images, standIns = [], replaceImages, seal } = spec;
  return (
    sources.length + images.length + standIns.length > 0 || (replaceImages ?? seal) !== undefined
  );
}

/** Each part of `flags` that is given replaces the playbook's. */
export function overrideDeploy(
  written: DeploySpec = NOTHING_TO_DEPLOY,
  flags: DeploySpec = NOTHING_TO_DEPLOY,
): DeploySpec {
  return {
    ...written,
    ...flags,
    sources: flags.sources.length > 0 ? flags.sources : written.sources,
    images: flags.images.length > 0 ? flags.images : written.images,
    withinMs: flags.withinMs ?? written.withinMs,
  };
}

export function isSetUpError(error: unknown): error is FiredrillError {
  return error instanceof FiredrillError && error.code.startsWith("DEPLOY_");
}

export type SourceType = "chart" | "kustomization" | "manifests";

export interface DeployedSource {
  readonly type: SourceType;
  /** Relative to the folder that Firedrill ran in. */
  readonly path: string;
  readonly namespace: string;
  /** A chart's name and version. */
  readonly chart?: string;
  readonly release?: string;
  readonly objects: number;
  /** Its workloads and custom resources, as "NAMESPACE/NAME". */
  readonly podOwners?: readonly string[];
  /** Set if it is a stand-in: the real things that it replaces, such as "Secret shop/db". */
  readonly standsInFor?: readonly string[];
  /** "sha256:…" of the objects. Secret values are left out, so that none can be guessed from it. */
  readonly digest: string;
  /** RFC 3339. */
  readonly at: string;
}

export interface DeployedImage {
  readonly name: string;
  /** "sha256:…": the ID of a loaded image, or the digest that the node pulled. */
  readonly digest: string;
  readonly isLoaded: boolean;
  /** It was loaded, but no pod runs it and no manifest names it. */
  readonly isUnused?: true;
  /** The names in the manifests that it ran under. */
  readonly replaces?: readonly string[];
}

export interface Deployed {
  readonly sources: readonly DeployedSource[];
  readonly images: readonly DeployedImage[];
  /** The new release, while `sources` are the old one. */
  readonly upgradeTo?: readonly DeployedSource[];
  /** The old release, once `sources` are the new one. */
  readonly upgradedFrom?: readonly DeployedSource[];
  /** An upgrade or rollback did not finish, so parts of both releases may run. */
  readonly isPartial?: true;
  /** Set if the cluster is sealed. */
  readonly seal?: Seal;
}
