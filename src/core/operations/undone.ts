// How an operation says what the cluster must look like after an undo that holds it.
import type { Message } from "../../text/say.ts";
import type { ClusterView } from "../target/view.ts";

/** Where a check looks, in the order in which problems are reported. */
export const CHECKED_PLACES = ["member", "component", "api", "power", "machine", "etcd"] as const;
export type CheckedPlace = (typeof CHECKED_PLACES)[number];

type Fields = Readonly<Record<string, unknown>>;

/** A look at the target after an undo. */
export interface Observed {
  readonly view: ClusterView;
  /** Not typed as `Residue`: that holds operations, whose type is inferred from the definitions that use this one. */
  readonly residue: readonly { readonly kind: string; readonly what: string; readonly tag?: string; readonly fix: readonly Fields[] }[];
}

/** `pending`: it runs again and has yet to answer, so the undo waits for as long as it has time. */
export type UndoProblem = Message | { readonly pending: Message };

export interface UndoCheck<O> {
  /** For "member", "component" and "power", only the last operation on each subject is checked. */
  readonly place: CheckedPlace;
  readonly problems: (op: O, observed: Observed) => readonly UndoProblem[];
}

/** Whether residue of this kind is left whose fix has these fields. The kind matters: an armed dead-man lists the same operations. */
export function isLeft({ residue }: Observed, kind: string, fields: Fields): boolean {
  const matches = (op: Fields): boolean => Object.entries(fields).every(([key, value]) => op[key] === value);
  return residue.some((left) => left.kind === kind && left.fix.some(matches));
}
