import type { Io } from "../../app/io.ts";
import { SHIPPED_PLAYBOOKS } from "../../app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../app/registry.ts";
import { createError } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import type { Registry } from "../../core/playbook.ts";
import { featureCommandParts } from "../../features/joined/command-parts.ts";
import { defineWord } from "../../playbook/reference/glossary.ts";
import { readShipped } from "../../playbook/shipped.ts";
import { VARIANT, VARIANTS } from "../../playbook/variants.ts";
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
      what: "a playbook that comes with Firedrill, with its text",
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
  const [{ explain, explainHint, explanationMarkdown, explanationText }, registry] =
    await Promise.all([import("../../playbook/reference/explain.ts"), loadRegistry()]);
  const found = explain(subject, registry);
  const meaning = defineWord(subject);
  if (meaning !== undefined) {
    io.stdout.write(`${meaning}\n`);
    if (found.length === 0) return EXIT.passed;
    io.stdout.write("\n");
  }
  if (
    found.length === 0 &&
    ((await explainFromCatalogs(io, subject)) || (await explainPlaybook(io, subject, registry)))
  )
    return EXIT.passed;
  if (found.length === 0)
    throw createError("USAGE", say`unknown name "${subject}"`, explainHint(subject, registry));
  const texts = found.map((one) =>
    options.on("markdown") ? `${explanationMarkdown(one, 2)}\n` : explanationText(one),
  );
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

/** Prints a bundled playbook or suite. Returns false if there is none of that name. */
async function explainPlaybook(io: Io, name: string, registry: Registry): Promise<boolean> {
  const variants = VARIANTS.get(name);
  if (variants !== undefined) {
    const shipped = await readShipped(SHIPPED_PLAYBOOKS, registry, [...variants.values()]);
    io.stdout.write(
      `${name} (comes with Firedrill) has these variants. The first is the default.\n\n`,
    );
    for (const [variant, file] of variants)
      io.stdout.write(
        `  ${variant.padEnd(16)}${shipped.find((each) => each.name === file)?.title} (${file})\n`,
      );
    io.stdout.write(
      `\nRun one: firedrill run ${name} --set ${VARIANT}=VARIANT\nEach has its own limits and history, under the name in brackets.\n`,
    );
    return true;
  }
  const [found] = await readShipped(SHIPPED_PLAYBOOKS, registry, [name]);
  if (found === undefined) return false;
  const { title, text } = found;
  io.stdout.write(`${name} (comes with Firedrill): ${title}\n\n`);
  const next = name.startsWith("suites/")
    ? [`Run it:  firedrill run --target kind ${name}`]
    : [
        `See what it would do:   firedrill plan ${name}`,
        `Run it:                 firedrill run ${name}`,
        `Write a copy to change: firedrill init --from ${name}`,
      ];
  io.stdout.write(`${next.join("\n")}\n\n`);
  io.stdout.write(text.replace(/^# yaml-language-server: .*\n/, ""));
  return true;
}
