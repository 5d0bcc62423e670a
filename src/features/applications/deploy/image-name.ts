// Compares image names after completing them, as Docker and containerd do.

/** Whether two names mean the same image, as "shop" and "docker.io/library/shop:latest" do. */
export function isSameImage(one: string, other: string): boolean {
  return completeName(one) === completeName(other);
}

/**
 * Whether the tag is "latest" or missing. Kubernetes pulls such an image for every pod, unless its
 * pull policy says otherwise.
 */
export function hasMovingTag(image: string): boolean {
  return completeName(image).endsWith(":latest");
}

/** Drops the tag and the digest. */
export function repositoryName(image: string): string {
  return image.replace(/@.*/, "").replace(/:[^/]*$/, "");
}

/** The name under which containerd keeps an image, such as "docker.io/library/shop:latest". */
export function qualifiedName(image: string): string {
  const name = completeName(image);
  if (/^(?:localhost|[^/]*[.:][^/]*)\//.test(name)) return name;
  return name.includes("/") ? `docker.io/${name}` : `docker.io/library/${name}`;
}

function completeName(image: string): string {
  const name = image.replace(/^(?:index\.)?docker\.io\//, "").replace(/^library\//, "");
  return /[:@][^/]*$/.test(name) ? name : `${name}:latest`;
}
