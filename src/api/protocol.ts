// Messages between a caller of the API and the process that does its work.
import type { RunEvent } from "./types.ts";

export interface Call {
  readonly name: "validate" | "plan" | "run" | "recover" | "verify";
  /** Unchecked, because callers may not use TypeScript. */
  readonly options: object;
}

export interface Failure {
  readonly message: string;
  readonly code?: string;
  readonly hint?: string | undefined;
}

export type Reply =
  { readonly event: RunEvent } | { readonly result: unknown } | { readonly failure: Failure };
