// Validates the files that a playbook's steps refer to, before the playbook is used.
import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { basename, dirname, join, relative, resolve } from "node:path";
import type { DeploySource } from "../../core/application/deploy.ts";
import { FiredrillError } from "../../core/errors.ts";
import { requireBuiltIn } from "../../core/missing-feature.ts";
import type { MethodStep, Playbook, Problem } from "../../core/playbook.ts";
import { featurePlaybookLoaders } from "../../features/joined/playbook-loaders.ts";
import type { Parsed, PlaybookFile } from "../../playbook/parse.ts";
import type { Finding } from "../../playbook/problem.ts";
import { STDIN_FILE } from "../../playbook/read.ts";
import { unknownSourceProblem } from "../../playbook/sources.ts";
import { orUnknown } from "../../util/attempt.ts";
import { didYouMean } from "../../util/did-you-mean.ts";
import { packageFile, SHIPPED_PREFIX } from "../../util/files/package-files.ts";

/** A playbook or a suite. */
type PathOwner = Pick<Playbook, "file"> & Partial<Pick<Playbook, "parameters">>;

/**
 * Returns the playbook with absolute file paths, or the problems with those files. Parse problems
 * are passed through.
 */
export async function withFiles(
  parsed: Parsed,
  cwd: string,
  signal: AbortSignal,
): Promise<
  | { readonly playbook: Playbook; readonly place: (finding: Finding) => Problem }
  | { readonly problems: readonly Problem[] }
> {
  if ("problems" in parsed) return parsed;
  const { playbook, files } = parsed;
  const problems: Problem[] = [];
  const method: MethodStep[] = [...playbook.method];
  for (const named of files) {
    const step = method[named.step];
    if (step?.kind === "runbook") {
      const isShipped = playbook.file.startsWith(SHIPPED_PREFIX);
      const beside = isShipped
        ? packageFile(join("playbooks", playbook.file.slice(SHIPPED_PREFIX.length)))
        : playbook.file;
      const loadStep = requireBuiltIn(
        featurePlaybookLoaders.map((each) => each.loadStep),
        step.kind,
      );
      const loaded = await loadStep(step, named, {
        path: resolveFilePath(named.name, { ...playbook, file: beside }, cwd),
        cwd,
      });
      method[named.step] = loaded.step;
      problems.push(...loaded.problems);
      continue;
    }
    const path = resolveFilePath(named.name, playbook, cwd);
    const problem = named.maybeLater ? null : await checkFile(named, path, signal);
    if (problem !== null) problems.push(problem);
    if (step?.kind === "drill")
      method[named.step] = { ...step, with: { ...step.with, [named.parameter]: path } };
  }
  const target = withDeployPaths(playbook, cwd, (finding) => problems.push(parsed.place(finding)));
  return problems.length > 0
    ? { problems }
    : { playbook: { ...playbook, method, target }, place: parsed.place };
}

/** Makes the paths in the target of a playbook or a suite absolute, and reports missing files. */
export function withDeployPaths(
  owner: PathOwner & Pick<Playbook, "target">,
  cwd: string,
  report: (finding: Finding) => void,
): Playbook["target"] {
  const { target } = owner;
  if (target?.type !== "kind") return target;
  const find = (name: string, field: string, index: number): string => {
    const path = resolveFilePath(name, owner, cwd);
    if (!existsSync(path))
      report({
        code: "unusable-file",
        message: `no such file or folder: "${name}"`,
        hint: "check the path, which starts at this file's folder",
        path: ["spec", "target", field, index],
      });
    return path;
  };
  const locate =
    (field: string) =>
    (source: DeploySource, index: number): DeploySource => ({
      ...source,
      path: find(source.path, field, index),
      values: source.values.map((name) => find(name, field, index)),
    });
  const config = /\.ya?ml$/.test(target.config)
    ? relative(cwd, resolveFilePath(target.config, owner, cwd))
    : target.config;
  if (target.deploy === undefined) return { ...target, config };
  const sources = target.deploy.sources.map(locate("deploy"));
  const upgradeFrom = target.deploy.upgradeFrom?.map(locate("upgradeFrom"));
  const standIns = target.deploy.standIns?.map((name, index) => find(name, "standIns", index));
  const images = target.deploy.images.map((name) =>
    name.endsWith(".tar") ? relative(cwd, resolveFilePath(name, owner, cwd)) : name,
  );
  const paths = {
    sources,
    images,
    ...(upgradeFrom && { upgradeFrom }),
    ...(standIns && { standIns }),
  };
  return { ...target, config, deploy: { ...target.deploy, ...paths } };
}

/**
 * Resolves a path relative to the file that holds it. A path from a parameter may also start at the
 * working directory, where the user typed `--set`.
 */
function resolveFilePath(name: string, { file, parameters = {} }: PathOwner, cwd: string): string {
  const folder = file === STDIN_FILE ? cwd : dirname(resolve(cwd, file));
  const [beside, inCwd] = [resolve(folder, name), resolve(cwd, name)];
  const isParameter = Object.values(parameters).some(
    ({ value }) => typeof value === "string" && value !== "" && name.startsWith(value),
  );
  return isParameter && !existsSync(beside) && existsSync(inCwd) ? inCwd : beside;
}

async function checkFile(
  named: PlaybookFile,
  path: string,
  signal: AbortSignal,
): Promise<Problem | null> {
  if (!existsSync(path)) {
    if (!named.name.includes("/")) return named.problem(unknownSourceProblem(named));
    const siblings = await orUnknown(readdir(dirname(path)));
    const near = siblings === null ? undefined : didYouMean(basename(path), siblings);
    const hint =
      near === undefined
        ? "check the path, and whether the backup was rotated away; a relative path starts at the playbook's folder"
        : `did you mean "${join(dirname(path), near)}"?`;
    return named.problem({ code: "unusable-file", message: `no such file: "${path}"`, hint });
  }
  const { readBackup } = await import("../../operations/etcd/backup.ts");
  try {
    await readBackup(path, signal);
    return null;
  } catch (error) {
    if (!(error instanceof FiredrillError)) throw error;
    return named.problem({ code: "unusable-file", message: error.message, hint: error.hint });
  }
}
