// The escape hatches: a program on the runner's machine, and a person.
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
      /** With the kubeconfig of the shell that starts the run in place of the target's. */
      inheritKubeconfig: z.literal(true).optional(),
      /** Absent in what was recorded before there were any: the command then gets the environment of whoever carries it out. */
      surroundings: surroundingsSchema.optional(),
    },
    permissions: null,
    part: null,
    surroundings: (op, { own, shellKubeconfig }) => ({ ...own, kubeconfig: op.inheritKubeconfig === true ? shellKubeconfig : null }),
  }),
  operation("manual.prompt", { role: "prompt", data: { text: z.string(), timeoutMs: z.number().positive() }, permissions: null }),
] as const;

/** Whether it is a command that can run without its target. One recorded without surroundings would reach whatever cluster this shell is set to. */
export function isStandaloneCommand(op: Op): op is OpOf<"command.run"> {
  return op.op === "command.run" && op.surroundings !== undefined;
}

/** Exit code of a program that is only asked; another one than 0 is an answer. null when it gave none (ended by a signal). */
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
    // `command.run` fails for any code but 0, and says which.
    if (!(error instanceof FiredrillError) || error.code !== "TOOL_FAILED") throw error;
    const code = /exit code (-?\d+)/.exec(error.message)?.[1];
    return code === undefined ? null : Number(code);
  }
}

/** Firedrill can't know what a command or a person does to the cluster. */
export function hasUnknownEffect({ op }: { readonly op: string }): boolean {
  return op === "command.run" || op === "manual.prompt";
}
