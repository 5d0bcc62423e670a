import { selectorMatches } from "../../core/kube/label-selector.ts";
import type { KubeObject, LabelSelector } from "../../core/kube/objects.ts";

export type SelectorLookup<T> = (pod: {
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
}) => readonly T[];

/**
 * Returns a lookup of the objects that select a pod, sorted by name. They are indexed by one label,
 * so a pod isn't tested against every selector.
 */
export function indexBySelector<T extends KubeObject>(
  objects: readonly T[],
  getSelector: (object: T) => LabelSelector | undefined,
): SelectorLookup<T> {
  const filed = Map.groupBy(objects, (object) => {
    const [label = []] = Object.entries(getSelector(object)?.matchLabels ?? {});
    return `${object.metadata.namespace ?? ""} ${label.join("=")}`;
  });
  return ({ namespace, labels }) =>
    [[], ...Object.entries(labels)]
      .flatMap((label) => filed.get(`${namespace} ${label.join("=")}`) ?? [])
      .filter((object) => selectorMatches(getSelector(object), labels))
      .toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
}
