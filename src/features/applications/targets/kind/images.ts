// Loads the images of `--load-image` from this machine into a kind cluster's nodes.

import { createHash } from "node:crypto";
import { createReadStream, statSync } from "node:fs";
import { resolve } from "node:path";
import { pipeline } from "node:stream/promises";
import type { DeployedImage } from "../../../../core/application/deploy.ts";
import { IMAGES, KIND_VERSION } from "../../../../core/versions.ts";
import { docker, dockerOrThrow } from "../../../../nodes/access/docker/command.ts";
import { tarPieces } from "../../../../system/tar.ts";
import { kind } from "../../../../targets/kind/kind-command.ts";
import { say, type Text } from "../../../../text/say.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import { ownField, parseJson } from "../../../../util/json.ts";
import { isCustomResource, listAllObjects, listContainers } from "../../deploy/documents.ts";
import { isSameImage, qualifiedName, repositoryName } from "../../deploy/image-name.ts";
import { type SetUpProblem, setUpError } from "../../deploy/problems.ts";
import { lastLines } from "../../deploy/programs.ts";
import type { Rendered } from "../../deploy/render.ts";

const LOAD_MS = 900_000;

export interface LocalImage extends DeployedImage {
  /** The file, if it is an archive. */
  readonly archive: string | null;
  /** The names that pods can use. Empty for an archive that doesn't list them. */
  readonly tags: readonly string[];
}

/**
 * The name under which pods run an image that replaces a deployed one. It changes with each build,
 * so that a kept cluster replaces its pods, and two releases may use one tag.
 */
export function buildName({ name, digest }: DeployedImage): string {
  return `${repositoryName(name)}:build-${digest.replace("sha256:", "").slice(0, 12)}`;
}

/** Finds an image as a .tar archive or in the local Docker. Null if it is in neither. */
export async function findImage(
  name: string,
  cwd: string,
  signal: AbortSignal,
): Promise<LocalImage | null> {
  const file = resolve(cwd, name);
  if (name.endsWith(".tar") && statSync(file, { throwIfNoEntry: false })?.isFile() === true) {
    const hash = createHash("sha256");
    await pipeline(createReadStream(file), hash, { signal });
    const tags = (await orUnknown(readTags(file, signal))) ?? [];
    return { name, digest: `sha256:${hash.digest("hex")}`, isLoaded: true, archive: file, tags };
  }
  const args = ["image", "inspect", "--format", "{{.Id}}", "--", name];
  const { exitCode, stdout } = await docker(args, {}, signal);
  if (exitCode !== 0) return null;
  return { name, digest: stdout.trim(), isLoaded: true, archive: null, tags: [name] };
}

/** Reads the manifest that `docker save` writes. */
async function readTags(file: string, signal: AbortSignal): Promise<readonly string[]> {
  const pieces: Buffer[] = [];
  for await (const { name, bytes } of tarPieces(createReadStream(file, { signal })))
    if (name === "manifest.json") pieces.push(bytes);
  return [parseJson(Buffer.concat(pieces).toString())]
    .flat()
    .flatMap((image) => ownField(image, "RepoTags"))
    .filter((tag) => typeof tag === "string");
}

/** Marks each image that no pod runs and no source names, since no drill would test it. */
export function markUnused(
  images: readonly LocalImage[],
  running: readonly DeployedImage[],
  sources: readonly Rendered[],
): readonly LocalImage[] {
  // Only the cluster knows what some charts render to.
  if (sources.length === 0 || sources.some(({ documents }) => documents.length === 0))
    return images;
  const documents = sources.flatMap((source) => source.documents);
  const used = [
    IMAGES.serviceProbe,
    ...running.map(({ name }) => name),
    ...listAllObjects(documents)
      .flatMap(listContainers)
      .map(({ image }) => String(image)),
    // A custom resource may name its image in any field.
    ...listAllObjects(documents).filter(isCustomResource).flatMap(listStrings),
  ];
  const isUsed = (tag: string): boolean => used.some((name) => isSameImage(name, tag));
  return images.map((image) =>
    image.tags.length === 0 || image.replaces !== undefined || image.tags.some(isUsed)
      ? image
      : { ...image, isUnused: true },
  );
}

function listStrings(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  return typeof value === "object" && value !== null
    ? Object.values(value).flatMap(listStrings)
    : [];
}

/** Describes an image that `findImage` did not find, with the advice to build it. */
export function describeMissingImage(name: string): SetUpProblem {
  return {
    what: say`"${name}" is neither an image of this Docker nor a .tar file`,
    advice: say`build or pull it first; docker buildx needs --load`,
  };
}

/** Loads the images into `nodes`. */
export async function loadImages(
  cluster: string,
  images: readonly LocalImage[],
  nodes: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  const names = images.flatMap(({ name, archive }) => (archive === null ? [name] : []));
  const loads = [
    // Images that are saved together send their shared layers once.
    ...(names.length === 0 ? [] : [{ type: "docker-image", what: names }]),
    ...images.flatMap(({ archive }) =>
      archive === null ? [] : [{ type: "image-archive", what: [archive] }],
    ),
  ];
  const where = [`--name=${cluster}`, ...nodes.map((node) => `--nodes=${node}`)];
  for (const { type, what } of loads) {
    const args = ["load", type, ...where, "--", ...what];
    const { exitCode, stderrTail } = await kind(args, { timeoutMs: LOAD_MS }, signal);
    if (exitCode !== 0) throw setUpError("DEPLOY_FAILED", [explainFailure(what, stderrTail)]);
  }
  for (const image of images.filter(({ replaces }) => replaces !== undefined)) {
    const tag = ["ctr", "--namespace=k8s.io", "images", "tag", "--force"];
    const both = [image.name, buildName(image)].map(qualifiedName);
    await Promise.all(
      nodes.map((node) => dockerOrThrow(["exec", node, ...tag, ...both], {}, signal)),
    );
  }
}

function explainFailure(images: readonly string[], stderr: string): SetUpProblem {
  return {
    what: say`kind can't load "${images.join(", ")}"`,
    details: lastLines(stderr, 3),
    advice: adviseOn(stderr),
  };
}

function adviseOn(stderr: string): Text {
  // Docker's containerd store saves an index of platforms that it has not pulled (kind#3795).
  if (/content digest \S+ not found/.test(stderr))
    return say`save it for one platform with docker save --platform, and load that .tar file`;
  if (/failed to detect containerd snapshotter|unknown containerd config version/.test(stderr))
    return say`this kind is too old for the node image's containerd: upgrade kind to ${KIND_VERSION}`;
  return say`check that the nodes have free disk space: docker system df`;
}
