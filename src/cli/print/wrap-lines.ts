// Wraps what a command prints to a terminal. Pipes, files and data get their lines unchanged.

import type { Sink } from "../../app/io.ts";
import { wrapOutput } from "../../report/wrap-output.ts";
import { redactValues } from "../../util/redact.ts";
import type { CommandHelp } from "../command.ts";

/** Flags that ask for a format that programs read. */
const DATA_FLAGS = new Set(["--json", "--markdown", "--openmetrics"]);

export function wrapLines(sink: Sink): Sink {
  if (sink.isTerminal !== true) return sink;
  return {
    // A secret that was wrapped could not be found.
    write: (text, isVerbatim = false) =>
      sink.write(isVerbatim ? text : wrapOutput(redactValues(text), sink.columns)),
    get columns() {
      return sink.columns;
    },
  };
}

/** The standard output for a command, which is wrapped unless the command prints data. */
export function wrapUnlessData(stdout: Sink, help: CommandHelp, args: readonly string[]): Sink {
  const isData = help.printsData === true || args.some((arg) => DATA_FLAGS.has(arg));
  return isData ? stdout : wrapLines(stdout);
}
