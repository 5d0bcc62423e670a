// What happened to the pods behind a Service whose requests failed, or to missing replicas.

interface Fate {
  /** "shop/web". */
  readonly workload: string;
  /** Since the run's start. It comes from the cluster's clocks, so it may be some seconds off. */
  readonly atMs: number;
}

export type PodFate = Fate &
  (
    | { readonly kind: "preempted" }
    | { readonly kind: "restarted"; readonly nodes: readonly string[]; readonly exitCode: number }
    /** `atMs` is when the last new pod counted as ready. */
    | {
        readonly kind: "replaced";
        readonly hasReadinessProbe: boolean;
        readonly hasPreStop?: true;
        /** The nodes of the new pods. */
        readonly nodes?: readonly string[];
        /** A Service that sends requests to its pods whether or not they are ready. */
        readonly unreadyService?: string;
      }
  );
