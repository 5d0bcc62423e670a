// Declares what a test needs from the machine. A skipped test carries its reason, which scripts/test.ts prints.

import { spawnSync } from "node:child_process";
import type { TestContext } from "vitest";

declare module "vitest" {
  interface TaskMeta {
    /** The reason it was skipped. */
    why?: string;
  }
}

/** Options for a test, or a `describe` and everything in it, which is skipped when something is missing. */
export function needs(missing: string | null): { readonly skip: boolean; readonly meta: { readonly why?: string } } {
  return missing === null ? { skip: false, meta: {} } : { skip: true, meta: { why: missing } };
}

/** Skips a test for a reason that is known only at run time. */
export function skipBecause(context: TestContext, why: string): never {
  context.task.meta.why = why;
  return context.skip(why);
}

/** Names the programs that this machine lacks; null if it has all. */
export function missingPrograms(...programs: readonly string[]): string | null {
  const missing = programs.filter((program) => spawnSync("sh", ["-c", 'command -v "$1"', "sh", program]).status !== 0);
  return missing.length === 0 ? null : `${missing.join(", ")} not on PATH`;
}

export function needsPrograms(...programs: readonly string[]): ReturnType<typeof needs> {
  return needs(missingPrograms(...programs));
}
