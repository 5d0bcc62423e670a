// Firedrill takes one step of a runbook itself. Output may hold any secret, so by default only
// known error phrases are taken from it.
import { showsTimeout } from "../../../core/backup/overload.ts";
import type { RunbookSpec } from "../../../core/playbook.ts";
import { type Block, commandBlocks, type RunbookStep } from "../../../core/runbook/document.ts";
import type { Target } from "../../../core/target/target.ts";
import { checkExpectation } from "../../../runner/check.ts";
import { inboxFolder } from "../../../runner/state.ts";
import type { StepContext } from "../../../runner/steps/context.ts";
import { say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import { redactOutput } from "../../../util/redact.ts";
import { stepSettings } from "../core/steps.ts";
import { type BlockResult, runBlock } from "../run-block.ts";
import { blocksOn, requireLoaded, resolveMachines, type Scene } from "./resolve.ts";

const BLOCK_MS = 300_000;
const OUTPUT_CHARS = 2000;
const KNOWN_ERRORS =
  /command not found|unbound variable|syntax error|unknown (?:shorthand )?flag|unknown command|no such file or directory|permission denied|connection refused|context deadline exceeded|not empty|unhealthy cluster|certificate has expired|forbidden|not found/gi;

export interface Following {
  readonly context: StepContext;
  readonly spec: RunbookSpec;
  /** The cluster that the runbook acts on. */
  readonly target: Target;
  /** The playbook's step. */
  readonly id: string;
  readonly scene: Scene;
  readonly netAtMs: number;
}

export interface Failure {
  readonly line: number;
  readonly why: Text;
  /** The command ran out of time, or gave up waiting. */
  readonly isTimeout?: boolean;
}

/** Runs all of a step's blocks on one machine after the other, then its checks. */
export async function runStep(
  following: Following,
  step: RunbookStep,
  signal: AbortSignal,
): Promise<Failure | null> {
  const { context, spec, target, id, scene, netAtMs } = following;
  const { journal, runId, shell } = context;
  const { mayFail, expect, timeoutMs: ownMs = BLOCK_MS } = stepSettings(spec, step);
  const allCode = requireLoaded(spec)
    .runbook.steps.flatMap(commandBlocks)
    .map(({ code }) => code)
    .join("\n");
  const request = {
    target,
    runId,
    mayFail,
    allCode,
    surroundings: shell.surroundings,
    dir: inboxFolder(context.home, runId),
  };
  for (const on of resolveMachines(spec, step, scene)) {
    for (const block of blocksOn(spec, step, scene, on)) {
      const startedMs = journal.nowMs();
      // No block may still run when a timer undoes the fault.
      const timeoutMs = Math.min(
        block.background === true ? spec.limitMs : ownMs,
        netAtMs - startedMs,
      );
      const result = await (context.adapters?.runBlock ?? runBlock)(
        block,
        { ...request, on, timeoutMs },
        signal,
      );
      const { exitCode, line } = result;
      const output = spec.showOutput && {
        output: redactOutput(result.output, shell.env).slice(-OUTPUT_CHARS),
      };
      const tookMs = journal.nowMs() - startedMs;
      journal.append({
        type: "runbook.ran",
        data: { step: id, stage: step.number, line: block.line, on, tookMs, exitCode, ...output },
      });
      const dead = /^usage:/im.test(result.output) ? findDeadCommand(following, block) : null;
      if (dead !== null) return dead;
      if (exitCode === null)
        return {
          line,
          why: say`a command on ${on} did not finish within ${formatDuration(timeoutMs)}`,
          isTimeout: true,
        };
      if (exitCode !== 0 && (!mayFail || /unbound variable|syntax error/.test(result.output)))
        return { line, why: describeExit(result, on), isTimeout: showsTimeout(result.output) };
    }
  }
  for (const each of expect) {
    const checked = await checkExpectation(
      context.registry,
      each,
      context.checkContext(each),
      "during",
      id,
      signal,
    );
    journal.append({ type: "assertion.checked", data: checked });
    const why = say`the step's commands ran, but had no effect: ${checked.message ?? checked.observed}`;
    if (!checked.ok && checked.unclear !== true)
      return { line: commandBlocks(step).at(-1)?.line ?? step.line, why };
  }
  return null;
}

/**
 * A command that the target's version of its tool lacks. Such a command may print its help and exit
 * with 0.
 */
export function findDeadCommand({ context, id }: Following, block: Block): Failure | null {
  const end = block.line + block.code.split("\n").length;
  const problems = context.plan.steps.find((step) => step.id === id)?.runbookProblems ?? [];
  const found = problems.find(
    ({ code, line }) => code === "unknown-command" && line >= block.line && line < end,
  );
  return found === undefined ? null : { line: found.line, why: found.message };
}

function describeExit({ exitCode, output }: BlockResult, on: string): Text {
  const phrase = output.match(KNOWN_ERRORS)?.at(-1);
  return say`a command on ${on} exited with ${phrase === undefined ? String(exitCode) : `${exitCode} (${phrase.toLowerCase()})`}`;
}
