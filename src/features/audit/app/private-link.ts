// Every user of a machine can connect to its loopback address, so a server that is meant for one
// user answers only below a secret path.
import { sha256 } from "../../../util/digest.ts";
import { randomHex } from "../../../util/random.ts";

/** A random path, with a slash at each end. */
export function secretRoot(): string {
  return `/${randomHex(16)}/`;
}

/** The part of a request's path below `root`, without the query; null if it lies elsewhere. */
export function pathBelow(root: string, url: string): string | null {
  // Comparing digests keeps the time of a comparison from revealing the secret.
  return sha256(url.slice(0, root.length)) === sha256(root)
    ? url.slice(root.length).replace(/\?.*/, "")
    : null;
}
