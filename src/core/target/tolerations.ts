// Computes how long pods stay bound to an unreachable node, from their own tolerations rather than
// the API server's default.

import type { Pod, Toleration } from "../kube/objects.ts";

const UNREACHABLE = "node.kubernetes.io/unreachable";

/**
 * Toleration times as text, most frequent first, e.g. "30 s (6 pods), for ever (1 pod)"; null
 * without pods.
 */
export function describeTolerations(pods: readonly Pod[]): string | null {
  const counted = Map.groupBy(pods, ({ spec }) => toleratedSeconds(spec?.tolerations ?? []));
  const groups = [...counted].map(([seconds, { length }]) => ({ seconds, count: length }));
  const sorted = groups.toSorted((a, b) => b.count - a.count || a.seconds - b.seconds);
  if (sorted.length === 0) return null;
  return sorted
    .map(
      ({ seconds, count }) =>
        `${formatSeconds(seconds)} (${count} ${count === 1 ? "pod" : "pods"})`,
    )
    .join(", ");
}

/**
 * How long a pod tolerates an unreachable node. The first matching toleration counts
 * (k8s.io/component-helpers/scheduling/corev1, GetMatchingTolerations); 0 s without one.
 */
export function toleratedSeconds(tolerations: readonly Toleration[]): number {
  const fitting = tolerations.find(toleratesUnreachable);
  return fitting === undefined
    ? 0
    : Math.max(0, fitting.tolerationSeconds ?? Number.POSITIVE_INFINITY);
}

/**
 * Whether it tolerates node.kubernetes.io/unreachable:NoExecute, a taint without a value
 * (k8s.io/api/core/v1, ToleratesTaint).
 */
function toleratesUnreachable({
  key = "",
  operator = "Equal",
  value = "",
  effect = "",
}: Toleration): boolean {
  if (effect !== "" && effect !== "NoExecute") return false;
  if (key !== "" && key !== UNREACHABLE) return false;
  return operator === "Exists" || value === "";
}

function formatSeconds(seconds: number): string {
  return Number.isFinite(seconds) ? `${seconds} s` : "for ever";
}
