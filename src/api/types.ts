// The package's public API. The build ships this file as its declarations, so it imports nothing. A
// release freezes what is here.

export interface CallOptions {
  /** The folder that relative paths start from. Defaults to the working folder. */
  readonly cwd?: string;
  /**
   * Variables that replace those of this process, such as FIREDRILL_HOME. `undefined` unsets one.
   */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** Works like Ctrl-C: the call settles after the undo. */
  readonly signal?: AbortSignal;
}

export interface ValidateOptions extends CallOptions {
  /** Values for the playbook's parameters. */
  readonly set?: Readonly<Record<string, string | number | boolean>>;
}

export interface Problem {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly code: string;
  readonly message: string;
  readonly hint: string | null;
}

export interface ValidateResult {
  readonly ok: boolean;
  readonly files: readonly string[];
  readonly problems: readonly Problem[];
}

export interface PlanOptions extends ValidateOptions {
  /** Such as "kind" or "cluster:staging". Defaults to a disposable cluster. */
  readonly target?: string;
  readonly configFile?: string;
  readonly seed?: number;
  /** Saves the plan, for `firedrill approve` and for `run`. */
  readonly out?: string;
}

export interface PlanResult {
  /** No guard would refuse the run. */
  readonly ok: boolean;
  readonly digest: string;
  readonly needsApproval: boolean;
  readonly guards: readonly {
    readonly guard: string;
    readonly ok: boolean;
    readonly detail: string;
  }[];
  readonly steps: readonly {
    readonly name: string;
    readonly drill: string | null;
    readonly victims: readonly string[];
    readonly breaks: readonly string[];
    readonly undo: readonly string[];
  }[];
}

/** Manifests, a Kustomize folder or a Helm chart. */
export interface DeploySource {
  readonly path: string;
  readonly namespace?: string;
  /** The rest is for a chart. `values` are files, and `set` has the names of `helm --set`. */
  readonly release?: string;
  readonly values?: readonly string[];
  readonly set?: Readonly<Record<string, string | number | boolean>>;
}

export interface RunOptions extends Omit<PlanOptions, "out"> {
  /** For kind: a layout such as "single", or a configuration file. */
  readonly config?: string;
  /** For kind: what to deploy first, in order. */
  readonly deploy?: readonly (string | DeploySource)[];
  /** For kind: the old release of the last `deploy` entries. The upgrade from it is drilled first. */
  readonly upgradeFrom?: readonly (string | Pick<DeploySource, "path" | "values" | "set">)[];
  /** For kind: images of the local Docker, or .tar files. */
  readonly loadImages?: readonly string[];
  /** For kind: for an image's name in the manifests, the local image that runs instead. */
  readonly replaceImages?: Readonly<Record<string, string>>;
  /** The same for `upgradeFrom`. */
  readonly replaceOldImages?: Readonly<Record<string, string>>;
  /** For kind: manifests that replace what only your own clusters have. */
  readonly standIns?: readonly string[];
  /** For kind: deployed pods reach nothing outside the cluster but `allowHosts`, unless this is false. */
  readonly sealed?: boolean;
  /** Such as "api.example.com:443". */
  readonly allowHosts?: readonly string[];
  /** Such as "10m". */
  readonly deployTimeout?: string;
  /** A saved plan. Its approval is read from beside it. */
  readonly plan?: string;
  /** A folder or a bucket. Defaults to FIREDRILL_REPORTS, else "reports". */
  readonly reports?: string;
  readonly operator?: string;
  /** Runs an inconclusive playbook once more. */
  readonly retry?: boolean;
  /**
   * Runs the playbook this many times: by default once, or five times with `compare`. The result
   * describes the last run that ended worst.
   */
  readonly repeat?: number;
  /**
   * The folder or bucket with the main branch's runs. If the new ones are worse or too few, `ok` is
   * false.
   */
  readonly compare?: string;
  /** The smallest change that matters, such as "30%" or ["30%", "500ms"]. */
  readonly minChange?: string | readonly string[];
  readonly baselineBranch?: string;
  readonly baselineRuns?: number;
  /** If this throws, the run stops and is undone, and the call rejects with that error. */
  readonly onEvent?: (event: RunEvent) => void;
}

/** A line of the run's journal. Samples are left out. */
export interface RunEvent {
  /** Such as "run.started", "step.injected" or "step.undone". Later versions may add types. */
  readonly type: string;
  /** Time since the run started. */
  readonly atMs: number;
  /** The progress line of the command line, if it prints one. */
  readonly text: string | null;
}

export interface RunResult {
  /** Every run passed, nothing is left broken, and nothing got worse than the baseline. */
  readonly ok: boolean;
  readonly id: string;
  readonly outcome: "passed" | "failed" | "inconclusive" | "refused" | "aborted" | "error";
  readonly leftBroken: boolean;
  /** The exit code of `firedrill run`. */
  readonly exitCode: number;
  readonly summary: string;
  readonly objectives: readonly {
    readonly id: string;
    readonly verdict: "met" | "missed" | "inconclusive";
    readonly measured: string;
  }[];
  /** Of the worst run, the most important first. */
  readonly findings: readonly Finding[];
  /** The run's folder, or its address in the bucket. Null if it ended before it had a journal. */
  readonly report: string | null;
  /**
   * Cause and advice if the report did not reach the bucket. `report` is then a folder on this
   * machine, and `ok` is still the drill's.
   */
  readonly unsent: string | null;
  /** Every workload of every run; absent unless the playbooks judge workloads. */
  readonly workloads?: readonly WorkloadResult[];
  /** The drills that a failed upgrade or rollback kept from running; absent if there are none. */
  readonly notRun?: readonly { readonly playbook: string; readonly reason: string }[];
  /** Only with `compare`, and not after an abort. */
  readonly comparison?: Comparison;
}

