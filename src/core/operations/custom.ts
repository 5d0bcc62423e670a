// Custom operations: run a program on the runner's machine, or prompt a person.
import { z } from "zod";
import {
  type RunSurroundings,
  type Surroundings,
  surroundingsSchema,
} from "../target/surroundings.ts";
import { operation } from "./define.ts";

const command = {
  argv: z.array(z.string()).min(1),
  timeoutMs: z.number().positive(),
  /** Use the kubeconfig of the shell that started the run instead of the target's. */
  inheritKubeconfig: z.literal(true).optional(),
  /** If absent, the command inherits the environment of the process that runs it. */
  surroundings: surroundingsSchema.optional(),
};

function surroundings(
  op: { readonly inheritKubeconfig?: true | undefined },
  { own, shellKubeconfig }: RunSurroundings,
): Surroundings {
  return { ...own, kubeconfig: op.inheritKubeconfig === true ? shellKubeconfig : null };
}

export const customOperations = [
  operation("command.run", {
    role: "change",
    afterRepair: "harmless",
    data: command,
    liveFields: ["surroundings"],
    permissions: null,
    part: null,
    surroundings,
  }),
  operation("manual.prompt", {
    role: "prompt",
    afterRepair: "harmless",
    data: { text: z.string(), timeoutMs: z.number().positive() },
    permissions: null,
  }),
  /** A team's own change. It holds its rollback, so that a plan's digest covers both. */
  operation("change.run", {
    role: "change",
    stays: true,
    data: {
      ...command,
      rollback: z.strictObject({ argv: command.argv, timeoutMs: command.timeoutMs }).nullable(),
      /** The etcd members and nodes that it means to remove. */
      removes: z.array(z.string().min(1)).min(1).optional(),
    },
    liveFields: ["surroundings"],
    permissions: null,
    part: null,
    surroundings,
  }),
  /** Repeats a command until it exits with 0. */
  operation("change.check", {
    role: "wait",
    stays: true,
    data: command,
    liveFields: ["surroundings"],
    permissions: null,
    surroundings,
  }),
  operation("change.rollBack", {
    role: "change",
    stays: true,
    data: {
      ...command,
      /** The process group of the change's background jobs, which are ended first. */
      leftGroup: z.int().min(2).optional(),
    },
    permissions: null,
    part: null,
  }),
] as const;

/** Whether an operation is a command's or a person's, whose effect Firedrill can't know. */
export function hasUnknownEffect({ op }: { readonly op: string }): boolean {
  return op === "node.run" || customOperations.some(({ name }) => name === op);
}
