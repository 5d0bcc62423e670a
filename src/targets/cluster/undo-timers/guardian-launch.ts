import type { TargetName } from "../../../core/target/target-type.ts";
import { programFile } from "../../../util/files/package-files.ts";
import type { GuardianLaunch } from "./guardian.ts";

/** How a guardian of a target is started. */
export function guardianLaunch(home: string, { type, name }: TargetName): GuardianLaunch {
  return { entry: programFile("targets/guardian"), args: [home, `${type}:${name}`] };
}
