// Renders --help, wrapped to the terminal width.
import { wrapColumns } from "../report/columns.ts";
import { version } from "../util/version.ts";
import { type FullHelp, HELP_OPTION, type OptionHelp, optionText } from "./command.ts";
import type { CommandEntry } from "./command-entry.ts";
import { listedCommands, listSubcommands } from "./commands/index.ts";
import { experimentalHelp } from "./experimental-help.ts";
import { groupOptions } from "./option-groups.ts";

/** Minimum text width, however narrow the terminal. */
const MIN_TEXT_WIDTH = 30;
/** A longer option gets a line of its own. */
const MAX_LEFT_WIDTH = 26;

/** The commands of a first week, in the order of use, with summaries that fit one line. */
const FIRST_COMMANDS = [
  ["demo", "watch a drill on a disposable etcd cluster"],
  ["check", "find your cluster's weak spots, without touching it"],
  ["list", "choose a playbook"],
  ["plan", "see what it would break, and how that is undone"],
  ["run", "run it, and write a report"],
  ["recover", "undo what a killed run left broken"],
] as const;

/** The other commands and groups, by topic. */
const TOPICS = [
  ["Clusters", ["target", "rbac", "status", "up", "down"]],
  ["Playbooks", ["init", "validate", "explain"]],
  ["Exercises", ["approve", "answer", "note", "stop"]],
  ["Backups", ["rehearse-backup", "kit"]],
  ["Evidence", ["report", "ledger", "keys"]],
  ["Fleets", ["fleet", "overdue"]],
  ["Setup", ["completion", "schema"]],
] as const;

function findEntries(word: string): readonly CommandEntry[] {
  return listedCommands.filter(({ name }) => name.split(" ")[0] === word);
}

/** The two tables above also place the commands of features, which a build may lack. */
function isRegistered(word: string): boolean {
  return findEntries(word).length > 0;
}

function listTopics(): readonly (readonly [topic: string, words: readonly string[]])[] {
  return TOPICS.map(([topic, words]) => [topic, words.filter(isRegistered)] as const).filter(
    ([, words]) => words.length > 0,
  );
}

export function overview(columns: number): string {
  const first = FIRST_COMMANDS.filter(([name]) => isRegistered(name));
  const topics = listTopics().map(([topic, words]) => [topic, words.join(", ")] as const);
  return page([
    heading(columns),
    ["Start here:", ...table(first, columns)],
    ["More:", ...table(topics, columns)],
    ["All commands: firedrill help --all", "One command:  firedrill COMMAND --help"],
  ]);
}

export function fullOverview(columns: number): string {
  const topics = [["Start here", FIRST_COMMANDS.map(([name]) => name)] as const, ...listTopics()];
  return page([
    heading(columns),
    ...topics.map(([topic, words]) => commandList(topic, words.flatMap(findEntries), columns)),
    ["One command: firedrill COMMAND --help"],
  ]);
}

function heading(columns: number): readonly string[] {
  const about = `firedrill ${version()} - disaster-recovery drills for Kubernetes and etcd`;
  return [...hangingIndent("", about, columns), "Usage: firedrill COMMAND [options]"];
}

export function groupHelp(group: string, columns: number): string {
  return page([
    [`Usage: firedrill ${group} COMMAND [options]`],
    commandList("Commands", listSubcommands(group), columns),
    [`One command: firedrill ${group} COMMAND --help`],
  ]);
}

export function commandHelp(help: FullHelp, columns: number): string {
  const groups = groupOptions({ ...help, options: [...help.options, HELP_OPTION] });
  // Examples are not wrapped, so they can be copied.
  const examples = help.examples.flatMap(({ line, what }) => [
    `  ${line}`,
    ...hangingIndent("      ", what, columns),
  ]);
  return page([
    hangingIndent("", help.intro, columns),
    ["Examples:", ...examples],
    hangingIndent("Usage: ", `firedrill ${help.name} ${help.usage}`.trim(), columns),
    ...groups.map(({ title, options }) => [`${title}:`, ...table(options.map(optionRow), columns)]),
    ...[...(help.details?.split("\n\n") ?? []), ...experimentalHelp(help)].map((paragraph) =>
      hangingIndent("", paragraph, columns),
    ),
    [
      "Exit codes:",
      ...table(
        help.exitCodes.map(([code, when]) => [String(code).padEnd(2), when]),
        columns,
      ),
    ],
  ]);
}

function optionRow(option: OptionHelp): readonly [string, string] {
  const byDefault = option.default === undefined ? "" : ` (default: ${option.default})`;
  return [optionText(option), `${option.description}${byDefault}`];
}

function commandList(
  title: string,
  entries: readonly CommandEntry[],
  columns: number,
): readonly string[] {
  return [
    `${title}:`,
    ...table(
      entries.map(({ name, summary }) => [name, summary]),
      columns,
    ),
  ];
}

function table(rows: readonly (readonly [string, string])[], columns: number): readonly string[] {
  const width = Math.max(
    ...rows.map(([left]) => left.length).filter((length) => length <= MAX_LEFT_WIDTH),
  );
  return rows.flatMap(([left, right]) =>
    left.length > width
      ? [`  ${left}`, ...hangingIndent(" ".repeat(width + 4), right, columns)]
      : hangingIndent(`  ${left.padEnd(width)}  `, right, columns),
  );
}

/** Wraps `text` beside `lead`. */
function hangingIndent(lead: string, text: string, columns: number): readonly string[] {
  const lines = wrapColumns(
    text.replaceAll("\n", " "),
    Math.max(MIN_TEXT_WIDTH, columns - lead.length),
  );
  return lines.map((line, index) => `${index === 0 ? lead : " ".repeat(lead.length)}${line}`);
}

function page(blocks: readonly (readonly string[])[]): string {
  return `${blocks.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}