export interface Finding {
  readonly kind: string;
  readonly subject: string;
  readonly what: string;
  readonly figure: string | null;
  readonly limit: string | null;
  /** Null if it has no part in the outcome. */
  readonly verdict: "met" | "missed" | "inconclusive" | null;
  /** The deepest cause that the run saw behind it, such as "quorum" or "dns". */
  readonly causedBy?: string;
  /** Id of the objective that it reports on. */
  readonly objective?: string;
  readonly cause: string | null;
  /** `line` is YAML to put into the playbook before the commands are run. */
  readonly next: {
    readonly text: string;
    readonly line?: string;
    readonly commands: readonly string[];
  } | null;
}

export interface WorkloadResult {
  readonly playbook: string;
  /** Such as "shop/web". */
  readonly name: string;
  readonly verdict: "met" | "missed" | "inconclusive";
  /** It passed on less than full evidence, such as bare connections or its replicas alone. */
  readonly isPartial?: true;
  /** It is inconclusive, but that has no part in the outcome. */
  readonly isAdvisory?: true;
  /** The suite's reason for living with this miss, which then has no part in the outcome. */
  readonly accepted?: string;
  readonly measured: string;
  /** A store's test writes, with figures if they were `counted`. */
  readonly writes?: {
    readonly status: "counted" | "unchecked" | "unread" | "cache" | "added" | "removed";
    /** Since the command's first drill, less those that an earlier drill lost. */
    readonly acknowledged?: number;
    readonly lost?: number;
    /** The time span of the lost writes. */
    readonly lostMs?: number;
    /** Such as "1-40, 52". */
    readonly lostRows?: string;
  };
  /** The likely causes of a miss. `patch` is the change to make, in YAML. */
  readonly causes: readonly {
    readonly id: string;
    readonly text: string;
    readonly patch: string;
  }[];
  /** The evidence of a miss. `output` holds events or log lines, with secrets masked. */
  readonly evidence?: readonly { readonly text: string; readonly output?: readonly string[] }[];
}

export type ComparisonVerdict = "worse" | "better" | "no-change" | "too-few-runs" | "not-compared";

/** Milliseconds, a count, or a share from 0 to 1. "never": it did not recover. */
export type ComparedValue = number | "never" | "unmeasured";

export interface Comparison {
  /** "too-few-runs" and "not-compared" leave `ok` true, though nothing was shown. */
  readonly verdict: ComparisonVerdict;
  readonly summary: string;
  /** Reasons that objectives could not be compared, each with its advice. */
  readonly warnings: readonly string[];
  readonly objectives: readonly {
    readonly drill: string;
    readonly id: string;
    readonly verdict: ComparisonVerdict;
    /** One value a run, oldest first. */
    readonly baseline: readonly ComparedValue[];
    readonly runs: readonly ComparedValue[];
    /** With too few runs: how many it takes at least. */
    readonly needs: { readonly runs: number; readonly baseline: number } | null;
  }[];
  /** The page with both sets of points: a file, or its address in the bucket. */
  readonly page: string | null;
}

export interface RecoverOptions extends CallOptions {
  /** Defaults to all open runs. */
  readonly run?: string;
  readonly target?: string;
  /** Also finishes the runs that other machines left open in this bucket. */
  readonly reports?: string;
}

export interface RecoverResult {
  /** No selected run is still open. */
  readonly ok: boolean;
  /** Runs that were left alone, because their runner is alive. */
  readonly running: readonly string[];
  readonly runs: readonly {
    readonly id: string | null;
    readonly target: string;
    readonly restored: readonly string[];
    readonly left: readonly string[];
  }[];
}

export interface VerifyOptions extends CallOptions {
  readonly reports?: string;
  /**
   * The file of the public key that runs are signed with. Without it, the signer is not checked.
   */
  readonly key?: string;
  readonly reviewKey?: string;
  readonly allowedSigners?: string;
}

export interface VerifyResult {
  readonly ok: boolean;
  /** The first check that failed, or the reason why nothing could be checked. */
  readonly problem: string | null;
  readonly checks: readonly {
    readonly name: string;
    readonly ok: boolean;
    readonly detail: string;
  }[];
  readonly notChecked: readonly string[];
}

/** Checks a playbook, or those of a list, folder, glob or suite, without a cluster. */
export declare function validate(
  playbooks: string | readonly string[],
  options?: ValidateOptions,
): Promise<ValidateResult>;
/** Resolves one playbook against a live target, and changes nothing. */
export declare function plan(playbook: string, options?: PlanOptions): Promise<PlanResult>;
/**
 * Runs a playbook, or a suite on a cluster that it creates, and writes the reports. The result describes
 * the run that ended worst. A failed drill resolves too, so check `ok`.
 */
export declare function run(playbook: string, options?: RunOptions): Promise<RunResult>;
/** Undoes the faults of runs whose runner died. */
export declare function recover(options?: RecoverOptions): Promise<RecoverResult>;
/** Checks that a run's files are unchanged. Takes its id, or its `report`. */
export declare function verify(run: string, options?: VerifyOptions): Promise<VerifyResult>;
