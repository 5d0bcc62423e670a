// Finds checks that can't fail, which `validate` objects to, and steps that can't pass, which only
// warn because their run never exits with 0.
import {
  type Expectation,
  type MethodStep,
  type Playbook,
  stepExpectations,
} from "../../core/playbook.ts";
import type { Finding, Path } from "../../playbook/problem.ts";
import { ownField } from "../../util/json.ts";

type Flaw = Pick<Finding, "message" | "hint">;

const SHELL = /(?:^|\/)(?:ba|da|z|k|a)?sh$/;
const ALWAYS_SUCCEEDS = /^(?:true|:|echo|printf|sleep|date|exit 0)(?:\s|$)/;
/** These succeed on any input, so at the end of a pipe they hide every failure before them. */
const FILTER = /^(?:cat|tee|head|tail|wc|sort(?! -[cC])|uniq|cut|tr)(?:\s|$)/;
/** Constructs whose exit code can't be told from their last command. */
const UNCLEAR = /\b(?:if|for|while|until|case|exec|set|trap|source|wait)\b|\bexit\b(?! 0)|[(){}`]/;
/** A redirection to or from a file, which fails if the file can't be opened. */
const OPENS_FILE = /[<>]\s*(?![\s&>]|\/dev\/null)/;
const OPERATORS: ReadonlySet<string> = new Set(["|", "||", "&&", ";"]);
/** These pass their arguments to a shell, or have such words in their own grammar. */
const TAKES_OPERATORS = /(?:^|\/)(?:ssh|tsh|watch|find|expr|tr|tmux|parallel)$|^--ssh$/;
/** The word after one of these may be a separator or a pattern. */
const TAKES_SEPARATOR = /^-[a-zA-Z]*[FRd]$|^-[est]$|separator|delimiter|grep$/;

export function findIdleChecks(playbook: Playbook): readonly Finding[] {
  // The final checks repeat those of the steady state.
  const seen = new Set<unknown>();
  const locate = (flaw: Flaw | null, path: Path): readonly Finding[] =>
    flaw === null ? [] : [{ code: "idle-check", path: ["spec", ...path], ...flaw }];
  const judgeAll = (
    checks: readonly Expectation[],
    path: (at: number) => Path,
  ): readonly Finding[] =>
    checks.flatMap((check, at) => {
      if (seen.has(check.params)) return [];
      seen.add(check.params);
      return locate(judgeCheck(check), path(at));
    });
  return [
    ...judgeAll(playbook.steadyState, (at) => ["steadyState", at]),
    ...listWrittenSteps(playbook).flatMap((step, index) =>
      step.kind === "drill" && step.drill === "change"
        ? locate(judgeCommand(step.with["check"]), ["method", index, "with", "check"])
        : judgeAll(stepExpectations(step), (at) => ["method", index, "check", at]),
    ),
    ...judgeAll(playbook.after.expect, (at) => ["after", "expect", at]),
  ];
}

/** The steps in the file, without the undos that Firedrill supplied. */
function listWrittenSteps({ method, supplied }: Playbook): readonly MethodStep[] {
  const undone = new Set(
    supplied?.parts.flatMap((part) => (part.kind === "undo" ? method[part.stepIndex]?.name : [])),
  );
  return method.filter((step) => step.kind !== "undo" || !undone.has(step.of));
}

function judgeCheck({ assertion, params }: Expectation): Flaw | null {
  const { argv, exitCode = 0, prints } = params;
  if (assertion === "api-error-rate" && params["atMost"] === 100)
    return {
      message: 'the check "api-error-rate" can\'t fail with "atMost: 100"',
      hint: "set a lower limit",
    };
  if (assertion !== "command" && assertion !== "pod-command") return null;
  // `true` in a pod shows that the pod runs programs.
  const isPodTest = assertion === "pod-command" && String(argv) === "true";
  return exitCode === 0 && prints === undefined && !isPodTest
    ? judgeCommand(argv)
    : findLostWords(argv);
}

function judgeCommand(command: unknown): Flaw | null {
  const idle = {
    message: `the check "${[command].flat().join(" ")}" can't fail, because it always exits with 0`,
    hint: "end it with a command that tests the result",
  };
  return findLostWords(command) ?? (alwaysSucceeds(command) ? idle : null);
}

