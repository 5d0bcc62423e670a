// Messages between the runner and the thread that serves the live page.
import type { Outcome } from "../../../core/outcome.ts";
import type { Language } from "../../../text/say.ts";

export interface WebSetup {
  readonly home: string;
  readonly operator: string;
  readonly language: Language;
  readonly isBlind: boolean;
}

export interface Links {
  readonly control: string;
  readonly watch: string;
}

/** The runner's only message. */
export interface Ending {
  /** The exercise's folder, if its report is the one to show. */
  readonly exercise: string | null;
  readonly isBroken: boolean;
  readonly runs: readonly {
    readonly title: string;
    readonly outcome: Outcome;
    readonly dir: string | null;
  }[];
}

export type FromWeb =
  | { readonly type: "listening"; readonly links: Links }
  /** Stop was pressed while no run could receive the request. */
  | { readonly type: "stop"; readonly reason: string }
  | { readonly type: "delivered" };
