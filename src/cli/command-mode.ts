import type { Io } from "../app/io.ts";
import type { CommandHelp, OptionHelp, ParsedOptions } from "./command.ts";

/** A use of a command that a feature takes over, such as `init --runbook`. */
export interface CommandMode {
  /** The command's name. It calls `runMode` once it has checked the flags that all uses share. */
  readonly command: string;
  /** Flags for a command that spreads `modeOptions` into its table. */
  readonly options?: readonly OptionHelp[];
  /** Returns the exit code, or null if the command line doesn't ask for this mode. */
  readonly run: (help: CommandHelp, options: ParsedOptions, io: Io) => Promise<number | null>;
}
