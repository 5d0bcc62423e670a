// Records the command line of a run, so that a report can say how to repeat it.
import type { Playbook } from "../playbook.ts";

/** Stands for a value that may be a secret. */
export const HIDDEN = "…";

/** The command line of a run, as far as it is needed to repeat it. */
export interface Invocation {
  readonly command: "run" | "demo" | "rehearse-backup";
  /** A switch has an empty value. */
  readonly flags: readonly (readonly [name: string, value: string])[];
  /** Parameters that differ from their defaults. */
  readonly set: Readonly<Record<string, string>>;
  /** The file of another playbook, whose `spec.target` this run needs. */
  readonly targetFrom?: string;
  /** The file of the suite that holds this run's target or settings. */
  readonly suite?: string;
}

/** A suite without which a run would differ, and the command's own `--set`. */
export interface NeededSuite {
  readonly file: string;
  readonly set: Invocation["set"];
}

/** `firedrill run` with the playbook's values, and no other flag. A suite brings its own values. */
export function plainInvocation({
  parameters,
  targetFrom,
  neededSuite,
}: Pick<Playbook, "parameters"> &
  Pick<Invocation, "targetFrom"> & { readonly neededSuite?: NeededSuite }): Invocation {
  const changed = Object.entries(parameters)
    .filter(([, each]) => each.value !== each.default)
    .map(([name, { value }]) => [name, value] as const);
  const given = neededSuite === undefined ? changed : Object.entries(neededSuite.set);
  return {
    command: "run",
    flags: [],
    ...(targetFrom !== undefined && { targetFrom }),
    ...(neededSuite !== undefined && { suite: neededSuite.file }),
    set: Object.fromEntries(given.map(([name, value]) => [name, String(value)])),
  };
}
