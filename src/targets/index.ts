// The only registry of target types. Callers resolve a target such as "kind:lab" here, and never
// refer to a type by name.

import { createError } from "../core/errors.ts";
import type { TargetName, TargetType } from "../core/target/target-type.ts";
import { featureTargetTypes } from "../features/joined/target-types.ts";
import { say } from "../text/say.ts";
import { kindType } from "./kind/type.ts";
import { localType } from "./local/type.ts";
import { clusterType } from "./profile/type.ts";
import { standaloneType } from "./standalone/type.ts";

/** The first is the default. */
export const targetTypes: readonly [TargetType, ...TargetType[]] = [
  localType,
  kindType,
  clusterType,
  standaloneType,
  ...featureTargetTypes.map((create) => create(requireType)),
];

/** A target in the form that `--target` takes. */
export function targetText({ type, name }: TargetName): string {
  return `${type}:${name}`;
}

/** Looks up a type by name; undefined if this version lacks it. */
export function findType(type: string): TargetType | undefined {
  return targetTypes.find((known) => known.type === type);
}

/**
 * The type of a target named in a stored file. Throws TARGET_UNKNOWN if this version does not know
 * it.
 */
export function requireType({ type, name }: TargetName): TargetType {
  const found = findType(type);
  if (found !== undefined) return found;
  throw createError(
    "TARGET_UNKNOWN",
    say`this version of Firedrill does not support the target type of "${type}:${name}"`,
    say`use the version of Firedrill that recorded this target`,
  );
}
