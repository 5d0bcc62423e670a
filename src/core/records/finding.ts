// A result as data. Every first screen is made from findings, in the order of `rankFindings`.

import { type Language, messageText, type Text } from "../../text/say.ts";
import type { Verdict } from "../outcome.ts";

/** These come before any verdict, because the cluster needs help or the rest can't be trusted. */
const URGENT_KINDS = ["broken", "journal", "down", "ended", "voided"] as const;
/** Causes before their consequences. */
const JUDGED_KINDS = [
  "step",
  "doubt",
  "workload",
  "limit",
  "loss",
  "harm",
  "check",
  "caveat",
  // What one fault did, and who ended it. These have no verdict, and follow all others.
  "fault",
] as const;

export type CauseKind =
  | "quorum"
  | "balancer"
  | "rejected"
  | "leaders"
  | "kubelets"
  | "dns"
  | "preempted"
  | "restarted"
  | "readiness"
  | "shortage"
  | "dependency";

export interface Finding<Words = string> {
  readonly kind: (typeof URGENT_KINDS)[number] | (typeof JUDGED_KINDS)[number];
  readonly subject: Words;
  /** Its first sentence can stand alone. */
  readonly what: Words;
  /** A finding with a figure is a row of the first screen's table. */
  readonly figure: Words | null;
  readonly limit: Words | null;
  /** Null if it has no part in the outcome. */
  readonly verdict: Verdict | null;
  /** Id of the objective that it reports on. */
  readonly objective?: string;
  /** It passed on less than full evidence, which its figure names. */
  readonly isPartial?: true;
  /** It missed its limit, but is a failure that the team has accepted. Its verdict is null. */
  readonly isAccepted?: true;
  /** A caveat that is on the first screen, whatever the outcome. */
  readonly isAlwaysShown?: true;
  /** It quotes a pod's log. A suite shows only one such finding, and a webhook gets none. */
  readonly isQuote?: true;
  /** The deepest cause that the run saw behind it. */
  readonly causedBy?: CauseKind;
  readonly cause: Words | null;
  readonly next: NextStep<Words> | null;
}

export interface NextStep<Words = string> {
  readonly text: Words;
  /** YAML to put into the playbook first. `text` says where. */
  readonly line?: string;
  /** For a shell, in order. */
  readonly commands: readonly string[];
}

/** The change that would settle a doubt, before it is fitted to how the run was started. */
export type Remedy =
  | { readonly change: "nothing" }
  | { readonly change: "target" }
  | { readonly change: "hold"; readonly step: string; readonly value: string }
  | { readonly change: "parameter"; readonly name: string; readonly value: string }
  | { readonly change: "omit"; readonly flag: string }
  | { readonly change: "playbook"; readonly under: string; readonly line: string };

interface Ranked extends Pick<Finding, "kind" | "verdict"> {
  /** Orders findings that are otherwise equal, the greatest first. */
  readonly weight?: number;
}

export function isUrgent({ kind }: Ranked): boolean {
  return URGENT_KINDS.some((each) => each === kind);
}

/** The most important first. Among failures, lost data leads. */
export function rankFindings<T extends Ranked>(findings: readonly T[]): readonly T[] {
  const kinds = [...URGENT_KINDS, ...JUDGED_KINDS];
  const byVerdict = (finding: T): number =>
    isUrgent(finding) ? -1 : ["missed", "inconclusive", null, "met"].indexOf(finding.verdict);
  const byKind = ({ kind, verdict }: T): number =>
    verdict === "met" || (kind === "loss" && verdict === "missed") ? 0 : kinds.indexOf(kind);
  return findings.toSorted(
    (a, b) =>
      byVerdict(a) - byVerdict(b) || byKind(a) - byKind(b) || (b.weight ?? 0) - (a.weight ?? 0),
  );
}

/** Of ranked findings, the one that explains the outcome. */
export function findLead<T extends Ranked>(ranked: readonly T[]): T | undefined {
  return ranked.find((finding) => isUrgent(finding) || finding.verdict !== null);
}

export function printFinding(finding: Finding<Text>, language: Language): Finding {
  const print = (text: Text): string => messageText(text, language);
  const { subject, what, figure, limit, cause, next } = finding;
  return {
    ...finding,
    subject: print(subject),
    what: print(what),
    figure: figure && print(figure),
    limit: limit && print(limit),
    cause: cause && print(cause),
    next: next && { ...next, text: print(next.text) },
  };
}
