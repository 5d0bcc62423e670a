// Validates playbooks and runbooks without a cluster, for `firedrill validate`.
import { isExampleSource } from "../../core/example-source.ts";
import { requireBuiltIn } from "../../core/missing-feature.ts";
import type { Problem } from "../../core/playbook.ts";
import { featurePlaybookLoaders } from "../../features/joined/playbook-loaders.ts";
import type { PlaybookTexts } from "../../playbook/read.ts";
import type { Io } from "../io.ts";
import { loadRegistry } from "../registry.ts";
import { findIdleChecks, listIdleWarnings } from "./idle-checks.ts";
import { type LoadedPlaybook, parseAll, readNamedPlaybooks } from "./load-playbooks.ts";
import { hasRunbook } from "./people.ts";
import type { ValidatedFile, ValidatedFiles } from "./playbook-loader.ts";

export interface Validated {
  readonly files: readonly ValidatedFile[];
  readonly playbooks: readonly LoadedPlaybook[];
  /** These keep a playbook from running. */
  readonly problems: readonly Problem[];
  /** Only `validate` objects to these. */
  readonly idleChecks: readonly Problem[];
}

export async function validatePlaybooks(
  io: Io,
  read: PlaybookTexts,
  set: Readonly<Record<string, string>>,
): Promise<Validated> {
  const checked = await parseAll(io, read, await loadRegistry(), set);
  const idleChecks = checked.map((each) =>
    "playbook" in each ? findIdleChecks(each.playbook).map(each.place) : [],
  );
  const files = checked.map(({ file, ...parsed }, index) => {
    const examples =
      "playbook" in parsed
        ? parsed.playbook.objectives.filter(({ source }) => isExampleSource(source))
        : [];
    const hints = examples.map(
      ({ id }) =>
        `objective "${id}" is an example value: set your own, and say in "source" where it was agreed`,
    );
    const warnings = "playbook" in parsed ? listIdleWarnings(parsed.playbook) : [];
    return {
      file,
      ok: "playbook" in parsed && idleChecks[index]?.length === 0,
      ...(hints.length > 0 && { hints }),
      ...(warnings.length > 0 && { warnings }),
    };
  });
  return {
    files: [...read.problems.map(({ file }) => ({ file, ok: false })), ...files],
    playbooks: checked.flatMap((each) => ("playbook" in each ? [each.playbook] : [])),
    problems: [
      ...read.problems,
      ...checked.flatMap((each) => ("problems" in each ? each.problems : [])),
    ],
    idleChecks: idleChecks.flat(),
  };
}

export function isRunbookName(name: string): boolean {
  return /\.(?:md|markdown)$/i.test(name);
}

/** Validates playbooks with their runbooks, and runbooks named on their own. */
export async function validateFiles(
  io: Io,
  names: readonly string[],
  set: Readonly<Record<string, string>>,
  versions: Readonly<Record<string, string>> = {},
): Promise<ValidatedFiles> {
  const read = await readNamedPlaybooks(
    io,
    names.filter((name) => !isRunbookName(name)),
    set,
  );
  const { playbooks, files, problems, idleChecks } = await validatePlaybooks(io, read, set);
  const validated = { files, problems: [...problems, ...idleChecks], sources: read.sources };
  const named = [...new Set(names.filter(isRunbookName))];
  if (named.length === 0 && !playbooks.some(hasRunbook)) return validated;
  const validate = requireBuiltIn(
    featurePlaybookLoaders.map((each) => each.validate),
    "runbook",
  );
  return await validate(validated, { cwd: io.cwd, playbooks, named, set, versions });
}
