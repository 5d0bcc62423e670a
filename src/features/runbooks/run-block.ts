// Runs a runbook's blocks in bash, on the runner's machine or as root on the target's. Their text
// travels by standard input, never in arguments.
import { createError } from "../../core/errors.ts";
import type { Block } from "../../core/runbook/document.ts";
import { RUNNER } from "../../core/runbook/settings.ts";
import type { Surroundings } from "../../core/target/surroundings.ts";
import type { Target } from "../../core/target/target.ts";
import { commandPlace } from "../../system/command-surroundings.ts";
import { runTool, type ToolOptions } from "../../system/exec.ts";
import { readScript } from "../../system/read-script.ts";
import { quote } from "../../system/shell-session.ts";
import { say } from "../../text/say.ts";
import { sha256 } from "../../util/digest.ts";

const RUN_BLOCK = readScript(import.meta.url, "run-block.sh");
const SESSION = readScript(import.meta.url, "run-block-session.sh");
/** Time for the script to report a timeout itself. */
const MARGIN_MS = 20_000;

export interface BlockRequest {
  readonly target: Pick<Target, "machines" | "newMachines" | "connection">;
  readonly runId: string;
  readonly on: string;
  readonly timeoutMs: number;
  readonly mayFail: boolean;
  readonly surroundings: Surroundings;
  /** A private folder on this machine. */
  readonly dir: string;
  /** All of the runbook's commands, since an earlier block may define what this one calls. */
  readonly allCode: string;
}

export interface BlockResult {
  /** Null if it timed out. */
  readonly exitCode: number | null;
  /** The line of the last command that began. */
  readonly line: number;
  /** May hold secrets. */
  readonly output: string;
}

export async function runBlock(
  block: Block,
  request: BlockRequest,
  signal: AbortSignal,
): Promise<BlockResult> {
  const { target, on, timeoutMs, dir } = request;
  const variables = {
    dir: blockFolder(request.runId),
    // The padding makes bash count lines as the file does.
    code: "\n".repeat(block.line - 1) + block.code,
    session: SESSION,
    // Without -u, `rm -rf $DATA/*` would run with an unset variable.
    options: request.mayFail ? "-u" : "-eu",
    cwd: block.cwd ?? "",
    interpreter: block.interpreter ?? "",
    background: block.background === true ? "yes" : "",
    seconds: String(Math.ceil(timeoutMs / 1000)),
    runner: on === RUNNER ? String(process.pid) : "",
  };
  const assignments = Object.entries(variables).map(
    ([name, value]) => `fd_${name}=${quote(value)}`,
  );
  using place =
    on === RUNNER
      ? commandPlace(request.surroundings, [request.allCode], {
          connection: target.connection,
          dir,
        })
      : null;
  const printed = await runBash(
    target,
    on,
    assignments.join("\n") + RUN_BLOCK,
    { ...place?.options, timeoutMs: timeoutMs + MARGIN_MS },
    signal,
  );
  const [status = "", line = "", ...output] = printed.split("\n");
  if (!/^(\d+|timeout)$/.test(status))
    throw createError(
      "TOOL_FAILED",
      say`a code block of the runbook could not be started on "${on}"`,
      say`check that the machine has bash, and free space in /tmp`,
    );
  // In a pipeline or an `export`, these errors don't reach the exit code.
  const hidden = output
    .map((text) =>
      /firedrill-runbook-\S+: line (\d+): \S+: (command not found|unbound variable)/.exec(text),
    )
    .find(Boolean);
  const ended =
    hidden != null && status === "0" ? { exitCode: 127, line: Number(hidden[1]) } : null;
  return {
    exitCode: status === "timeout" ? null : Number(status),
    line: Number(line) || block.line,
    ...ended,
    output: output.join("\n"),
  };
}

/**
 * Ends the run's blocks that still run, and deletes their variables. A block on an unreachable
 * machine ends at its timeout.
 */
export async function endBlocks(
  target: Pick<Target, "machines" | "newMachines">,
  runId: string,
  machines: readonly string[],
): Promise<void> {
  const folder = blockFolder(runId);
  const script = `[ -d ${folder} ] || exit 0; set -- ${folder}/??????; rm -rf ${folder}; [ "$1" = '${folder}/??????' ] || sleep 2`;
  const never = new AbortController().signal;
  await Promise.allSettled(
    [...new Set(machines)].map((on) =>
      runBash(target, on, script, { timeoutMs: MARGIN_MS }, never),
    ),
  );
}

function blockFolder(runId: string): string {
  return `/tmp/firedrill-runbook-${sha256(runId).slice(0, 16)}`;
}

async function runBash(
  { machines, newMachines }: Pick<Target, "machines" | "newMachines">,
  on: string,
  input: string,
  options: ToolOptions,
  signal: AbortSignal,
): Promise<string> {
  if (on !== RUNNER)
    return (await (machines ?? newMachines)?.runBash?.(on, input, options.timeoutMs, signal)) ?? "";
  return (
    await runTool("bash", ["-s"], { ...options, input, ownGroup: true, allowFailure: true }, signal)
  ).stdout;
}
