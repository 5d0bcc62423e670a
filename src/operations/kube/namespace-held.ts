// What keeps a namespace that is being deleted, in the cluster's own words.
import { conditionOf, type Namespace } from "../../core/kube/objects.ts";

export interface Held {
  readonly why: string;
  /** How long it may take to pass by itself, ms: the namespace controller looks again after up to 8 s where something has finalizers. */
  readonly patienceMs: number;
}

/** Conditions of the namespace controller (pkg/controller/namespace/deletion/status_condition_utils.go), the most telling first. */
const CAUSES = [
  { type: "NamespaceFinalizersRemaining", patienceMs: 20_000 },
  { type: "NamespaceDeletionDiscoveryFailure", patienceMs: 5_000 },
  { type: "NamespaceDeletionGVParsingFailure", patienceMs: 5_000 },
  { type: "NamespaceDeletionContentFailure", patienceMs: 20_000 },
] as const;

/** Null when nothing is known to keep it. */
export function heldBy(namespace: Namespace): Held | null {
  const found = CAUSES.flatMap(({ type, patienceMs }) => {
    const condition = conditionOf(namespace, type);
    return condition?.status === "True" ? [{ why: condition.message ?? condition.reason ?? type, patienceMs }] : [];
  });
  if (found.length > 0)
    return { why: found.map(({ why }) => why).join("; "), patienceMs: Math.max(...found.map((each) => each.patienceMs)) };
  // Content that only takes its time.
  const remaining = conditionOf(namespace, "NamespaceContentRemaining");
  if (remaining?.status === "True") return { why: remaining.message ?? "it still has content", patienceMs: 40_000 };
  // Finalizers of the namespace itself are in no condition; the controller says that all content is gone and leaves it at that.
  const { finalizers = [] } = namespace.metadata;
  if (finalizers.length === 0 || remaining === undefined) return null;
  return { why: `its own finalizers are still there: ${finalizers.join(", ")}`, patienceMs: 20_000 };
}
