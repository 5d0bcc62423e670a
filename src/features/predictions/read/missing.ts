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
    | "disposable"
    | "notSampled";
  /** A resource name or an error message. */
  readonly detail: string;
}

export type Read<T> = { readonly value: T } | { readonly missing: Missing };
