// Image names, which Docker and containerd complete in the same way.

/** "shop" and "docker.io/library/shop:latest" are the same image. */
export function isSameImage(one: string, other: string): boolean {
  return completeName(one) === completeName(other);
}

/** Kubernetes pulls such an image for every pod, unless its pull policy says otherwise. */
export function hasMovingTag(image: string): boolean {
  return completeName(image).endsWith(":latest");
}

function completeName(image: string): string {
  const name = image.replace(/^(?:index\.)?docker\.io\//, "").replace(/^library\//, "");
  return /[:@][^/]*$/.test(name) ? name : `${name}:latest`;
}
