// Reads a step's runbook once, with the playbook, so that a run follows the very text that its
// plan's digest covers.
import { relative } from "node:path";
import type { Problem, RunbookSpec } from "../../../core/playbook.ts";
import { commandBlocks, type Runbook } from "../../../core/runbook/document.ts";
import type { PlaybookFile } from "../../../playbook/parse.ts";
import type { Finding } from "../../../playbook/problem.ts";
import { suggestFullName } from "../../../util/did-you-mean.ts";
import { packageFile, SHIPPED_PREFIX } from "../../../util/files/package-files.ts";
import { matchesKey, stepSettings } from "../core/steps.ts";
import { findAssigned, findPlaceholders } from "../placeholders.ts";
import { readRunbook } from "../read.ts";

export function loadRunbook(
  spec: RunbookSpec,
  named: PlaybookFile,
  { path, cwd }: { readonly path: string; readonly cwd: string },
): { readonly step: RunbookSpec; readonly problems: readonly Problem[] } {
  const [fromHere, fromShipped] = [relative(cwd, path), relative(packageFile("playbooks"), path)];
  const read = readRunbook(
    path,
    fromHere.startsWith("..") && !fromShipped.startsWith("..")
      ? SHIPPED_PREFIX + fromShipped
      : fromHere,
  );
  if ("problems" in read) return { step: spec, problems: read.problems };
  const { runbook } = read;
  const assigned = findAssigned(runbook);
  const findings = [
    ...checkValues(spec, runbook, assigned),
    ...checkKeys(spec, runbook),
    ...(spec.by === "firedrill" ? checkRunnable(spec, runbook) : []),
  ];
  return {
    step: { ...spec, loaded: { path, runbook, assigned } },
    problems: findings.map((found) =>
      named.problem({ ...found, path: [...named.path.slice(0, -1), ...found.path] }),
    ),
  };
}

function checkValues(
  { values }: RunbookSpec,
  runbook: Runbook,
  assigned: ReadonlySet<string>,
): readonly Finding[] {
  const placeholders = new Set(findPlaceholders(runbook).map(({ name }) => name));
  return Object.keys(values)
    .filter((name) => assigned.has(name) && !placeholders.has(name))
    .map((name) => ({
      code: "bad-value",
      path: ["values", name],
      message: `${runbook.file} sets ${name} itself, so this value would be ignored`,
      hint: `remove it, or write <${name}> in the runbook`,
    }));
}

function checkKeys(spec: RunbookSpec, { file, steps }: Runbook): readonly Finding[] {
  return spec.steps.flatMap(({ key }): readonly Finding[] => {
    const at = { code: "unknown-step", path: ["steps", key], at: "key" } as const;
    const [step, second] = steps.filter((each) => matchesKey(each, key));
    if (step === undefined) {
      const near = suggestFullName(
        key,
        steps.map(({ title }) => title),
      );
      const hint =
        near === undefined
          ? `list its steps with: firedrill validate ${file}`
          : `did you mean "${near}"?`;
      return [{ ...at, message: `${file} has no step "${key}"`, hint }];
    }
    if (second !== undefined)
      return [
        {
          ...at,
          message: `"${key}" fits steps ${step.number} and ${second.number}`,
          hint: "use the number",
        },
      ];
    const first = spec.steps.find((each) => matchesKey(step, each.key))?.key;
    return first === key
      ? []
      : [
          {
            ...at,
            message: `"${key}" and "${first}" are the same step`,
            hint: "merge their settings",
          },
        ];
  });
}

/** People can fill the gaps that Firedrill must not guess at. */
function checkRunnable(spec: RunbookSpec, runbook: Runbook): readonly Finding[] {
  const { file } = runbook;
  const missing = (message: string, hint: string): Finding => ({
    code: "missing-key",
    path: ["runbook"],
    message,
    hint,
  });
  const steps = runbook.steps.filter(
    (step) => commandBlocks(step).length > 0 && !stepSettings(spec, step).skip,
  );
  if (steps.length === 0)
    return [
      missing(
        `${file} has no shell block to run`,
        "mark its commands with ```sh, or set by: people",
      ),
    ];
  const unplaced = steps.filter((step) => stepSettings(spec, step).on === undefined);
  // A variable may come from the environment. If it doesn't, its block fails before using it.
  const unfilled = findPlaceholders({ ...runbook, steps }).filter(
    ({ name, isVariable }) => !isVariable && !Object.hasOwn(spec.values, name),
  );
  return [
    ...unplaced.map(({ number, line }) =>
      missing(`step ${number} (${file}:${line}) has no machine`, `set on, or steps.${number}.on`),
    ),
    ...unfilled.map(({ name, line }) =>
      missing(`"${name}" (${file}:${line}) has no value`, "add it under values"),
    ),
  ];
}
