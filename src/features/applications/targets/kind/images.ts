// Loads images from this machine into a kind cluster's nodes.
import { createHash } from "node:crypto";
import { createReadStream, statSync } from "node:fs";
import { resolve } from "node:path";
import { pipeline } from "node:stream/promises";
import type { DeployedImage } from "../../../../core/application/deploy.ts";
import { KIND_VERSION } from "../../../../core/versions.ts";
import { docker } from "../../../../nodes/access/docker/command.ts";
import { kind } from "../../../../targets/kind/kind-command.ts";
import { say, type Text } from "../../../../text/say.ts";
import { type SetUpProblem, setUpError } from "../../deploy/problems.ts";
import { lastLines } from "../../deploy/programs.ts";

const LOAD_MS = 900_000;

export interface LocalImage extends DeployedImage {
  /** The file, if it is an archive. */
  readonly archive: string | null;
}

/** Null if it is neither an archive nor an image of the local Docker. */
export async function findImage(
  name: string,
  cwd: string,
  signal: AbortSignal,
): Promise<LocalImage | null> {
  const file = resolve(cwd, name);
  if (name.endsWith(".tar") && statSync(file, { throwIfNoEntry: false })?.isFile() === true) {
    const hash = createHash("sha256");
    await pipeline(createReadStream(file), hash, { signal });
    return { name, digest: `sha256:${hash.digest("hex")}`, isLoaded: true, archive: file };
  }
  const args = ["image", "inspect", "--format", "{{.Id}}", "--", name];
  const { exitCode, stdout } = await docker(args, {}, signal);
  return exitCode === 0 ? { name, digest: stdout.trim(), isLoaded: true, archive: null } : null;
}

export function describeMissingImage(name: string): SetUpProblem {
  return {
    what: say`"${name}" is neither an image of this Docker nor a .tar file`,
    cure: say`build or pull it first; docker buildx needs --load`,
  };
}

/** Loads them into `nodes`, or into all nodes if that is empty. */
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
}

function explainFailure(images: readonly string[], stderr: string): SetUpProblem {
  return {
    what: say`kind can't load "${images.join(", ")}"`,
    details: lastLines(stderr, 3),
    cure: cureFor(stderr),
  };
}

function cureFor(stderr: string): Text {
  // Docker's containerd store saves an index of platforms that it has not pulled (kind#3795).
  if (/content digest \S+ not found/.test(stderr))
    return say`save it for one platform with docker save --platform, and load that .tar file`;
  if (/failed to detect containerd snapshotter|unknown containerd config version/.test(stderr))
    return say`this kind is too old for the node image's containerd: upgrade kind to ${KIND_VERSION}`;
  return say`check that the nodes have free disk space: docker system df`;
}
