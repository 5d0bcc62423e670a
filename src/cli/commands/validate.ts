// The command `firedrill validate`: check playbooks and list every problem with its location.
import type { Io } from "../../app/io.ts";
import { isRunbookName, validateFiles } from "../../app/playbooks/validate.ts";
import { createError } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import { abbreviateList } from "../../text/lists.ts";
import { messageText, say } from "../../text/say.ts";
import { printable } from "../../util/code-frame.ts";
import {
  type CommandHelp,
  type ParsedOptions,
  parseOptions,
  SET_OPTION,
  usage,
} from "../command.ts";
import { paint } from "../paint.ts";
import { setFlags } from "../parse-flags.ts";
import { CONFIG_OPTION } from "../target-flags.ts";

export const help: CommandHelp = {
  name: "validate",
  usage: "[FILE|FOLDER|PATTERN|-]... [options]",
  intro:
    "Checks playbooks and runbooks, and lists every problem with its location. It needs no " +
    "cluster or network unless you pass --target.",
  details:
    "By default it checks the folder playbooks/, with the backups and runbooks that they " +
    "refer to. Built-in playbooks go by their names in `firedrill list`.\n\n" +
    "For a runbook (FILE.md), it lists the steps and checks placeholders, shell syntax, and " +
    "the commands and flags of etcd and Kubernetes tools. It runs nothing. Use --set to fill " +
    "a placeholder.",
  options: [
    SET_OPTION,
    {
      flag: "target",
      value: "TARGET",
      description: "check runbooks against this cluster's versions",
      default: "the newest on record",
    },
    CONFIG_OPTION,
    { flag: "json", description: "print one JSON document with the files and the problems" },
  ],
  examples: [
    { line: "firedrill validate playbooks", what: "checks every playbook in the folder" },
    {
      line: "firedrill validate etcd/leader-crash --set hold=5s",
      what: "checks one playbook with a parameter set",
    },
    { line: "firedrill validate restore-etcd.md --set node=cp1", what: "checks a runbook" },
  ],
  exitCodes: [
    [0, "no problems"],
    [2, "at least one problem, or nothing to check"],
    [3, "the cluster of --target could not be reached"],
  ],
};

/** Prints `ok  file` for each good playbook, every problem of the others, and a count. */
export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  const set = setFlags(options);
  const { problemsJson, renderProblems } = await import("../../playbook/render-problem.ts");
  const names = options.positionals.length === 0 ? ["playbooks"] : options.positionals;
  const { files, problems, sources } = await validateFiles(
    io,
    names,
    set,
    await readVersions(io, options),
  );
  if (
    options.positionals.length === 0 &&
    files.every(({ file }) => file === "playbooks") &&
    !options.on("json")
  ) {
    throw createError(
      "USAGE",
      say`found no playbooks to validate`,
      say`create a playbook with \`firedrill init\`, or name a file, a folder, or a playbook from \`firedrill list\``,
    );
  }
  if (io.env["GITHUB_STEP_SUMMARY"])
    (await import("../github-summary.ts")).annotateProblems(
      io,
      problems.filter(({ file }) => isRunbookName(file)),
    );
  const exit = problems.length === 0 ? EXIT.passed : EXIT.usage;
  if (options.on("json")) {
    io.stdout.write(problemsJson(problems, files));
    return exit;
  }
  printFiles(io, files);
  if (problems.length > 0) io.stderr.write(`${renderProblems(problems, sources, io.color)}\n`);
  const bad = files.filter(({ ok }) => !ok).length;
  const kinds = Map.groupBy(files, ({ steps }) => (steps === undefined ? "playbook" : "runbook"));
  const count = [...kinds]
    .map(([kind, { length }]) => `${length} ${kind}${length === 1 ? "" : "s"}`)
    .join(" and ");
  io.stdout.write(
    bad === 0
      ? `${count}, no problems\n`
      : `${count}, ${bad} with ${problems.length} ${problems.length === 1 ? "problem" : "problems"}\n`,
  );
  return exit;
}

function printFiles(io: Io, files: Awaited<ReturnType<typeof validateFiles>>["files"]): void {
  for (const { file, ok, steps = [] } of files) {
    if (ok) io.stdout.write(`${paint(io, "green", "ok")}  ${file}\n`);
    else if (steps.length > 0) io.stdout.write(`${file}\n`);
    for (const { number, title, line, blocks } of steps)
      io.stdout.write(
        `${String(number).padStart(5)}. ${title} (line ${line}${blocks === 0 ? ", nothing to run" : ""})\n`,
      );
  }
  for (const { file, warnings = [] } of files)
    for (const warning of warnings)
      io.stderr.write(`${paint(io, "yellow", "warning:")} ${file}: ${printable(warning)}\n`);
  const hinted = files.flatMap(({ file, hints = [] }) => hints.map((hint) => ({ file, hint })));
  for (const [hint, same] of Map.groupBy(hinted, (each) => each.hint))
    io.stderr.write(
      `${paint(io, "cyan", "hint:")} ${messageText(abbreviateList(same.map(({ file }) => file)))}: ${printable(hint)}\n`,
    );
}

async function readVersions(
  io: Io,
  options: ParsedOptions,
): Promise<Readonly<Record<string, string>>> {
  const [given, configFile] = [options.text("target"), options.text("config-file")];
  if (given === undefined) return {};
  const { namedTarget, parseTarget } = await import("../../app/target/use-target.ts");
  const { openTarget } = await import("../../app/target/open-target.ts");
  const named = namedTarget(parseTarget(given));
  if (named === null)
    throw usage(
      help,
      say`--target needs a cluster's name, such as cluster:staging (see: firedrill target list)`,
    );
  await using target = await openTarget(
    io,
    { ...named, ...(configFile === undefined ? {} : { configFile }) },
    io.interrupted,
  );
  return (await target.facts(io.interrupted)).versions;
}
