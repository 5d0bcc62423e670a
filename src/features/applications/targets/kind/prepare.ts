// Gathers all that a deployment to kind needs, and finds its problems before there is a cluster.

import type { DeploySpec, ImageMap } from "../../../../core/application/deploy.ts";
import { IMAGES } from "../../../../core/versions.ts";
import { say, type Text } from "../../../../text/say.ts";
import { isSameImage } from "../../deploy/image-name.ts";
import { type PrepareOptions, prepareSources } from "../../deploy/prepare.ts";
import { describeWarning, setUpError } from "../../deploy/problems.ts";
import { prepareOldSources } from "../../deploy/release/old-sources.ts";
import type { Rendered } from "../../deploy/render.ts";
import { listImages } from "../../deploy/replace-images.ts";
import { buildName, describeMissingImage, findImage, type LocalImage } from "./images.ts";

export interface Deployment extends Pick<DeploySpec, "withinMs" | "seal"> {
  readonly sources: readonly Rendered[];
  /** The sources with which an upgrade will replace the last of `sources`. */
  readonly next: readonly Rendered[];
  readonly images: readonly LocalImage[];
  /** The images of the probing pod and of stand-ins, where this machine can spare the nodes a pull. */
  readonly controlPlaneImages: readonly LocalImage[];
}

/**
 * Renders the sources of both releases, and finds the images. Throws DEPLOY_INVALID with all
 * problems that show without a cluster.
 */
export async function prepare(
  given: DeploySpec,
  options: PrepareOptions & { readonly onProgress: (what: Text) => void },
  signal: AbortSignal,
): Promise<Deployment> {
  const find = async (names: readonly string[]): Promise<readonly LocalImage[]> => {
    const all = await Promise.all(names.map((name) => findImage(name, options.cwd, signal)));
    return all.filter((image) => image !== null);
  };
  const pairs = [given.replaceImages, given.replaceOldImages].flatMap((map) =>
    Object.entries(map ?? {}),
  );
  const names = [...new Set([...given.images, ...pairs.map(([, built]) => built)])];
  const images = (await find(names)).map((image) => {
    const replaces = pairs.flatMap(([name, built]) => (built === image.name ? name : []));
    return replaces.length === 0 ? image : { ...image, replaces: [...new Set(replaces)] };
  });
  const spec = {
    ...given,
    replaceImages: toBuildNames(given.replaceImages, images),
    replaceOldImages: toBuildNames(given.replaceOldImages, images),
  };
  const wanted = await prepareSources(spec, options, signal);
  const upgraded = spec.upgradeFrom?.length ?? 0;
  const old = upgraded === 0 ? null : await prepareOldSources(spec, wanted, options, signal);
  for (const warning of [...wanted.warnings, ...(old?.warnings ?? [])])
    options.onProgress(describeWarning(warning));
  const problems = [
    ...wanted.problems,
    ...(old?.problems ?? []),
    ...names.filter((name) => !images.some((each) => each.name === name)).map(describeMissingImage),
    ...images
      .filter(({ replaces, archive }) => replaces !== undefined && archive !== null)
      .map(({ name }) => ({
        what: say`the archive "${name}" can't replace an image`,
        advice: say`load it with docker load, and give the image's name`,
      })),
  ];
  if (problems.length > 0) throw setUpError("DEPLOY_INVALID", problems);
  const { sources } = old ?? wanted;
  const needsProbeImage =
    options.kindConfig !== null &&
    !spec.images.some((name) => isSameImage(name, IMAGES.serviceProbe));
  const controlPlaneImages = await find([
    ...(needsProbeImage ? [IMAGES.serviceProbe] : []),
    ...listImages(sources.filter(({ isStandIn }) => isStandIn)),
  ]);
  const next = old === null ? [] : wanted.sources.slice(-upgraded);
  const { withinMs, seal } = spec;
  return { sources, next, images, controlPlaneImages, withinMs, seal };
}

function toBuildNames(map: ImageMap | undefined, images: readonly LocalImage[]): ImageMap {
  return Object.fromEntries(
    Object.entries(map ?? {}).map(([name, built]) => {
      const image = images.find((each) => each.name === built && each.archive === null);
      // An image that is missing is a problem of its own.
      return [name, image === undefined ? "missing:image" : buildName(image)];
    }),
  );
}
