import { isExampleSource } from "../../core/example-source.ts";
import type { Problem } from "../../core/playbook.ts";
import type { CheckedRunbook } from "../../features/runbooks/app/validate-runbooks.ts";
import { sortProblems } from "../../playbook/problem.ts";
import type { PlaybookTexts } from "../../playbook/read.ts";
import type { Io } from "../io.ts";
import { loadRegistry } from "../registry.ts";
import { type LoadedPlaybook, parseAll, readNamedPlaybooks } from "./load-playbooks.ts";

export interface Validated {
  readonly files: readonly {
    readonly file: string;
    readonly ok: boolean;
    readonly hints?: readonly string[];
  }[];
  readonly playbooks: readonly LoadedPlaybook[];
  readonly problems: readonly Problem[];
}

export async function validatePlaybooks(
  io: Io,
  read: PlaybookTexts,
  set: Readonly<Record<string, string>>,
): Promise<Validated> {
  const checked = await parseAll(io, read, await loadRegistry(), set);
  const files = checked.map(({ file, ...parsed }) => {
    const examples =
      "playbook" in parsed
        ? parsed.playbook.objectives.filter(({ source }) => isExampleSource(source))
        : [];
    const hints = examples.map(
      ({ id }) =>
        `objective "${id}" is an example value: set your own, and say in "source" where it was agreed`,
    );
    return { file, ok: "playbook" in parsed, ...(hints.length === 0 ? {} : { hints }) };
  });
  return {
    files: [...read.problems.map(({ file }) => ({ file, ok: false })), ...files],
    playbooks: checked.flatMap((each) => ("playbook" in each ? [each.playbook] : [])),
    problems: [
      ...read.problems,
      ...checked.flatMap((each) => ("problems" in each ? each.problems : [])),
    ],
  };
}

export function isRunbookName(name: string): boolean {
  return /\.(?:md|markdown)$/i.test(name);
}

interface ValidatedFiles extends Pick<Validated, "problems">, Pick<PlaybookTexts, "sources"> {
  readonly files: readonly (Validated["files"][number] & Partial<Pick<CheckedRunbook, "steps">>)[];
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
  const validated = await validatePlaybooks(io, read, set);
  const named = [...new Set(names.filter(isRunbookName))];
  const specs = validated.playbooks.flatMap(({ file, method }) =>
    method.flatMap((spec) => (spec.kind === "runbook" ? [{ file, spec }] : [])),
  );
  if (named.length + specs.length === 0) return { ...validated, sources: read.sources };
  const { validateRunbook } = await import("../../features/runbooks/app/validate-runbooks.ts");
  const alone = named.map((file) => validateRunbook(io.cwd, file, Object.keys(set), versions));
  const linked = specs.map(({ file, spec }) => ({
    playbook: file,
    ...validateRunbook(
      io.cwd,
      spec.loaded?.runbook.file ?? spec.file,
      Object.keys(spec.values),
      versions,
      spec,
    ),
  }));
  const playbooks = validated.files.map(({ file, ok, hints: ownHints = [] }) => {
    const own = linked.filter(({ playbook }) => playbook === file);
    const hints = [
      ...ownHints,
      ...own.flatMap((one) => one.hints.map((hint) => `${one.file}: ${hint}`)),
    ];
    return {
      file,
      ok: ok && own.every(({ problems }) => problems.length === 0),
      ...(hints.length > 0 && { hints }),
    };
  });
  const all = [...linked, ...alone];
  return {
    files: [
      ...playbooks,
      ...alone.map(({ file, problems, hints, steps }) => ({
        file,
        ok: problems.length === 0,
        hints,
        steps,
      })),
    ],
    problems: [...validated.problems, ...sortProblems(all.flatMap(({ problems }) => problems))],
    sources: new Map([
      ...read.sources,
      ...all.flatMap(({ file, text }) => (text === undefined ? [] : [[file, text] as const])),
    ]),
  };
}
