// THE registration point of types of target. Whoever has a target's text ("kind:lab") asks here, and knows no type by name.

import { errorOf } from "../core/errors.ts";
import type { TargetName, TargetType } from "../core/target/target-type.ts";
import { say } from "../text/say.ts";
import { kindType } from "./kind/type.ts";
import { localType } from "./local/type.ts";
import { clusterType } from "./profile/type.ts";
import { standaloneType } from "./standalone/type.ts";

/** The first is what is meant where nobody names a type. */
export const targetTypes: readonly [TargetType, ...TargetType[]] = [localType, kindType, clusterType, standaloneType];

/** How people write a target, and as `--target` takes it. */
export function targetText({ type, name }: TargetName): string {
  return `${type}:${name}`;
}

/** A type by name; undefined where this version has none. */
export function findType(type: string): TargetType | undefined {
  return targetTypes.find((known) => known.type === type);
}

/** The type of a target that something on the disk speaks of. Throws TARGET_UNKNOWN where this version does not know it. */
export function typeOf({ type, name }: TargetName): TargetType {
  const found = findType(type);
  if (found !== undefined) return found;
  throw errorOf(
    "TARGET_UNKNOWN",
    say`"${type}:${name}" is a target of a type that this version does not know`,
    say`use the version of firedrill that wrote it`,
  );
}
