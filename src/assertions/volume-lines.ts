// What became of the lines of a volume ledger. Pure.
import type { LedgerLine } from "../core/data/volume-ledger.ts";

/** Numbers that each pod was heard to have synced, by its uid. */
export type Synced = { readonly [writer: string]: { readonly from: number; readonly to: number } };

interface LedgerOutcome {
  /** Nodes in the order in which their pods began to write. */
  readonly nodes: readonly string[];
  /** Lines that were synced and are not there any more. */
  readonly lost: number;
  /** Lines of a pod that wrote on after the next one had begun. */
  readonly together: number;
  /** Lines with a lower number than one before them by the same pod. */
  readonly disordered: number;
}

export function ledgerOutcome(lines: readonly LedgerLine[], synced: Synced): LedgerOutcome {
  const highest = new Map<string, number>();
  const nodes: string[] = [];
  let [together, disordered, current] = [0, 0, ""];
  for (const { number, writer, node } of lines) {
    const before = highest.get(writer);
    if (before === undefined) {
      nodes.push(node);
      current = writer;
    } else {
      if (writer !== current) together += 1;
      if (number < before) disordered += 1;
    }
    highest.set(writer, Math.max(before ?? 0, number));
  }
  const there = new Set(lines.map(({ number }) => number));
  const gaps = Math.max(0, ...there) - there.size;
  // The next pod goes on after what it finds, and so uses the numbers again that were lost at the end.
  const cutOff = Object.entries(synced).map(([writer, { from, to }]) => Math.max(0, to - (highest.get(writer) ?? from - 1)));
  return { nodes, lost: gaps + cutOff.reduce((sum, count) => sum + count, 0), together, disordered };
}
