// The result of reading something from a cluster for `firedrill check` or a prediction: the value,
// or the reason why it could not be read.

/** The reason an item is missing. */
export interface Missing {
  readonly kind:
    | "noKube"
    | "noNodes"
    | "oneMachine"
    | "noEtcd"
    | "noEtcdAccess"
    | "forbidden"
    | "failed"
    | "otherServer"
    | "notServed"
    | "unsupported"
    | "disposable"
    | "notSampled";
  /** A resource name or an error message. */
  readonly detail: string;
}

/** `gap` is the reason why a value is incomplete. */
export type Read<T> = { readonly value: T; readonly gap?: Missing } | { readonly missing: Missing };

/** Whether the item should have been readable. The other kinds don't apply, or were turned off. */
export function isFailure({ kind }: Missing): boolean {
  return kind === "forbidden" || kind === "failed";
}