/** Finds a shell's line that was written as a list of words, so that only its start is run. */
function findLostWords(command: unknown): Flaw | null {
  if (!Array.isArray(command)) return null;
  const words = command.map(String);
  const hint = 'give the whole line to a shell as one word: [sh, -c, "LINE"]';
  const [program = "", flag = "", script = "", lost] = words;
  if (
    SHELL.test(program) &&
    /^-[a-z]*c$/.test(flag) &&
    /^[\w./-]+$/.test(script) &&
    lost !== undefined
  )
    return { message: `the shell runs only "${script}", and ignores the words after it`, hint };
  const at = words.findIndex(
    (word, index) =>
      OPERATORS.has(word) &&
      !TAKES_SEPARATOR.test(words[index - 1] ?? "") &&
      /^[a-z.[/]/.test(words[index + 1] ?? ""),
  );
  // `grep -q "|" FILE` looks for that sign.
  const isPattern =
    program.endsWith("grep") && words.slice(1, at).every((word) => word.startsWith("-"));
  if (at < 0 || isPattern || words.slice(0, at).some((word) => TAKES_OPERATORS.test(word)))
    return null;
  return {
    message: `no shell reads this command, so "${words[at]}" is only an argument of "${program}", and "${words[at + 1]}" never runs`,
    hint,
  };
}

export function listIdleWarnings({ method }: Playbook): readonly string[] {
  return method.flatMap(warnOfStep);
}

function warnOfStep(step: MethodStep): readonly string[] {
  if (step.kind !== "drill" || !["command", "node-command"].includes(step.drill)) return [];
  const { effect } = step.with;
  if (effect === undefined)
    return [
      `step "${step.name}" can't pass, because nothing confirms its fault: add "effect", a command whose exit code changes while the fault is in place`,
    ];
  const argv = ownField(effect, "argv");
  const lost = findLostWords(argv);
  if (lost !== null)
    return [`in the "effect" of step "${step.name}", ${lost.message}: ${lost.hint}`];
  return alwaysSucceeds(argv)
    ? [
        `step "${step.name}" can't pass, because its "effect" always exits with 0: use a command whose exit code changes while the fault is in place`,
      ]
    : [];
}

/** `command` is a list of a program and its arguments, or a line for `sh -e` with pipefail. */
function alwaysSucceeds(command: unknown): boolean {
  if (typeof command === "string") return scriptSucceeds(command, true, true);
  if (!Array.isArray(command)) return false;
  const [program = "", ...args] = command.map(String);
  if (!SHELL.test(program)) return ALWAYS_SUCCEEDS.test(program.replace(/^.*\//, ""));
  const at = args.findIndex((arg) => /^-[a-z]*c$/.test(arg));
  const options = args.slice(0, at + 1);
  const stopsAtError = options.some((arg) => /^-[a-z]*e|^errexit$/.test(arg));
  return at >= 0 && scriptSucceeds(args[at + 1] ?? "", stopsAtError, options.includes("pipefail"));
}

/** False whenever it is unclear. */
function scriptSucceeds(script: string, stopsAtError: boolean, hasPipefail: boolean): boolean {
  const bare = script.replaceAll(/'[^']*'|"(?:\\.|[^"\\])*"/g, "TEXT").replaceAll("\\\n", " ");
  if (UNCLEAR.test(bare) || /\$\{\w+:?\?/.test(script)) return false;
  const statements = bare.split(/[;\n]/).flatMap((each) => each.trim() || []);
  const succeeds = (statement: string): boolean =>
    (statement.split("||").at(-1) ?? "").split("&&").every((pipeline) => {
      const parts = pipeline.split("|").map((part) => part.trim());
      return (hasPipefail ? parts : parts.slice(-1)).every(
        (part) =>
          !OPENS_FILE.test(part) &&
          (ALWAYS_SUCCEEDS.test(part) || (part !== parts[0] && FILTER.test(part))),
      );
    });
  return (
    statements.length > 0 && (stopsAtError ? statements : statements.slice(-1)).every(succeeds)
  );
}
