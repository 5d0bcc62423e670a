// Finds what can't work in a runbook, without running any of it.
import type { Problem } from "../../core/playbook.ts";
import {
  type Block,
  commandBlocks,
  type LeftOut,
  type Runbook,
} from "../../core/runbook/document.ts";
import { type Call, findCalls } from "./calls.ts";
import { checkCall, chooseRelease, type Mistake, type Versions } from "./check-call.ts";
import { hasLikelyCommand } from "./command-lines.ts";
import { findDoubtfulStrikes } from "./content/struck.ts";
import { findPlaceholders } from "./placeholders.ts";
import { findSyntaxError, locate, parseShell } from "./shell.ts";
import { minorOf } from "./tool-table.ts";
import { findUnmarked, type Typed } from "./typed.ts";

interface LintOptions {
  /** Names of the placeholders that have a value. */
  readonly values: readonly string[];
  readonly versions: Versions;
  /** What people may type besides the blocks. */
  readonly typed?: readonly Typed[];
}

interface Review {
  readonly problems: readonly Problem[];
  /** What doesn't run, what could not be checked, and the versions used. */
  readonly notes: readonly string[];
}

const WHY_LEFT_OUT: Readonly<Record<LeftOut["reason"], string>> = {
  aside:
    "under a heading such as Rollback or Troubleshooting; to include it, add { excludeFromRunAll=false }",
  notes: "in a cheat sheet or notes; to include it, add { excludeFromRunAll=false }",
  language: "not marked as shell; to include it, begin it with ```sh",
  excluded: "excluded by its attributes",
  output: "taken for sample output; to include it, add { ignore=false }",
  unprompted: "a command without a prompt in a transcript; to include it, begin it with ```sh",
  comments: 'only comments; if "#" is a prompt, begin it with ```console',
  markup:
    "inside HTML or indented too far, or never closed; make it a fence with a blank line above",
  struck: "struck out, or under a struck-out title",
};

/** The problems of the blocks that run, and of `options.typed`. */
export async function lintRunbook(
  runbook: Runbook,
  options: LintOptions,
  signal: AbortSignal,
): Promise<readonly Problem[]> {
  signal.throwIfAborted();
  return reviewRunbook({ ...runbook, leftOut: [] }, options).problems;
}

/** Lints a runbook, and also the commands that only people would type. */
export function reviewRunbook(
  runbook: Runbook,
  { values, versions, typed = [] }: LintOptions,
): Review {
  const { file, steps, leftOut = [] } = runbook;
  const known = leftOut.filter(({ reason }) => /^(?:aside|notes|language|excluded)$/.test(reason));
  const others = typed.filter(
    ({ form, line }) => form !== "listing" && !known.some(({ block }) => block.line === line),
  );
  // A sentence may name a command to warn of it, and output may quote one.
  const mentions = new Set(others.filter(({ form }) => form !== "block").map(({ line }) => line));
  const unmarked = findUnmarked(runbook, typed).filter(
    ({ line }) => !leftOut.some(({ block }) => block.line === line),
  );
  const blocks = [
    ...steps.flatMap(commandBlocks),
    ...known.filter(({ reason }) => reason !== "excluded").map(({ block }) => block),
    ...[...others, ...unmarked].map(
      ({ line, code }): Block => ({ kind: "block", line, code, runs: false }),
    ),
  ].filter(({ interpreter }) => interpreter === undefined);
  const problems = findMissingValues(runbook, values);
  const notes = [
    ...describeLeftOut(runbook),
    ...describeUnmarked(unmarked),
    ...findDoubtfulStrikes(runbook).map(
      (line) =>
        `line ${line} runs, though text above it is struck out; to leave it out, put <del> around the block`,
    ),
  ];
  const shortcuts = new Map<string, Call>();
  const tools = new Set<string>();
  for (const block of blocks.toSorted((a, b) => a.line - b.line)) {
    const calls = expandShortcuts(block, shortcuts);
    for (const { program } of calls) tools.add(program);
    const mistakes = [
      ...(block.runs || !mentions.has(block.line) ? checkSyntax(block) : []),
      ...calls.flatMap((call) => [...checkCall(call, versions), ...findSecondManifest(call)]),
    ];
    for (const { offset, length, isDoubtful, ...mistake } of mistakes) {
      const { line, column } = locate(block, offset);
      if (isDoubtful) notes.push(`could not check line ${line}: ${mistake.message}`);
      else if (!block.runs && mentions.has(block.line))
        notes.push(`line ${line}: ${mistake.message}`);
      else problems.push({ file, line, column, endColumn: column + length, ...mistake });
    }
  }
  return {
    problems: problems.toSorted((a, b) => a.line - b.line),
    notes: [...notes, ...describeVersions([...tools], versions)],
  };
}

