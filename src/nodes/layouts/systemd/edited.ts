// Builds the systemd drop-in files that start an etcd service once with extra flags, such as
// --force-new-cluster. Drills need that to replace a member or force a new cluster. units.ts writes
// the files to the node.

import { createError } from "../../../core/errors.ts";
import { say } from "../../../text/say.ts";
import { parseFlags } from "../../../util/os/flags.ts";
import { dropInDir, EDITED_ENVIRONMENT } from "./unit-scripts.ts";

/** Contents of a unit's drop-in files. */
export interface EditedUnit {
  readonly conf: string;
  readonly environment: string;
}

/**
 * Overrides each setting where the unit defines it. etcd refuses a setting that is both a flag and
 * a variable, and ignores both if it has a config file. `command` is the unit's own, from
 * `systemctl show`.
 */
export function editedUnit(
  unit: string,
  command: string,
  args: readonly string[],
  hasConfigFile: boolean,
): EditedUnit {
  if (hasConfigFile) {
    throw createError(
      "TARGET_LACKS_CAPABILITY",
      say`${unit} uses a configuration file, so Firedrill cannot override its settings`,
      say`skip drills that replace a member or force a new cluster`,
    );
  }
  let changed = command;
  const environment: string[] = [];
  for (const { name, value } of parseFlags(args)) {
    const own = new RegExp(`(\\s)--?${name}(?:[=\\s]\\S+)?(?=\\s|$)`);
    if (own.test(changed)) changed = changed.replace(own, () => ` --${name}=${value}`);
    else environment.push(`ETCD_${name.toUpperCase().replaceAll("-", "_")}="${value}"`);
  }
  const lines = [
    "# Firedrill: other settings for one start.",
    "[Service]",
    `EnvironmentFile=${dropInDir(unit)}/${EDITED_ENVIRONMENT}`,
  ];
  if (changed !== command) lines.push("ExecStart=", `ExecStart=${changed}`);
  return { conf: `${lines.join("\n")}\n`, environment: `${environment.join("\n")}\n` };
}
