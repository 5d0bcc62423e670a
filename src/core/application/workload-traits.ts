// What a run records about a workload's settings, to explain its failure later.

import type { ContainerSettings } from "./container-settings.ts";
import type { SpreadRule } from "./spread-rule.ts";

/** The strongest sign that a workload keeps state. A `store` is a known database or broker. */
export type StateSign = "volume" | "store" | "StatefulSet" | "emptyDir" | "unknown" | "none";

/** A workload's settings before the fault. It holds no variable, command or other free text. */
export interface WorkloadTraits {
  /** "shop/web" */
  readonly name: string;
  readonly kind: string;
  readonly replicas: number;
  /** The HorizontalPodAutoscaler that sets `replicas`. */
  readonly autoscaler?: string;
  /** That autoscaler's. */
  readonly minReplicas?: number;
  /** Only in journals without `stateSign`. */
  readonly hasVolumeClaim?: boolean;
  readonly stateSign?: StateSign;
  /** It is a known database or broker, with or without a volume. */
  readonly isStore?: true;
  /** An operator owns it, and would revert a patch. */
  readonly hasOperator?: boolean;
  /** The names of its Services. */
  readonly services?: readonly string[];
  /** Those with publishNotReadyAddresses. */
  readonly servicesWithUnready?: readonly string[];
  /** The labels that select its pods. */
  readonly labels: Readonly<Record<string, string>>;
  readonly pods: readonly { readonly name: string; readonly node: string }[];
  /** The container that answers its Service, and the port's name or number. */
  readonly container: string;
  readonly port: number | string;
  /** As its manifest has them, or else as a pod has. */
  readonly containers?: readonly ContainerSettings[];
  readonly hasReadinessProbe: boolean;
  readonly hasPreStop: boolean;
  /** The time that the hook sleeps, if it does nothing before. */
  readonly preStopS?: number;
  readonly gracePeriodS: number;
  readonly rolloutStopsAll: boolean;
  /** Its strategy sets a `maxSurge`, so two of its pods may run at once. */
  readonly surges?: true;
  /** Only for a Deployment, with Kubernetes' defaults filled in. */
  readonly strategy?: {
    readonly isRecreate: boolean;
    readonly maxUnavailable: number | string;
    readonly maxSurge: number | string;
  };
  readonly spread?: SpreadRule;
  /** The rule that pulls its pods together, or else whether one keeps them apart. */
  readonly placement: "nodeName" | "nodeSelector" | "podAffinity" | "spread" | "any";
  readonly budgets: readonly {
    readonly name: string;
    /** Such as "minAvailable: 2". */
    readonly setting: string;
    /** It allows no eviction even while all pods are ready. */
    readonly blocks: boolean;
    /** It allows the eviction of all pods at once. */
    readonly allowsAll?: true;
  }[];
}
