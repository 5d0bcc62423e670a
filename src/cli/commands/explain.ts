// The command `firedrill explain`: explain a drill, assertion, probe, playbook or playbook field.
import { basename } from "node:path";
import type { Io } from "../../app/io.ts";
import { describePlaybook } from "../../app/playbooks/describe-playbook.ts";
import { SHIPPED_PLAYBOOKS } from "../../app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../app/registry.ts";
import { createError } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import type { Playbook, Registry } from "../../core/playbook.ts";
import { storedName } from "../../core/playbook-names.ts";
import { experimentalNotice, playbookStability } from "../../core/stability.ts";
import { needsOldRelease, runsTeamCommands } from "../../core/target/playbook-needs.ts";
import { featureCommandParts } from "../../features/joined/command-parts.ts";
import { defineWord } from "../../playbook/reference/glossary.ts";
import { readShipped, type Shipped, shippedNames, suggestShipped } from "../../playbook/shipped.ts";
import { VARIANTS } from "../../playbook/variants.ts";
import { say } from "../../text/say.ts";
import { type CommandHelp, parseOptions } from "../command.ts";
import { expectPositionals } from "../parse-flags.ts";

export const help: CommandHelp = {
  name: "explain",
  usage: "NAME",
  intro:
    "Prints the reference for a drill, assertion, probe, rule, playbook, field or term. Find " +
    "names with `firedrill list`.",
  options: [{ flag: "markdown", description: "print Markdown" }],
  examples: [
    {
      line: "firedrill explain etcd-member-crash",
      what: "what it breaks, its parameters, how its effect is proved, and its undo",
    },
    {
      line: "firedrill explain etcd-fsync",
      what: "a rule of firedrill check: why it matters, what to do, where its limits are from",
    },
    { line: "firedrill explain rto", what: "a term used in playbooks and reports" },
    { line: "firedrill explain spec.guards", what: "the fields of a part of the playbook" },
    {
      line: "firedrill explain etcd/leader-crash",
      what: "a playbook that comes with Firedrill: what it breaks, measures and needs, and its YAML",
    },
  ],
  exitCodes: [
    [0, "explained"],
    [2, "unknown name"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 1, 1);
  const subject = options.positionals[0] ?? "";
  const [{ explain, adviseOnUnknownSubject, explanationMarkdown, explanationText }, registry] =
    await Promise.all([import("../../playbook/reference/explain.ts"), loadRegistry()]);
  const found = explain(subject, registry);
  const meaning = defineWord(subject);
  const texts = [
    ...(meaning === undefined ? [] : [`${meaning}\n`]),
    ...found.map((one) =>
      options.on("markdown") ? `${explanationMarkdown(one, 2)}\n` : explanationText(one),
    ),
  ];
  if (texts.length === 0 && (await explainFromCatalogs(io, subject))) return EXIT.passed;
  const names = await shippedNames(SHIPPED_PLAYBOOKS);
  const playbooks = await explainPlaybooks(subject, names, registry);
  const isFenced = options.on("markdown") && texts.length > 0;
  texts.push(...playbooks.map((text) => (isFenced ? `~~~text\n${text}~~~\n` : text)));
  if (texts.length === 0) {
    const near = subject.includes("/") ? suggestShipped(subject, names) : undefined;
    throw createError(
      "USAGE",
      say`unknown name "${subject}"`,
      near === undefined ? adviseOnUnknownSubject(subject, registry) : say`did you mean "${near}"?`,
    );
  }
  io.stdout.write(texts.join("\n"));
  return EXIT.passed;
}

/** Returns false if no feature's catalog has that id. */
async function explainFromCatalogs(io: Io, id: string): Promise<boolean> {
  for (const catalog of featureCommandParts.flatMap((part) => part.catalog ?? [])) {
    const text = await catalog.explain(id);
    if (text === null) continue;
    io.stdout.write(text);
    return true;
  }
  return false;
}

/** The shipped playbooks and suites that go by this name: current, former, stored or without area. */
async function explainPlaybooks(
  subject: string,
  names: readonly string[],
  registry: Registry,
): Promise<readonly string[]> {
  const variants = VARIANTS.get(subject);
  if (variants !== undefined) {
    const shipped = await readShipped(SHIPPED_PLAYBOOKS, registry, [...variants.values()]);
    const lines = [...variants].map(
      ([variant, file]) =>
        `  ${variant.padEnd(16)}${shipped.find((each) => each.name === file)?.title} (${file})\n`,
    );
    return [
      `${subject} (comes with Firedrill) has these variants. The first is the default.\n\n${lines.join("")}`,
      "Run one by the name in brackets. Each has its own limits and history.\n",
    ];
  }
  const meant = names.filter(
    (name) => name === subject || storedName(name) === subject || basename(name) === subject,
  );
  if (meant.length === 0) return [];
  const shipped = await readShipped(SHIPPED_PLAYBOOKS, registry, meant);
  return shipped.map((each) => explainShipped(each, registry));
}

function explainShipped({ name, title, text, playbook }: Shipped, registry: Registry): string {
  return [
    `${name} (comes with Firedrill): ${title}`,
    ...experimentalNotice(playbookStability(name) === "stable" ? [] : ["this playbook"]),
    ...(playbook === undefined ? [] : describePlaybook(playbook, registry)),
    listCommands(name, playbook, registry).join("\n"),
    "Its YAML:",
    text.replace(/^# yaml-language-server: .*\n/, ""),
  ].join("\n\n");
}

function listCommands(
  name: string,
  playbook: Playbook | undefined,
  registry: Registry,
): readonly string[] {
  if (playbook === undefined) return [`Run it:  firedrill run --target kind ${name}`];
  const copy = `Write a copy to change: firedrill init --from ${name}`;
  // It can't be planned, because only `run` installs an old and a new release.
  if (needsOldRelease(playbook, registry))
    return [
      `Run it:                 firedrill run --target kind --upgrade-from ./old --deploy ./chart ${name}`,
      copy,
    ];
  const needsTarget = playbook.target === null && runsTeamCommands(playbook, registry);
  const words = needsTarget ? `--target cluster:NAME ${name}` : name;
  return [
    `See what it would do:   firedrill plan ${words}`,
    `Run it:                 firedrill run ${words}`,
    copy,
  ];
}
