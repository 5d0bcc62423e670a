import type { Messages } from "../text/messages.ts";
import type { Text } from "../text/say.ts";

/** One thing that was looked at. */
export interface Check {
  /** Stable, for programs: one word or two. */
  readonly name: keyof Messages["evidence"]["checks"];
  readonly ok: boolean;
  /** What holds; or what does not: file, line or byte, and what is there. */
  readonly detail: Text;
}

/** Checks made, and what could not be checked. */
export interface Checked {
  readonly checks: readonly Check[];
  readonly notChecked: readonly Text[];
}
