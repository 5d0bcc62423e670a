// Reads the rule that is meant to keep a workload's pods apart, and what it lacks for that.

import { selectorMatches } from "../kube/label-selector.ts";
import type { PodTemplate } from "../kube/pod-template.ts";

export const HOSTNAME = "kubernetes.io/hostname";

/** Of several rules, the one that comes closest to keeping pods on different nodes. */
export interface SpreadRule {
  readonly setting: "topologySpreadConstraints" | "podAntiAffinity";
  readonly topologyKey: string;
  /** Otherwise it is only a preference. */
  readonly isRequired: boolean;
  readonly selectsOwnPods: boolean;
  /** Only for a constraint. */
  readonly maxSkew?: number;
  /** The constraint has `matchLabelKeys`, so that the pods of an older version don't count. */
  readonly isByVersion?: boolean;
}

export function readSpreadRule(template: PodTemplate | undefined): SpreadRule | undefined {
  const { topologySpreadConstraints = [], affinity } = template?.spec ?? {};
  const labels = template?.metadata?.labels;
  const required = affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const preferred = (
    affinity?.podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []
  ).map(({ podAffinityTerm }) => podAffinityTerm);
  const rules: readonly SpreadRule[] = [
    ...topologySpreadConstraints.map((each) => ({
      setting: "topologySpreadConstraints" as const,
      topologyKey: each.topologyKey ?? "",
      isRequired: each.whenUnsatisfiable !== "ScheduleAnyway",
      selectsOwnPods: selectorMatches(each.labelSelector, labels),
      maxSkew: each.maxSkew ?? 1,
      isByVersion: (each.matchLabelKeys ?? []).length > 0,
    })),
    ...[...required, ...preferred]
      .map((term) => ({
        setting: "podAntiAffinity" as const,
        topologyKey: term.topologyKey ?? "",
        isRequired: required.includes(term),
        selectsOwnPods: selectorMatches(term.labelSelector, labels),
      }))
      // Any other term keeps these pods away from another workload's.
      .filter(({ selectsOwnPods }) => selectsOwnPods),
  ];
  const grade = ({ topologyKey, isRequired }: SpreadRule): number =>
    2 * Number(topologyKey === HOSTNAME) + Number(isRequired);
  return rules.toSorted((a, b) => grade(b) - grade(a))[0];
}
