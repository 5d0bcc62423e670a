// The command registry. Names and summaries live here so that `firedrill --help` loads nothing
// else.

import { createError } from "../../core/errors.ts";
import { featureCommands } from "../../features/joined/commands.ts";
import { say } from "../../text/say.ts";
import { didYouMean, suggestFullName } from "../../util/did-you-mean.ts";
import type { Command, FullHelp } from "../command.ts";
import type { CommandEntry } from "../command-entry.ts";

const CORE_COMMANDS: readonly CommandEntry[] = [
  {
    name: "demo",
    summary: "start an etcd cluster, crash its leader, lose and restore all data, and report",
    load: () => import("./demo.ts"),
  },
  {
    name: "run",
    summary: "run playbooks and write a report of each",
    load: () => import("./run.ts"),
  },
  {
    name: "plan",
    summary: "show what a playbook or a suite would do, without doing it",
    load: () => import("./plan.ts"),
  },
  {
    name: "approve",
    summary: "approve another person's plan for a production cluster with your SSH key",
    load: () => import("./approve.ts"),
  },
  {
    name: "validate",
    summary: "check playbooks and list every problem with its location",
    load: () => import("./validate.ts"),
  },
  {
    name: "recover",
    summary: "undo what a killed run left broken",
    load: () => import("./recover.ts"),
  },
  {
    name: "stop",
    summary: "stop a running drill or exercise, and undo its faults",
    load: () => import("./stop.ts"),
  },
  {
    name: "up",
    summary: "start a local or kind cluster that keeps running",
    load: () => import("./up.ts"),
  },
  {
    name: "status",
    summary: "show targets, open runs and anything left behind",
    load: () => import("./status.ts"),
  },
  {
    name: "down",
    summary: "delete a target that Firedrill created",
    load: () => import("./down.ts"),
  },
  {
    name: "target add",
    summary: "add one of your clusters to firedrill.config.yaml",
    load: () => import("./target/add.ts"),
  },
  {
    name: "target inspect",
    summary: "show a cluster's layout, and what can be drilled there",
    load: () => import("./target/inspect.ts"),
  },
  {
    name: "target list",
    summary: "list the clusters that firedrill.config.yaml describes",
    load: () => import("./target/list.ts"),
  },
  {
    name: "target remove",
    summary: "remove a cluster from firedrill.config.yaml",
    load: () => import("./target/remove.ts"),
  },
  {
    name: "rbac",
    summary: "print the minimum RBAC roles for playbooks or a check",
    load: () => import("./rbac.ts"),
  },
  {
    name: "list",
    summary: "list playbooks, drills, assertions, probes, targets or check rules",
    load: () => import("./list.ts"),
  },
  {
    name: "explain",
    summary: "explain a drill, assertion, probe, playbook or playbook field",
    load: () => import("./explain.ts"),
  },
  {
    name: "init",
    summary: "write a first playbook to start from",
    load: () => import("./init.ts"),
  },
  {
    name: "report render",
    summary: "regenerate reports from their journals",
    load: () => import("./report/render.ts"),
  },
  {
    name: "report verify",
    summary: "check that a run's files are unchanged, and who signed them",
    load: () => import("./report/verify.ts"),
  },
  {
    name: "ledger verify",
    summary: "check that no attempt is missing from a ledger, and that no line was changed",
    load: () => import("./ledger/verify.ts"),
  },
  {
    name: "ledger merge",
    summary: "merge the ledgers of several runners",
    load: () => import("./ledger/merge.ts"),
  },
  {
    name: "keys init",
    summary: "create a key for signing runs or reviews",
    load: () => import("./keys/init.ts"),
  },
  {
    name: "keys show",
    summary: "print a key's id and public key",
    load: () => import("./keys/show.ts"),
  },
  {
    name: "schema",
    summary: "print the JSON Schema of playbooks or of firedrill.config.yaml, for editors",
    load: () => import("./schema.ts"),
  },
  {
    name: "completion",
    summary: "print a completion script for bash, zsh or fish",
    load: async () =>
      (await import("./completion.ts")).completionCommand(() => allHelp(listedCommands)),
  },
];

export const commands: readonly CommandEntry[] = CORE_COMMANDS.flatMap((entry) => [
  entry,
  ...featureCommands.filter(({ after }) => after === entry.name),
]);

export const listedCommands: readonly CommandEntry[] = commands.filter(
  ({ isInternal }) => isInternal !== true,
);

/** Group names, which are the first words of two-word commands. */
export const groups: readonly string[] = [
  ...new Set(
    commands.flatMap(({ name }) => (name.includes(" ") ? [name.split(" ")[0] ?? ""] : [])),
  ),
];

export function listSubcommands(group: string): readonly CommandEntry[] {
  return listedCommands.filter(({ name }) => name.startsWith(`${group} `));
}

/** Splits a command line into the command name, including any subcommand, and its arguments. */
export function splitCommand(argv: readonly string[]): {
  readonly name: string;
  readonly args: readonly string[];
} {
  const [first = "", second = "", ...rest] = argv;
  if (groups.includes(first) && second !== "" && !second.startsWith("-"))
    return { name: `${first} ${second}`, args: rest };
  return { name: first, args: argv.slice(1) };
}

/** Loads the commands, for docs and completion. */
export function allHelp(entries: readonly CommandEntry[] = commands): Promise<readonly FullHelp[]> {
  return Promise.all(entries.map(async ({ name }) => (await findCommand(name)).help));
}

export async function findCommand(name: string): Promise<Command & { readonly help: FullHelp }> {
  const entry = commands.find((candidate) => candidate.name === name);
  if (entry !== undefined) {
    const { help, run, bucket } = await entry.load();
    return { help: { ...help, summary: entry.summary }, run, bucket };
  }
  const [group = ""] = name.split(" ");
  const verbs = listSubcommands(group).map((candidate) => candidate.name);
  if (verbs.length > 0) {
    const near = name === group ? undefined : didYouMean(name, verbs);
    throw createError(
      "USAGE",
      name === group
        ? say`firedrill ${group} needs a subcommand: ${verbs.map((verb) => verb.slice(group.length + 1)).join(", ")}`
        : say`there is no command "${name}"`,
      near === undefined
        ? say`see: firedrill ${group} --help`
        : say`did you mean "${near}"? see: firedrill ${group} --help`,
    );
  }
  const near = suggestFullName(
    name,
    listedCommands.map((candidate) => candidate.name),
  );
  throw createError(
    "USAGE",
    say`there is no command "${name}"`,
    near === undefined
      ? say`see: firedrill --help`
      : say`did you mean "${near}"? see: firedrill --help`,
  );
}
