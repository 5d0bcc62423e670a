// A rule is data: what it needs, how bad it is, where its limits come from, and a pure function over what was seen.
import type { Severity } from "../core/records/readiness.ts";
import type { Message, Text } from "../text/say.ts";
import type { Item, Seen } from "./seen.ts";

/** One thing that a rule found. */
export interface Found {
  /** Stays the same while the trouble does; empty for the cluster as a whole. */
  readonly subject: string;
  readonly what: Text;
  readonly evidence?: readonly Text[];
  /** Where it is not the rule's own. */
  readonly severity?: Severity;
  readonly fix?: Text;
}

/** A part that this rule cannot judge here, and why. */
export interface Unchecked {
  readonly unchecked: Text;
}

export interface Rule<Needs extends Item = Item> {
  readonly id: string;
  /** What should be true. */
  readonly title: Message;
  readonly why: Message;
  readonly fix: Message;
  readonly severity: Severity;
  readonly needs: readonly Needs[];
  /** A page that its limits are from. */
  readonly source: string;
  /** Called only when all that it needs was read. */
  readonly judge: (seen: Pick<Seen, Needs>, nowMs: number) => readonly (Found | Unchecked)[];
}

/** Lets `judge` see only what the rule says it needs. */
export function defineRule<const Needs extends Item>(rule: Rule<Needs>): Rule {
  return { ...rule };
}
