// Which operations are carried out at once: the same thing done to several processes or folders that have nothing to do with each other. A static
// pod takes a kubelet seconds to start, and whoever brings three members back by hand does not wait for the first before going to the second.
import { factsOf, type Op, subjectOf } from "../core/operations/index.ts";

export interface Numbered {
  /** Place in the plan. */
  readonly index: number;
  readonly op: Op;
}

/** Operations in their order, those that may be carried out at once together. */
export function sideBySide(ops: readonly Op[]): readonly (readonly Numbered[])[] {
  const batches: Numbered[][] = [];
  let last: string | null = null;
  for (const [index, op] of ops.entries()) {
    const kind = kindOf(op);
    const batch = batches.at(-1);
    if (batch !== undefined && kind !== null && kind === last && !batch.some((other) => subjectOf(other.op) === subjectOf(op)))
      batch.push({ index, op });
    else batches.push([{ index, op }]);
    last = kind;
  }
  return batches;
}

/** Operations of one kind may be carried out at once; null: this one is carried out alone. */
function kindOf(op: Op): string | null {
  const batch = factsOf(op).batch?.(op) ?? null;
  return batch === null ? null : `${op.op} ${batch}`;
}
