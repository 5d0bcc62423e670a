// The fields of a workload's pod template that Firedrill reads.

export interface PodTemplate {
  readonly metadata?: {
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly spec?: {
    readonly containers?: readonly {
      readonly image?: string;
      readonly command?: readonly string[];
      readonly args?: readonly string[];
    }[];
    readonly nodeName?: string;
    readonly topologySpreadConstraints?: readonly (TopologyTerm & {
      readonly whenUnsatisfiable?: string;
      readonly maxSkew?: number;
      readonly matchLabelKeys?: readonly string[];
    })[];
    readonly nodeSelector?: Readonly<Record<string, string>>;
    readonly affinity?: {
      readonly podAffinity?: unknown;
      readonly podAntiAffinity?: {
        readonly requiredDuringSchedulingIgnoredDuringExecution?: readonly TopologyTerm[];
        readonly preferredDuringSchedulingIgnoredDuringExecution?: readonly {
          readonly podAffinityTerm: TopologyTerm;
        }[];
      };
      readonly nodeAffinity?: {
        readonly requiredDuringSchedulingIgnoredDuringExecution?: NodeSelector;
      };
    };
  };
}

interface TopologyTerm {
  readonly topologyKey?: string;
  readonly labelSelector?: {
    readonly matchLabels?: Readonly<Record<string, string>>;
    readonly matchExpressions?: readonly {
      readonly key: string;
      readonly operator: "In" | "NotIn" | "Exists" | "DoesNotExist";
      readonly values?: readonly string[];
    }[];
  };
}

interface NodeSelector {
  readonly nodeSelectorTerms?: readonly {
    readonly matchExpressions?: readonly { readonly key: string }[];
  }[];
}
