// Writes the job summary and annotations in GitHub Actions. Nothing here may change a command's
// exit code.
import { appendFileSync, statSync } from "node:fs";
import { relative, resolve } from "node:path";
import type { Io } from "../app/io.ts";
import { errorLine, type FiredrillError } from "../core/errors.ts";
import type { Problem } from "../core/playbook.ts";
import type { RunRecord } from "../core/records/record.ts";
import { escapeHtml, plainText } from "../report/html/escape.ts";
import {
  annotations,
  command,
  renderStepSummary,
  SUMMARY_BYTES,
  stepOutputs,
} from "../report/run/github.ts";
import { printLines } from "../text/layout.ts";
import { type Language, messageText, say } from "../text/say.ts";
import { redactMessage } from "../util/redact.ts";
import { ownAnnotation } from "../util/terminal-text.ts";

/** GitHub drops a step's entire summary above 1 MiB, including text from other writers. */
const GITHUB_LIMIT_BYTES = 1024 * 1024;

/**
 * If $GITHUB_STEP_SUMMARY is set, appends the runs to it and prints annotations. With JSON output,
 * they go to standard error.
 */
export function reportToGithub(
  io: Pick<Io, "cwd" | "env" | "stdout" | "stderr">,
  records: readonly RunRecord[],
  json: boolean,
  summarize = (): string => renderStepSummary(records),
): void {
  if (records.length === 0) return;
  writeToGithub(io, json, () => ({
    annotations: annotations(records, (path) => fromWorkspace(io, path)),
    outputs: stepOutputs(records),
    summary: summarize(),
  }));
}

interface StepReport {
  readonly annotations: readonly string[];
  /** Lines for $GITHUB_OUTPUT. */
  readonly outputs: string;
  /** Markdown, at most SUMMARY_BYTES. */
  readonly summary: string;
}

/** Calls `render` only in GitHub Actions. */
export function writeToGithub(
  io: Pick<Io, "env" | "stdout" | "stderr">,
  json: boolean,
  render: () => StepReport,
): void {
  const file = io.env["GITHUB_STEP_SUMMARY"];
  if (file === undefined || file === "") return;
  try {
    const report = render();
    for (const line of report.annotations)
      (json ? io.stderr : io.stdout).write(`${ownAnnotation(line)}\n`);
    const outputs = io.env["GITHUB_OUTPUT"];
    if (outputs !== undefined) appendFileSync(outputs, report.outputs);
    const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
    if (size + SUMMARY_BYTES > GITHUB_LIMIT_BYTES) {
      io.stderr.write(
        "the job's summary has no room left for these runs; their reports are in their folders\n",
      );
      return;
    }
    appendFileSync(file, `${report.summary}\n`);
  } catch (error) {
    io.stderr.write(`the job's summary could not be written: ${errorLine(error)}\n`);
  }
}

/** Reports a failed deployment on the job's page, which would otherwise show nothing. */
export function reportSetUpToGithub(io: Io, error: FiredrillError, language: Language): void {
  const file = io.env["GITHUB_STEP_SUMMARY"];
  if (file === undefined || file === "") return;
  const title = messageText(say`No drill was run`, language);
  const lines = [error.said, ...(error.advice === undefined ? [] : [say`Next: ${error.advice}`])];
  const text = printLines(lines.map(redactMessage), language);
  io.stderr.write(`${ownAnnotation(command("error", title, text))}\n`);
  try {
    appendFileSync(file, `### ${title}\n\n<pre>${escapeHtml(plainText(text))}</pre>\n`);
  } catch (cause) {
    io.stderr.write(`the job's summary could not be written: ${errorLine(cause)}\n`);
  }
}

export function annotateProblems(io: Io, problems: readonly Problem[]): void {
  for (const { file, line, code, message, hint } of problems)
    io.stderr.write(
      `${ownAnnotation(command("error", code, hint === null ? message : `${message}: ${hint}`, { file: fromWorkspace(io, file), line }))}\n`,
    );
}

function fromWorkspace({ cwd, env }: Pick<Io, "cwd" | "env">, path: string): string {
  return relative(env["GITHUB_WORKSPACE"] ?? cwd, resolve(cwd, path));
}
