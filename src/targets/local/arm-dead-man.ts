import { FiredrillError } from "../../core/errors.ts";
import type { Op } from "../../core/operations/index.ts";
import type { DeadMan } from "../../core/target.ts";
import { type CommandAccess, surroundedArgv } from "../tools/command-surroundings.ts";
import type { Control } from "./control-client.ts";

/** Arms a timer at the supervisor, also at one that was started by version 0.1 and takes commands without surroundings only. */
export async function armDeadMan(
  control: Pick<Control, "arm">,
  deadMan: DeadMan,
  access: CommandAccess,
  signal: AbortSignal,
): Promise<void> {
  try {
    await control.arm(deadMan, signal);
  } catch (error) {
    const ops = deadMan.ops.map((op) => plainCommand(op, access));
    const isRefused = error instanceof FiredrillError && error.code === "USAGE";
    if (!isRefused || ops.every((op, index) => op === deadMan.ops[index])) throw error;
    await control.arm({ ...deadMan, ops }, signal);
  }
}

function plainCommand(op: Op, access: CommandAccess): Op {
  if (op.op !== "command.run" || op.surroundings === undefined) return op;
  return { op: "command.run", argv: [...surroundedArgv(op.surroundings, op.argv, access)], timeoutMs: op.timeoutMs };
}
