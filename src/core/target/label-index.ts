import { memoize } from "../../util/memoize.ts";
import { selectorMatches } from "../kube/label-selector.ts";
import type { LabelSelector } from "../kube/objects.ts";

interface Labelled {
  readonly labels: Readonly<Record<string, string>>;
}

/**
 * Returns a lookup of the items that a selector matches. It tests only those with the selector's
 * rarest label, so that a lookup for each workload doesn't read every pod.
 */
export function indexByLabels<T extends Labelled>(
  items: readonly T[],
): (selector: LabelSelector | undefined) => readonly T[] {
  const groupByValue = memoize((key: string) => Map.groupBy(items, ({ labels }) => labels[key]));
  const countItems = (groups: readonly (readonly T[])[]): number =>
    groups.reduce((sum, group) => sum + group.length, 0);
  return (selector) => {
    if (selector === undefined) return [];
    const { matchLabels = {}, matchExpressions = [] } = selector;
    const required = [
      ...Object.entries(matchLabels).map(([key, value]) => ({ key, values: [value] })),
      ...matchExpressions.filter(({ operator }) => operator === "In"),
    ];
    const [rarest = [items]] = required
      .map(({ key, values }) =>
        [...new Set(values)].map((each) => groupByValue(key).get(each) ?? []),
      )
      .toSorted((a, b) => countItems(a) - countItems(b));
    return rarest.flat().filter(({ labels }) => selectorMatches(selector, labels));
  };
}
