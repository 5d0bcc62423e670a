// A team's NetworkPolicy, and the label of the twin that lets Firedrill's pods through it.

import type { KubeObject, LabelSelector } from "../../../core/kube/objects.ts";

export const TWIN_LABEL = "firedrill.dev/admits";

export interface NetworkPolicy extends KubeObject {
  readonly spec?: {
    readonly podSelector?: LabelSelector;
    readonly policyTypes?: readonly string[];
  };
}

export function isTwin({ metadata }: NetworkPolicy): boolean {
  return metadata.labels?.[TWIN_LABEL] !== undefined;
}