function describeUnmarked(blocks: readonly Typed[]): readonly string[] {
  const lines = blocks.map(({ line }) => line);
  return lines.length === 0
    ? []
    : [
        `not checked in full, and not run (${lines.length === 1 ? "line" : "lines"} ${lines.join(", ")}): no language and no known command; if it is shell, begin it with \`\`\`sh`,
      ];
}

export function describeLeftOut({ leftOut = [] }: Runbook): readonly string[] {
  return Object.entries(WHY_LEFT_OUT).flatMap(([reason, why]) => {
    const lines = leftOut.filter((one) => one.reason === reason).map(({ block }) => block.line);
    return lines.length === 0
      ? []
      : [`not run (${lines.length === 1 ? "line" : "lines"} ${lines.join(", ")}): ${why}`];
  });
}

/**
 * Words the blocks that won't run. Approvals cover these words, so a plan gives only the reasons
 * that were released.
 */
export function describeLeftOutForPlan(runbook: Runbook): readonly string[] {
  const leftOut = (runbook.leftOut ?? []).map(
    (one): LeftOut => (one.reason === "unprompted" ? { ...one, reason: "output" } : one),
  );
  return describeLeftOut({ ...runbook, leftOut });
}

function findMissingValues(runbook: Runbook, values: readonly string[]): Problem[] {
  const seen = new Set(values);
  return findPlaceholders(runbook).flatMap(({ name, line, column, length, isVariable }) => {
    if (seen.has(name)) return [];
    seen.add(name);
    const message = isVariable
      ? `no block sets the variable "${name}"`
      : `the placeholder "${name}" has no value`;
    const hint = `pass --set ${name}=VALUE, or validate a playbook that sets it under "values"`;
    return [
      {
        file: runbook.file,
        line,
        column,
        endColumn: column + length,
        code: "missing-value",
        message,
        hint,
      },
    ];
  });
}

/**
 * Follows an alias, a variable or a function that stands for a tool, and adds the block's own to
 * `shortcuts`.
 */
function expandShortcuts({ code }: Block, shortcuts: Map<string, Call>): readonly Call[] {
  const calls = findCalls(code);
  const define = (name: string, call: Call | undefined): void => {
    if (call !== undefined && chooseRelease(call.program, {}) !== undefined)
      shortcuts.set(name, call);
  };
  for (const node of parseShell(code))
    if (node.type === "Function")
      define(
        node.name.value,
        calls.find(({ args }) =>
          args.some(
            ({ value, offset }) => value === "$@" && node.pos < offset && offset < node.end,
          ),
        ),
      );
  return calls.map((call) => {
    for (const { value } of call.assignments)
      define(
        `${call.program === "alias" ? "" : "$"}${value.split("=")[0]}`,
        findCalls(value.replace(/^\w+=/, "")).at(-1),
      );
    const shortcut = shortcuts.get(call.program.replace(/[{}]/g, ""));
    const [first] = call.args;
    if (shortcut === undefined || shortcut === call || first === undefined) return call;
    // Its own words come from elsewhere in the file, so a mistake among them is shown at this call.
    const own = shortcut.args
      .filter(({ value }) => value !== "$@")
      .map(({ value }) => ({ value, offset: first.offset - 1 }));
    return { ...shortcut, args: [...own, ...call.args] };
  });
}

