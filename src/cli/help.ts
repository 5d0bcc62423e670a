// Renders --help, wrapped to the terminal width.
import { wrapColumns } from "../report/columns.ts";
import { version } from "../util/version.ts";
import { type FullHelp, HELP_OPTION, optionText } from "./command.ts";
import { type CommandEntry, commands, listSubcommands } from "./commands/index.ts";

/** Minimum text width, however narrow the terminal. */
const MIN_TEXT_WIDTH = 30;
/** A longer option gets a line of its own. */
const MAX_LEFT_WIDTH = 26;

export function overview(columns: number): string {
  const about = "drills for etcd and Kubernetes: break it, show that it broke, measure the recovery, put it back, keep the evidence";
  return page([
    hangingIndent("", `firedrill ${version()} - ${about}`, columns),
    ["Usage: firedrill COMMAND [options]"],
    commandList(commands, columns),
    ["Start with:  firedrill demo", "One command: firedrill COMMAND --help"],
  ]);
}

export function groupHelp(group: string, columns: number): string {
  return page([
    [`Usage: firedrill ${group} COMMAND [options]`],
    commandList(listSubcommands(group), columns),
    [`One command: firedrill ${group} COMMAND --help`],
  ]);
}

export function commandHelp(help: FullHelp, columns: number): string {
  const options = [...help.options, HELP_OPTION].map(
    (option) => [optionText(option), `${option.description}${option.default === undefined ? "" : ` (default ${option.default})`}`] as const,
  );
  // Examples are not wrapped, so they can be copied.
  const examples = help.examples.flatMap(({ line, what }) => [`  ${line}`, ...hangingIndent("      ", what, columns)]);
  return page([
    hangingIndent("", `firedrill ${help.name}: ${help.summary}`, columns),
    hangingIndent("Usage: ", `firedrill ${help.name} ${help.usage}`.trim(), columns),
    ...(help.details?.split("\n\n") ?? []).map((paragraph) => hangingIndent("", paragraph, columns)),
    ["Options:", ...table(options, columns)],
    ...(examples.length === 0 ? [] : [["Examples:", ...examples]]),
    [
      "Exit codes:",
      ...table(
        help.exitCodes.map(([code, when]) => [String(code).padEnd(2), when]),
        columns,
      ),
    ],
  ]);
}

function commandList(entries: readonly CommandEntry[], columns: number): readonly string[] {
  return [
    "Commands:",
    ...table(
      entries.map(({ name, summary }) => [name, summary]),
      columns,
    ),
  ];
}

function table(rows: readonly (readonly [string, string])[], columns: number): readonly string[] {
  const width = Math.max(...rows.map(([left]) => left.length).filter((length) => length <= MAX_LEFT_WIDTH));
  return rows.flatMap(([left, right]) =>
    left.length > width
      ? [`  ${left}`, ...hangingIndent(" ".repeat(width + 4), right, columns)]
      : hangingIndent(`  ${left.padEnd(width)}  `, right, columns),
  );
}

/** Wraps `text` beside `lead`. */
function hangingIndent(lead: string, text: string, columns: number): readonly string[] {
  const lines = wrapColumns(text.replaceAll("\n", " "), Math.max(MIN_TEXT_WIDTH, columns - lead.length));
  return lines.map((line, index) => `${index === 0 ? lead : " ".repeat(lead.length)}${line}`);
}

function page(blocks: readonly (readonly string[])[]): string {
  return `${blocks.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}
