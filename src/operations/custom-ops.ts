// Custom operations, the same on every target: a program on the runner's machine, or a manual step.

import { basename } from "node:path";
import { createError } from "../core/errors.ts";
import { readYesOrNo } from "../core/operations/answer.ts";
import { customOperations } from "../core/operations/custom.ts";
import type { Op, OpOf } from "../core/operations/index.ts";
import { type CommandAccess, commandPlace } from "../system/command-surroundings.ts";
import { outputTail, printArgv, runTool } from "../system/exec.ts";
import { say } from "../text/say.ts";
import { deadline } from "../util/clock.ts";
import type { Json } from "../util/json.ts";
import { type ChangeOp, performChangeOp } from "./change-ops.ts";
import { quoteFailure } from "./command-output.ts";
import type { NeedCheck } from "./need-checks.ts";
import { familyEntries, type OpTable } from "./op-table.ts";
import { needsCommand } from "./runner-needs.ts";

export type CustomOp = OpOf<"command.run" | "manual.prompt"> | ChangeOp;

export interface CustomContext extends CommandAccess {
  /** Prompts the operator and returns the answer; null if there is no operator. */
  readonly prompt: ((text: string, signal: AbortSignal) => Promise<string>) | null;
}

const HOW_TO_ANSWER = 'Begin with "yes" if it is done, or "no" if not. A note may follow.';

/** These operations as part of a target's table. */
export function customOps(context: CustomContext): Pick<OpTable, CustomOp["op"]> {
  return familyEntries(customOperations, {
    perform: (op, signal) => performCustomOp(op, context, signal),
    describe: describeCustomOp,
    needs: customNeeds,
  });
}

/** Runs the program, or waits for the operator's answer until the operation times out. */
export async function performCustomOp(
  op: CustomOp,
  context: CustomContext,
  signal: AbortSignal,
): Promise<Json> {
  if (op.op === "command.run") {
    const [file = "", ...args] = op.argv;
    using place = commandPlace(op.surroundings, op.argv, context);
    const { argv, exitCode, stdout, tookMs } = await runTool(
      file,
      args,
      { ...place?.options, timeoutMs: op.timeoutMs, quote: quoteFailure },
      signal,
    );
    return { argv: [...argv], exitCode, stdout: outputTail(stdout), tookMs, ...place?.shown };
  }
  if (op.op !== "manual.prompt") return await performChangeOp(op, context, signal);
  const { prompt } = context;
  if (prompt === null) {
    throw createError(
      "TARGET_LACKS_CAPABILITY",
      say`no operator is available to answer: "${op.text}"`,
      say`run this playbook from a terminal`,
    );
  }
  using budget = deadline(say`the operator's answer`, op.timeoutMs, signal);
  let answer = await prompt(`${op.text} (${HOW_TO_ANSWER})`, budget.signal);
  while (readYesOrNo(answer) === null) answer = await prompt(HOW_TO_ANSWER, budget.signal);
  return { text: op.text, answer };
}

/** The command line, or the prompt text. */
export function describeCustomOp(op: CustomOp): string {
  if (op.op === "manual.prompt") return `ask the operator: ${op.text}`;
  return `${printArgv(op.argv)}${op.inheritKubeconfig === true ? " (with the kubeconfig of the shell)" : ""}`;
}

/**
 * Requires a command's program, unless an earlier command names it and so may create it. An
 * operator is a capability, not a need.
 */
function customNeeds(op: CustomOp, before: readonly Op[]): readonly NeedCheck[] {
  if (op.op === "manual.prompt") return [];
  const earlier = before.flatMap((each) =>
    each.op === "command.run" || each.op === "change.run" ? each.argv : [],
  );
  const rollback = op.op === "change.run" && op.rollback !== null ? [op.rollback] : [];
  return [op, ...rollback]
    .filter(({ argv }) => !earlier.some((word) => word.includes(basename(argv[0] ?? ""))))
    .map(({ argv }) => needsCommand(argv, op.surroundings));
}
