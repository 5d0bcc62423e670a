import type { KubeClient } from "../../../core/kube/client.ts";
import type { KubeObject } from "../../../core/kube/objects.ts";
import type { Residue } from "../../../core/target/target.ts";

/**
 * Finds Kubernetes objects that a feature's operations left behind. `counts` is false for the
 * objects of steps that the caller ignores.
 */
export type ResidueFinder = (
  kube: KubeClient,
  counts: (object: KubeObject) => boolean,
  signal: AbortSignal,
) => Promise<readonly Residue[]>;
