// What `firedrill check` says of a cluster: plain data, for every format alike.
import type { Environment } from "../target/environment.ts";

/** high: the next ordinary failure takes service or data. medium: recovery would be slower or harder. low: worth knowing. */
export const SEVERITIES = ["high", "medium", "low"] as const;
export type Severity = (typeof SEVERITIES)[number];

export interface ReadinessFinding {
  /** The same at every check: `rule`, or `rule/subject`. Baselines and SARIF know a finding by it. */
  readonly id: string;
  readonly rule: string;
  readonly severity: Severity;
  /** What it is about, such as "shop/deployment/cart"; empty for the cluster as a whole. */
  readonly subject: string;
  readonly what: string;
  /** What was seen that shows it. */
  readonly evidence: readonly string[];
  /** What to do about this one, where the rule's own advice does not fit. */
  readonly fix?: string;
  /** It was accepted until this day, which has passed. */
  readonly expired?: Acceptance;
}

/** Who accepts a finding, until when and why. */
export interface Acceptance {
  /** As the baseline names it; may end in "*". */
  readonly finding: string;
  /** The last day that it counts, in UTC. */
  readonly until: string;
  readonly by: string;
  readonly why: string;
}

export interface CheckedRule {
  readonly id: string;
  readonly title: string;
  readonly why: string;
  readonly fix: string;
  /** Where its limits come from. */
  readonly source: string;
}

export interface ReadinessReport {
  readonly schema: "firedrill.dev/check/v1";
  /** RFC 3339. */
  readonly checkedAt: string;
  readonly target: {
    readonly type: string;
    readonly name: string;
    readonly environment: Environment;
    readonly fingerprint: string;
    /** Of Kubernetes; null without. */
    readonly kubernetes: string | null;
  };
  /** Every rule there is. */
  readonly rules: readonly CheckedRule[];
  /** Worst first. */
  readonly findings: readonly ReadinessFinding[];
  readonly accepted: readonly (ReadinessFinding & { readonly acceptance: Acceptance })[];
  /** Rules, or parts of them, that nothing can be said about. */
  readonly notChecked: readonly { readonly rule: string; readonly why: string }[];
  /** Ids of rules that were checked in full and found nothing. */
  readonly passed: readonly string[];
  /** Entries of the baseline that no finding matches. */
  readonly unmatched: readonly Acceptance[];
}

/** Whether one severity is at least as bad as another. */
export function isAtLeast(severity: Severity, least: Severity): boolean {
  return SEVERITIES.indexOf(severity) <= SEVERITIES.indexOf(least);
}
