// What an operation needs on a machine, such as a program or free space, and whether it is there.
import type { Reason } from "../../text/advised.ts";
import { joinTexts } from "../../text/lists.ts";
import { type Message, messageText, say, type Text } from "../../text/say.ts";
import { joinClauses } from "../records/recorded.ts";

/**
 * A prerequisite of operations besides the target (a program, a version, a file, free space), with
 * the result of checking for it.
 */
export interface Need {
  /** A node, or THIS_MACHINE. */
  readonly on: string;
  /** As in "cp-1 needs …": "512 MiB in /var/lib". */
  readonly what: string;
  /** As in "… to …": "restore etcd". */
  readonly purpose: string;
  readonly ok: boolean;
  /** The thing that was found, or the reason that it is unsuitable. */
  readonly found: string;
  /** The fix, in the imperative, if it is not ok. */
  readonly cure?: string;
  /** Structured forms of the texts, if any contains names or sizes. */
  readonly texts?: NeedTexts;
}

export interface NeedTexts {
  readonly what: Text;
  readonly purpose: Text;
  readonly found: Text;
  readonly cure?: Text;
}

export interface NeedDraft extends Pick<Need, "on" | "ok">, Omit<NeedTexts, "cure"> {
  readonly advice?: Text;
}

/** Builds a need in the form that plans store. */
export function createNeed({ on, ok, what, purpose, found, advice: cure }: NeedDraft): Need {
  const texts: NeedTexts = { what, purpose, found, ...(cure !== undefined && { cure }) };
  return {
    on,
    what: messageText(what),
    purpose: messageText(purpose),
    ok,
    found: messageText(found),
    ...(cure === undefined ? {} : { cure: messageText(cure) }),
    ...([what, purpose, found, cure].some((each) => typeof each === "object") ? { texts } : {}),
  };
}

/** Value of `on` for the runner's machine. */
export const THIS_MACHINE = "this machine";

/** Unmet needs, each with its advice. That of a single need stays apart, as the next step. */
export function describeLacks(needs: readonly Need[]): Reason {
  const [only, ...others] = needs;
  if (only === undefined || others.length > 0) return joinTexts(needs.map(describeLack), ".");
  const { cure } = only.texts ?? only;
  return cure === undefined
    ? nameLack(only)
    : { what: nameLack(only), advice: say`${cure}{@cure}` };
}

/** An unmet need and its advice, as one sentence. */
export function describeLack(need: Need): Message {
  const { cure } = need.texts ?? need;
  return cure === undefined ? nameLack(need) : joinClauses(nameLack(need), say`${cure}{@cure}`);
}

function nameLack({ on, texts, ...words }: Need): Message {
  const { what, purpose, found } = texts ?? words;
  const where: Text = on === THIS_MACHINE ? say`this machine` : on;
  return say`${where} needs ${what} to ${purpose}: ${found}`;
}
