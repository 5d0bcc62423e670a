// The point of no return of a procedure whose undo would discard writes, such as a restore. Before
// that point, an interrupted procedure is undone. After it, the procedure is finished instead.

import { type Op, opFacts } from "./operations/index.ts";

export interface NoReturn {
  /** The number of operations of `recovers` that come before it. */
  readonly at: number;
  /** Completes the procedure from any later moment, and is safe to repeat. */
  readonly finish: readonly Op[];
}

/** The way in which an interrupted procedure is brought to an end. */
export type Direction = "forward" | "back";

/** The operations that record the point of no return on the machines. */
export function listKeeps({ finish }: NoReturn): readonly Op[] {
  return finish.filter((op) => opFacts(op).keepsOldData === true);
}
