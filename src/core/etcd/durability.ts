// The settings of etcd that decide whether an acknowledged write survives a restart.

import { flagValue } from "../../util/os/flags.ts";

const SWITCHES = ["unsafe-no-fsync", "force-new-cluster"] as const;
const FOLDERS = ["data-dir", "wal-dir"] as const;
type Setting = (typeof SWITCHES | typeof FOLDERS)[number];

export const TEMPORARY_FOLDER = /^\/(tmp|var\/tmp|run|dev\/shm)(\/|$)/;

export interface Durability {
  /** Unsafe switches that are on. */
  readonly switches: readonly (typeof SWITCHES)[number][];
  /** Folders with data that a reboot, or the end of its pod, may empty. */
  readonly temporaryFolders: readonly string[];
}

/** Go's spellings of true, and those that YAML adds. */
function isOn(value = ""): boolean {
  return /^(1|t|true|y|yes|on)$/i.test(value);
}

/** Reads durability from the settings in effect on a member's machine. */
export function durabilityFromSettings(
  settings: { readonly get: (name: Setting) => string | undefined },
  isEphemeral = false,
): Durability {
  return {
    switches: SWITCHES.filter((name) => isOn(settings.get(name))),
    temporaryFolders: FOLDERS.flatMap((name) => {
      const folder = settings.get(name) ?? "";
      return TEMPORARY_FOLDER.test(folder) || (isEphemeral && name === "data-dir") ? [folder] : [];
    }),
  };
}

/**
 * Reads durability from a command and its environment, in which null is a value from elsewhere.
 * Null if that leaves the answer open. Folders aren't judged, because a volume may be mounted on
 * them.
 */
export function durabilityFromCommand(
  command: readonly string[],
  env: ReadonlyMap<string, string | null> = new Map(),
): Durability | null {
  // A shell may get the whole command as one argument.
  const words = command
    .flatMap((arg) => arg.replaceAll(/["']/g, "").split(/\s+/))
    // A switch never takes the next word, which in a script may be a backslash.
    .map((word) => (SWITCHES.some((name) => word.endsWith(`-${name}`)) ? `${word}=true` : word));
  const read = (name: string): string | null | undefined => {
    const flag = flagValue(words, name);
    if (flag === undefined) return env.get(`ETCD_${name.toUpperCase().replaceAll("-", "_")}`);
    return flag.includes("$") ? null : flag;
  };
  // etcd ignores flags and variables if it has a config file.
  if (words.length === 0 || read("config-file") !== undefined) return null;
  const switches = SWITCHES.filter((name) => isOn(read(name) ?? ""));
  if (switches.length === 0 && SWITCHES.some((name) => read(name) === null)) return null;
  return { switches, temporaryFolders: [] };
}
