// What a kind of target does for each operation. A table, so that what carries one out stands beside what describes it.

import type { Op, OpOf } from "../core/operations/index.ts";
import type { Need } from "../core/target/need.ts";
import type { Json } from "../util/json.ts";
import { findNeeds, type NeedCheck } from "./need-checks.ts";

/** One kind of operation, or several that the same part carries out. */
export interface OpEntry<O extends Op> {
  /** Carries it out; gives what was observed. */
  readonly perform: (op: O, signal: AbortSignal) => Promise<Json>;
  /** The exact command line or API call that `perform` would make. */
  readonly describe: (op: O) => string;
  /** What it takes besides the target itself; asked for before the first operation of a run. `before` are those that come earlier. */
  readonly needs: (op: O, before: readonly Op[]) => readonly NeedCheck[];
}

/** For an operation that takes nothing but the target. */
export function needsNothing(): readonly NeedCheck[] {
  return [];
}

/** An entry for every kind of operation there is. */
export type OpTable = { readonly [K in Op["op"]]: OpEntry<OpOf<K>> };

/** The same entry for every operation of a family. */
export function wholeFamily<Name extends Op["op"]>(
  family: readonly { readonly name: Name }[],
  entry: OpEntry<OpOf<NoInfer<Name>>>,
): Pick<OpTable, Name> {
  return sameEntry(
    family.map(({ name }) => name),
    entry,
  );
}

export function sameEntry<Name extends Op["op"]>(names: readonly Name[], entry: OpEntry<OpOf<NoInfer<Name>>>): Pick<OpTable, Name> {
  return Object.fromEntries(names.map((name) => [name, entry])) as unknown as Pick<OpTable, Name>;
}

/** An operation that only calls an API, and so is the same on every target. */
export interface ApiCall<O extends Op, Context> {
  readonly perform: (op: O, context: Context, signal: AbortSignal) => Promise<Json>;
  readonly describe: (op: O) => string;
}

export type ApiCalls<Name extends Op["op"], Context> = { readonly [K in Name]: ApiCall<OpOf<K>, Context> };

/** The entry of an operation. */
export function entryFor(table: OpTable, op: Op): OpEntry<Op> {
  // The table's type says that the entry under an operation's name takes that very operation.
  return table[op.op] as OpEntry<Op>;
}

/** What all of these operations take, asked for at once. */
export async function needsOf(table: OpTable, ops: readonly Op[], signal: AbortSignal): Promise<readonly Need[]> {
  return findNeeds(
    ops.flatMap((op, index) => entryFor(table, op).needs(op, ops.slice(0, index))),
    signal,
  );
}
