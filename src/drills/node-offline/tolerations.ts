// How long pods stay bound to a node that nobody hears of any more: what they say themselves counts, not the API server's default.

import type { Pod, Toleration } from "../../core/kube/objects.ts";
import { groupBy } from "../../util/group-by.ts";

const UNREACHABLE = "node.kubernetes.io/unreachable";

/** In words, most frequent first, e.g. "30 s (6 pods), for ever (1 pod)"; `null` when there is no pod. */
export function toleratedFor(pods: readonly Pod[]): string | null {
  const counted = groupBy(pods, ({ spec }) => secondsOf(spec?.tolerations ?? []));
  const groups = [...counted].map(([seconds, { length }]) => ({ seconds, count: length }));
  const sorted = groups.toSorted((a, b) => b.count - a.count || a.seconds - b.seconds);
  if (sorted.length === 0) return null;
  return sorted.map(({ seconds, count }) => `${words(seconds)} (${count} ${count === 1 ? "pod" : "pods"})`).join(", ");
}

/** The first that fits is the one that counts (k8s.io/component-helpers/scheduling/corev1, GetMatchingTolerations); 0 s without one. */
function secondsOf(tolerations: readonly Toleration[]): number {
  const fitting = tolerations.find(fits);
  return fitting === undefined ? 0 : Math.max(0, fitting.tolerationSeconds ?? Number.POSITIVE_INFINITY);
}

/** Whether it tolerates node.kubernetes.io/unreachable:NoExecute, a taint without a value (k8s.io/api/core/v1, ToleratesTaint). */
function fits({ key = "", operator = "Equal", value = "", effect = "" }: Toleration): boolean {
  if (effect !== "" && effect !== "NoExecute") return false;
  if (key !== "" && key !== UNREACHABLE) return false;
  return operator === "Exists" || value === "";
}

function words(seconds: number): string {
  return Number.isFinite(seconds) ? `${seconds} s` : "for ever";
}
