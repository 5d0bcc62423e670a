// Defines a rule of `firedrill check`. A rule is data: its inputs, its severity, the source of its
// limits, and a pure function over the inputs.

import type { Message, Text } from "../../text/say.ts";
import type { Severity } from "./core/records.ts";
import type { ClusterFacts, Item } from "./seen.ts";

export interface RuleFinding {
  /** Stable for as long as the problem lasts; empty for the cluster as a whole. */
  readonly subject: string;
  readonly what: Text;
  readonly evidence?: readonly Text[];
  /** Overrides the rule's severity. */
  readonly severity?: Severity;
  readonly fix?: Text;
}

/** Something that the rule cannot check here, with the reason. */
export interface Unchecked {
  readonly unchecked: Text;
  /** The rule applies, but a read was denied or failed. That keeps the check from passing. */
  readonly isUnread?: boolean;
}

export interface Rule<Needs extends Item = Item> {
  readonly id: string;
  /** The expected state. */
  readonly title: Message;
  readonly why: Message;
  readonly fix: Message;
  readonly severity: Severity;
  readonly needs: readonly Needs[];
  /** URL of the source of the rule's limits. */
  readonly source: string;
  /** Called only if everything in `needs` was read. Other facts may refine a finding. */
  readonly judge: (
    seen: Pick<ClusterFacts, Needs> & Partial<ClusterFacts>,
    nowMs: number,
    /** The flags that point a suggested command at the checked cluster. */
    targetFlags: string,
  ) => readonly (RuleFinding | Unchecked)[];
}

/** Lets `judge` rely only on the inputs that the rule declares. */
export function defineRule<const Needs extends Item>(rule: Rule<Needs>): Rule {
  return { ...rule };
}
