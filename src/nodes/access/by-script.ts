// The parts of an access that follow from being able to run a script.

import { readScript } from "../../system/read-script.ts";
import { say } from "../../text/say.ts";
import { randomHex } from "../../util/random.ts";
import { fileTrouble } from "./file-trouble.ts";
import type { NodeAccess, NodeTools } from "./node-access.ts";
import { findTools } from "./node-tools.ts";

/** Writes a file whole or not at all: $1 path, $2 base64, $3 mode, $4 something nobody else has. */
const WRITE = readScript(import.meta.url, "write-file.sh");

/** A script and its arguments that run a program. */
export function execScript(argv: readonly string[], input: string | Uint8Array | undefined): readonly [string, readonly string[]] {
  if (input === undefined) return ['"$@"', argv];
  return ['fd_in=$1; shift; printf %s "$fd_in" | base64 -d | "$@"', [Buffer.from(input).toString("base64"), ...argv]];
}

export function byScript(
  node: string,
  script: NodeAccess["script"],
  filter: "kube-proxy" | "own",
): Pick<NodeAccess, "script" | "readFile" | "writeFile" | "tools"> {
  let tools: Promise<NodeTools> | null = null;
  return {
    script,
    readFile: async (path, signal) => {
      const { exitCode, stdout, stderr } = await script('base64 -- "$1"', [path], {}, signal);
      if (exitCode !== 0) throw fileTrouble(say`reading "${path}" on node "${node}"`, stderr, say`exit code ${exitCode}`);
      return Buffer.from(stdout, "base64");
    },
    writeFile: async (path, bytes, mode, signal) => {
      // A script's arguments are in no argument list that others can see.
      const { exitCode, stderr } = await script(
        WRITE,
        [path, Buffer.from(bytes).toString("base64"), mode.toString(8), randomHex(4)],
        {},
        signal,
      );
      if (exitCode !== 0) throw fileTrouble(say`writing "${path}" on node "${node}"`, stderr, say`exit code ${exitCode}`);
    },
    tools: async (signal) => {
      tools ??= findTools(script, filter, signal).catch((error: unknown) => {
        tools = null;
        throw error;
      });
      return tools;
    },
  };
}
