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
    readonly topologySpreadConstraints?: readonly unknown[];
    readonly nodeSelector?: Readonly<Record<string, string>>;
    readonly affinity?: {
      readonly podAffinity?: unknown;
      readonly podAntiAffinity?: unknown;
      readonly nodeAffinity?: {
        readonly requiredDuringSchedulingIgnoredDuringExecution?: NodeSelector;
      };
    };
  };
}

interface NodeSelector {
  readonly nodeSelectorTerms?: readonly {
    readonly matchExpressions?: readonly { readonly key: string }[];
  }[];
}
