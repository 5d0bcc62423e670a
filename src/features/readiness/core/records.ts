// Results of `firedrill check` as plain data, shared by all output formats.

import type { Environment } from "../../../core/target/environment.ts";
import type { Text } from "../../../text/say.ts";
import type { Prediction } from "../../predictions/core/records.ts";

/**
 * high: the next ordinary failure causes an outage or data loss. medium: recovery would be slower
 * or harder. low: worth knowing.
 */
export const SEVERITIES = ["high", "medium", "low"] as const;
export type Severity = (typeof SEVERITIES)[number];

export interface ReadinessFinding {
  /**
   * `rule` or `rule/subject`. Stable across checks, since baselines and SARIF identify a finding by
   * it.
   */
  readonly id: string;
  readonly rule: string;
  readonly severity: Severity;
  /** The affected object, such as "shop/deployment/cart"; empty for the entire cluster. */
  readonly subject: string;
  readonly what: string;
  /** Observations that support it. */
  readonly evidence: readonly string[];
  /** A specific fix, if the rule's general advice doesn't apply. */
  readonly fix?: string;
  /** An acceptance of this finding that has expired. */
  readonly expired?: Acceptance;
}

/** Acceptance of a finding, with its author, expiry and reason. */
export interface Acceptance {
  /** Finding id from the baseline; may end in "*". */
  readonly finding: string;
  /** Last valid day, in UTC. */
  readonly until: string;
  readonly by: string;
  readonly why: string;
}

export interface CheckedRule {
  readonly id: string;
  readonly title: string;
  readonly why: string;
  readonly fix: string;
  /** Source of the rule's limits. */
  readonly source: string;
}

export interface NotChecked {
  readonly rule: string;
  readonly why: string;
  /** The rule applies, but a read was denied or failed. */
  readonly unread?: true;
  /** The baseline's entry that does without this rule. */
  readonly acceptance?: Acceptance;
}

/** A baseline accepts that a rule can't be read by this prefix and the rule's id. */
export const NOT_CHECKED = "not-checked/";

export interface ReadinessReport {
  readonly schema: "firedrill.dev/check/v1";
  /** RFC 3339. */
  readonly checkedAt: string;
  readonly target: {
    readonly type: string;
    readonly name: string;
    readonly environment: Environment;
    readonly fingerprint: string;
    /** Kubernetes version; null without Kubernetes. */
    readonly kubernetes: string | null;
    /** The standby that it was compared with. */
    readonly against?: string;
  };
  /** All rules. */
  readonly rules: readonly CheckedRule[];
  /** Worst first. */
  readonly findings: readonly ReadinessFinding[];
  readonly accepted: readonly (ReadinessFinding & { readonly acceptance: Acceptance })[];
  /** Rules, or parts of them, that could not be checked. */
  readonly notChecked: readonly NotChecked[];
  /** Ids of rules that were checked in full and found nothing. */
  readonly passed: readonly string[];
  /** Entries of the baseline that no finding matches. */
  readonly unmatched: readonly Acceptance[];
  /** Only with `--lose` or `--drain`. */
  readonly prediction?: Prediction<Text>;
}

/** Whether one severity is at least as bad as another. */
export function isAtLeast(severity: Severity, min: Severity): boolean {
  return SEVERITIES.indexOf(severity) <= SEVERITIES.indexOf(min);
}

/** Whether this keeps the check from passing: a failed read that the baseline doesn't accept. */
export function isUnmeasured({ unread, acceptance }: NotChecked): boolean {
  return unread === true && acceptance === undefined;
}
