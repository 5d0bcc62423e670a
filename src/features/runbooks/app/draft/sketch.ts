// What a runbook alone tells about the playbook that drills it, and what it leaves open.
import { dirname, join, parse, relative, resolve, sep } from "node:path";
import { createError } from "../../../../core/errors.ts";
import { say, type Text } from "../../../../text/say.ts";
import { redact } from "../../../../util/redact.ts";
import { findPlaceholders } from "../../placeholders.ts";
import { readRunbook } from "../../read.ts";
import { guessFault } from "./fault.ts";
import { ALL_DANGERS, type Sketch } from "./text.ts";

export function sketchPlaybook(cwd: string, file: string, folder: string): Sketch {
  const read = readRunbook(resolve(cwd, file), file);
  if ("problems" in read) {
    const reason = read.problems.map(({ message, hint }) => `${message}; ${hint}`).join();
    throw createError(
      "USAGE",
      say`can't use the runbook "${file}": ${reason}`,
      say`see docs/guides/runbooks.md`,
    );
  }
  const { runbook } = read;
  const name =
    parse(file)
      .name.toLowerCase()
      .replace(/[^a-z\d]+/g, "-")
      .slice(0, 50)
      .replace(/^[\d-]+|-$/g, "") || "runbook";
  const path = join(folder, "playbooks", `${name}.yaml`);
  const { fault, clue } = guessFault(runbook, read.text);
  const runbookPath = relative(dirname(resolve(cwd, path)), resolve(cwd, file)).replaceAll(
    sep,
    "/",
  );
  return {
    name,
    path,
    runbook,
    runbookPath,
    fault,
    clue,
    dangers: fault.losesQuorum ? ALL_DANGERS : [],
  };
}

export function describeGuesses({ runbook, fault, clue }: Sketch): readonly Text[] {
  const { file } = runbook;
  const open = [...new Set(findPlaceholders(runbook).map(({ name }) => name))].join(", ");
  return [
    clue === null
      ? say`Firedrill can't tell which fault ${file} repairs, so the draft asks a person to cause it. Describe it in that step or choose a drill (firedrill list drills), and add a probe that it breaks.`
      : say`The fault ${fault.drill} is a guess, from "${redact(clue.text)}" at ${`${file}:${clue.line}`}. Check that the runbook repairs it.`,
    ...(fault.needsSnapshot
      ? [
          say`Firedrill doesn't know where your backups are, so the draft takes a new snapshot. If the runbook restores your own backup, raise "rpo" to that backup's age.`,
        ]
      : []),
    ...(open === ""
      ? []
      : [
          say`These placeholders have no value: ${open}. Set them under "values", or leave them to people.`,
        ]),
    say`The objectives, "limit" and "recoverWithin" are examples, and each can fail the run. Replace them with your own.`,
  ];
}