/**
 * A block that doesn't run may mix commands with output or a file's text, so a mistake there is
 * certain only in a command.
 */
function checkSyntax({ code, runs }: Block): readonly Mistake[] {
  const at = (offset: number, message: string, hint: string, source = ""): Mistake[] => [
    {
      code: "shell-syntax",
      offset,
      length: 1,
      message,
      hint,
      ...(!runs && !isSurelyCommand(source) && { isDoubtful: true }),
    },
  ];
  const error = findSyntaxError(code);
  if (error !== undefined)
    return at(
      error.pos,
      `the shell can't parse this: ${error.message}`,
      "fix the command, or move sample output into a ```text block",
    );
  // These parse, but never mean what their author meant.
  const commands = parseShell(code).filter((node) => node.type === "Command");
  return commands.flatMap((node) => {
    const name = node.name?.text ?? "";
    if (name === "$")
      return at(
        node.pos,
        "only some commands in this block have a prompt",
        'remove the "$", or put one before every command',
      );
    if (/^--\w|^-[a-zA-Z]$/.test(name))
      return at(
        node.pos,
        "this line starts with a flag instead of a command",
        'end the line above with "\\", and nothing after it',
        readCommandAbove(code, node.pos),
      );
    const curly = /^(?:echo|printf)$/.test(name)
      ? undefined
      : node.args.find(({ text }) => /^[–—]-?\w|^(?:[\w-]+=)?[“‘]/.test(text));
    return curly
      ? at(
          curly.pos,
          "the shell doesn't understand typographic dashes and quotes",
          "retype them as plain ASCII characters",
          code.slice(node.pos, node.end),
        )
      : [];
  });
}

/** The line above `offset`, with the lines that it continues. */
function readCommandAbove(code: string, offset: number): string {
  return (
    code
      .slice(0, offset)
      .split(/(?<!\\)\n/)
      .at(-2) ?? ""
  );
}

/** PowerShell and cmd continue a line with another sign, and a program's help lists its flags. */
function isSurelyCommand(text: string): boolean {
  return (hasLikelyCommand(text) || /\\\s/.test(text)) && !/(?:[`^]|--help| -h)\s*$/.test(text);
}

/**
 * The kubelet reads every file in its folder whose name doesn't begin with a dot, so a backup there
 * may run in place of the edited manifest.
 */
function findSecondManifest({ program, args }: Call): readonly Mistake[] {
  const last = args.at(-1);
  const name = /\/kubernetes\/manifests\/([^./][^/]*)$/.exec(last?.value ?? "")?.[1];
  if (
    last === undefined ||
    name === undefined ||
    args.some(({ value }) => /^(?:-t$|--target)/.test(value))
  )
    return [];
  const isCopy =
    /^(?:cp|mv)$/.test(program) && /\.ya?ml(?:[-._~]|\{,)|[-._](?:bak|backup|old|orig)$/.test(name);
  const isEditBackup =
    program === "sed" && args.some(({ value }) => /^(?:-[Ernsuz]*i|--in-place=)[^/]+$/.test(value));
  if (!isCopy && !isEditBackup) return [];
  const message =
    "this leaves a backup in the manifests folder, where the kubelet will run it as a static pod";
  return [
    {
      code: "second-manifest",
      offset: last.offset,
      length: last.value.length,
      message,
      hint: "keep it in another folder",
    },
  ];
}

function describeVersions(programs: readonly string[], versions: Versions): readonly string[] {
  const used = programs.toSorted().flatMap((tool) => {
    const release = chooseRelease(tool, versions);
    if (release === undefined) return [];
    const [minor, wanted] = [minorOf(release.version), minorOf(release.wanted ?? release.version)];
    return [`${tool} ${minor}${wanted === minor ? "" : ` (no data for ${wanted})`}`];
  });
  return used.length === 0 ? [] : [`checked against ${used.join(", ")}`];
}
