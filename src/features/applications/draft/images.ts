// Guesses which of the deployed images the team builds, and from which Dockerfile.

import { basename, dirname } from "node:path";
import { isStoreName } from "../../../core/application/known-stores.ts";
import { repositoryName } from "../deploy/image-name.ts";

export interface ImageGuess {
  /** Its name in the manifests. */
  readonly name: string;
  /** Undefined if no Dockerfile seems to be its own. */
  readonly build?: { readonly tag: string; readonly dockerfile: string };
}

const PUBLISHED =
  /(?:^|\/)(?:busybox|alpine|debian|ubuntu|nginx|nginx-unprivileged|httpd|node|python|curl|kubectl|pause|envoy|oauth2-proxy|cloud-sql-proxy|gce-proxy|fluent-bit|pgbouncer|[\w-]*exporter)$|(?:^|\/)bitnami\w*\/|^registry\.k8s\.io\/(?:ingress-nginx|sig-storage|git-sync)\//;

/** `helm create` writes this image, and a team's pipeline sets the real one. */
const SCAFFOLD = "nginx:1.16.0";

/** Lists the images that may be the team's. `project` is the name of the repository's folder. */
export function guessImages(
  images: readonly string[],
  dockerfiles: readonly string[],
  project: string,
): readonly ImageGuess[] {
  const isPublished = (name: string): boolean =>
    PUBLISHED.test(name) || (isStoreName(name) && /^[a-z]+$/.test(basename(name)));
  const names = [
    ...new Set(images.map((image) => (image === SCAFFOLD ? image : repositoryName(image)))),
  ].filter((name) => name === SCAFFOLD || (name !== "" && !isPublished(name)));
  const main = dockerfiles.find((file) => !/dev|test|local/i.test(file));
  return names.map((name) => {
    const words = listWords(name === SCAFFOLD ? project : basename(name));
    const own = dockerfiles.find((file) => {
      const labels = listWords(file).filter(
        (word) => !/^(?:docker|dockerfile|containerfile|src|apps?|services?|packages)$/.test(word),
      );
      return labels.length > 0 && labels.every((word) => words.includes(word));
    });
    const isMain = names.length === 1 || words.join() === listWords(project).join();
    const dockerfile = own ?? (isMain ? main : undefined);
    return dockerfile === undefined
      ? { name }
      : { name, build: { tag: `${words.join("-") || "app"}:dev`, dockerfile } };
  });
}

/** The arguments of `docker` that build an image. */
export function buildCommand({
  tag,
  dockerfile,
}: NonNullable<ImageGuess["build"]>): readonly string[] {
  const folder = dirname(dockerfile);
  // A folder for Docker's files has none of the sources.
  const context = /(?:^|\/)\.?(?:docker|build|deploy\w*)(?:$|\/)/.test(folder) ? "." : folder;
  const isUsual = basename(dockerfile) === "Dockerfile" && context === folder;
  return ["docker", "build", "--tag", tag, ...(isUsual ? [] : ["--file", dockerfile]), context];
}

function listWords(text: string): readonly string[] {
  return text.toLowerCase().match(/[a-z\d]+/g) ?? [];
}
