// Prepares residue for a journal or for `status`.
import type { Residue } from "./target.ts";

/** Leaves out the arguments of a timer's commands, whose secrets only their own run knew. */
export function recordableResidue(found: readonly Residue[]): readonly Residue[] {
  return found.map((residue) => ({
    ...residue,
    fix: residue.fix.map((op) => ("argv" in op ? { ...op, argv: op.argv.slice(0, 1) } : op)),
  }));
}
