// Batches operations that can run concurrently: the same action on independent processes or
// folders. A static pod takes seconds to start, and an operator restarting three members would not
// wait for each in turn.
import { type Op, opFacts, opSubject } from "../core/operations/index.ts";

export interface Numbered {
  /** Position in the plan. */
  readonly index: number;
  readonly op: Op;
}

/** Groups operations, in order, into batches that may run concurrently. */
export function batchOps(ops: readonly Op[], firstIndex = 0): readonly (readonly Numbered[])[] {
  const batches: Numbered[][] = [];
  let last: string | null = null;
  for (const [place, op] of ops.entries()) {
    const index = firstIndex + place;
    const kind = batchKey(op);
    const batch = batches.at(-1);
    if (
      batch !== undefined &&
      kind !== null &&
      kind === last &&
      !batch.some((other) => opSubject(other.op) === opSubject(op))
    )
      batch.push({ index, op });
    else batches.push([{ index, op }]);
    last = kind;
  }
  return batches;
}

/** Operations with the same key may run concurrently; null means that this one runs alone. */
function batchKey(op: Op): string | null {
  const batch = opFacts(op).batch?.(op) ?? null;
  return batch === null ? null : `${op.op} ${batch}`;
}
