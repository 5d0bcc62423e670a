// Commands and flags of etcd's and Kubernetes' tools, as scripts/record-tools.ts recorded them.
import recorded from "./tools.json" with { type: "json" };

/**
 * Maps a command, such as "member add", to its flags; those of "" apply to all. A flag that needs a
 * value ends in "=". An alias maps to ">" and its command.
 */
export type Commands = ReadonlyMap<string, string>;

/**
 * Each release, oldest first, holds its differences from the one before. Null removes a command.
 */
export type ToolTable = Record<string, Record<string, Record<string, string | null>>>;

export interface Release {
  readonly version: string;
  readonly commands: Commands;
}

export function listReleases(tool: string, table: ToolTable = recorded): readonly Release[] {
  const commands = new Map<string, string>();
  return Object.entries(table[tool] ?? {}).map(([version, changes]) => {
    for (const [command, flags] of Object.entries(changes)) {
      if (flags === null) commands.delete(command);
      else commands.set(command, flags);
    }
    return { version, commands: new Map(commands) };
  });
}

export function compareVersions(a: string, b: string): number {
  return a.localeCompare(b, "en", { numeric: true });
}

export function minorOf(version: string): string {
  return version.split(".", 2).join(".");
}
