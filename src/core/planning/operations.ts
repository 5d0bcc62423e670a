// Operations as a plan stores them.

import type { Json } from "../../util/json.ts";
import type { NoReturn } from "../no-return.ts";
import { type Op, opFacts } from "../operations/index.ts";

export type PlannedOperation = { readonly op: string } & Readonly<Record<string, Json>>;

/** `finish` replaces the undo after a point of no return, and is absent where it is empty. */
export const OPERATION_PHASES = ["breaks", "recovers", "undo", "finish", "cleanup"] as const;
export type OperationPhase = (typeof OPERATION_PHASES)[number];
type Phases<T> = Readonly<Record<Exclude<OperationPhase, "finish">, readonly T[]>>;
export type PlannedOperations = Phases<PlannedOperation> & {
  readonly finish?: readonly PlannedOperation[];
};

export function planOperations(
  step: Phases<Op> & { readonly noReturn?: NoReturn },
): PlannedOperations {
  const finish = step.noReturn?.finish ?? [];
  return {
    ...(finish.length > 0 && { finish: finish.map(withoutLiveFields) }),
    breaks: step.breaks.map(withoutLiveFields),
    recovers: step.recovers.map(withoutLiveFields),
    undo: step.undo.map(withoutLiveFields),
    cleanup: step.cleanup.map(withoutLiveFields),
  };
}

function withoutLiveFields(op: Op): PlannedOperation {
  const live: readonly string[] = opFacts(op).liveFields ?? [];
  const fields = Object.entries(op).filter(
    ([name, value]) => value !== undefined && !live.includes(name),
  );
  return Object.fromEntries(fields) as PlannedOperation;
}

/** An operation's data on one line, such as `member.stop member="m1" how="kill"`. */
export function formatOperation({ op, ...data }: PlannedOperation): string {
  const fields = Object.entries(data).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return [op, ...fields].join(" ");
}
