// Recognizes the pods of stand-ins: test servers that replace what an application has elsewhere.
import type { KubeObject } from "../kube/objects.ts";

/** Its prefix makes such a pod one of Firedrill's own, which no drill selects. */
export const STAND_IN_LABEL = "firedrill.dev/stand-in";

export function isStandIn({ metadata }: KubeObject): boolean {
  return metadata.labels?.[STAND_IN_LABEL] !== undefined;
}
