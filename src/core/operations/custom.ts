// Custom operations: run a program on the runner's machine, or prompt a person.
import { z } from "zod";
import { isObject } from "../../util/json.ts";
import { FiredrillError } from "../errors.ts";
import { surroundingsSchema } from "../target/surroundings.ts";
import type { Target } from "../target/target.ts";
import { operation } from "./define.ts";
import type { Op, OpOf } from "./index.ts";

export const customOperations = [
  operation("command.run", {
    role: "change",
    data: {
      argv: z.array(z.string()).min(1),
      timeoutMs: z.number().positive(),
      /** Use the kubeconfig of the shell that started the run instead of the target's. */
      inheritKubeconfig: z.literal(true).optional(),
      /** Absent in older records, where the command inherits the environment of the process that runs it. */
      surroundings: surroundingsSchema.optional(),
    },
    permissions: null,
    part: null,
    surroundings: (op, { own, shellKubeconfig }) => ({ ...own, kubeconfig: op.inheritKubeconfig === true ? shellKubeconfig : null }),
  }),
  operation("manual.prompt", { role: "prompt", data: { text: z.string(), timeoutMs: z.number().positive() }, permissions: null }),
] as const;

/** Whether a command can run without its target. One recorded without `surroundings` would reach whatever cluster this shell is set to. */
export function isStandaloneCommand(op: Op): op is OpOf<"command.run"> {
  return op.op === "command.run" && op.surroundings !== undefined;
}

/** Runs a check command and returns its exit code; non-zero is a result, not an error. Null if it was killed by a signal. */
export async function commandExit(
  target: Target,
  command: Pick<OpOf<"command.run">, "argv" | "timeoutMs" | "inheritKubeconfig">,
  signal: AbortSignal,
): Promise<number | null> {
  try {
    const evidence = await target.perform({ op: "command.run", ...command }, signal);
    const code = isObject(evidence) ? evidence["exitCode"] : undefined;
    return typeof code === "number" ? code : 0;
  } catch (error) {
    // `command.run` fails on a non-zero code, and includes it in the message.
    if (!(error instanceof FiredrillError) || error.code !== "TOOL_FAILED") throw error;
    const code = /exit code (-?\d+)/.exec(error.message)?.[1];
    return code === undefined ? null : Number(code);
  }
}

/** Firedrill can't know what a command or a person does to the cluster. */
export function hasUnknownEffect({ op }: { readonly op: string }): boolean {
  return op === "command.run" || op === "manual.prompt";
}
