// Identifies what a playbook does, however its file is written.
import { sha256 } from "../../util/digest.ts";
import { stableStringify } from "../../util/json.ts";
import { findSubtree, type Tree } from "../tree.ts";

/**
 * Digests the values under `spec`, without the descriptions of parameters. It leaves out the
 * defaults that Firedrill fills in, so that the digest is the same in every version.
 */
export function digestSpec(root: Tree): string {
  return sha256(stableStringify(toValue(findSubtree(root, ["spec"]) ?? root, [])));
}

function toValue(tree: Tree, path: readonly string[]): unknown {
  if (tree.kind === "scalar") return tree.value;
  if (tree.kind === "list") return tree.items.map((item) => toValue(item, [...path, ""]));
  const isParameter = path.length === 2 && path[0] === "parameters";
  return Object.fromEntries(
    [...tree.entries]
      .filter(([key]) => !isParameter || key !== "description")
      .map(([key, { value }]) => [key, toValue(value, [...path, key])]),
  );
}
