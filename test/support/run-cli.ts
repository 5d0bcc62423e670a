// Runs the CLI, or one command, in this process and a given folder, capturing its output.
import { join } from "node:path";
import type { Io } from "../../src/app/io.ts";
import type { Command } from "../../src/cli/command.ts";
import { runCli } from "../../src/cli/main.ts";
import { FiredrillError } from "../../src/core/errors.ts";

export interface Ran<Code = number> {
  readonly code: Code;
  readonly out: string;
  readonly err: string;
}

export interface Kept {
  readonly io: Io;
  /** The output so far, with the exit code. */
  readonly ran: <Code>(code: Code) => Ran<Code>;
}

/** Captured I/O with no terminal, no prompts, and a home below `cwd`. */
export function keptIo(cwd: string, more: Partial<Pick<Io, "env" | "stdin">> = {}): Kept {
  let out = "";
  let err = "";
  const io: Io = {
    stdout: { write: (text) => void (out += text), columns: 80 },
    stderr: { write: (text) => void (err += text), columns: 80 },
    stdin: async () => new Uint8Array(),
    ask: async () => "",
    env: {},
    cwd,
    isTTY: false,
    color: false,
    home: join(cwd, "home"),
    user: "tester",
    interrupted: new AbortController().signal,
    ...more,
  };
  return { io, ran: (code) => ({ code, out, err }) };
}

export async function cliIn(cwd: string, ...args: readonly string[]): Promise<Ran> {
  const { io, ran } = keptIo(cwd);
  return ran(await runCli(args, io));
}

/** Runs one command. A thrown error becomes its code, with message and hint as the output. */
export async function commandIn({ io, ran }: Kept, command: Pick<Command, "run">, args: readonly string[]): Promise<Ran<number | string>> {
  try {
    return ran(await command.run(args, io));
  } catch (error) {
    if (!(error instanceof FiredrillError)) throw error;
    return { ...ran(error.code), err: `${error.message}; ${error.hint ?? ""}` };
  }
}
