// The journal's record of how a kind cluster differed from an application's real surroundings.

export interface SurroundingsChecked {
  /** The names and addresses that the seal has blocked since the cluster was sealed. */
  readonly blocked: readonly string[];
  /** The team's network policies that admit Firedrill's pods, as "NAMESPACE/NAME". */
  readonly policies: readonly string[];
}

declare module "../../../core/records/event.ts" {
  interface EventsByOwner {
    readonly surroundings: {
      readonly type: "surroundings.checked";
      readonly data: SurroundingsChecked;
    };
  }
}
