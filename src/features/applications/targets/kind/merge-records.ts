// Updates the record of the sources (charts or manifests) and images on a kind cluster when more is
// deployed to it. Reports show that record as "Deployed".

import type {
  Deployed,
  DeployedImage,
  DeployedSource,
} from "../../../../core/application/deploy.ts";
import { isSameImage } from "../../deploy/image-name.ts";
import { buildName } from "./images.ts";

/** Identifies a source across deployments, by its namespace and its Helm release or path. */
export function sourceKey({ namespace, release, path }: DeployedSource): string {
  return `${namespace} ${release ?? path}`;
}

/** Adds a deployment to the sources that a cluster already had. */
export function mergeRecords(
  earlier: readonly DeployedSource[],
  now: Deployed,
  loaded: readonly DeployedImage[],
): Deployed {
  const sources = [...earlier, ...now.sources];
  const running = now.images
    .filter((image) => !loaded.some(({ name }) => isSameImage(name, image.name)))
    .filter((image) => !loaded.map(buildName).some((name) => isSameImage(name, image.name)));
  return {
    sources: [...new Map(sources.map((source) => [sourceKey(source), source])).values()],
    images: [
      ...loaded.map(({ name, digest, isLoaded, isUnused, replaces }) => ({
        ...(replaces && { replaces }),
        name,
        digest,
        isLoaded,
        ...(isUnused && !now.images.some((each) => isSameImage(name, each.name)) && { isUnused }),
      })),
      ...running,
    ],
  };
}
