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

/**
 * Returns the playbook with absolute file paths, or the problems with those files. Parse problems
 * are passed through.
 */
export async function withFiles(
  parsed: Parsed,
  cwd: string,
  signal: AbortSignal,
): Promise<{ readonly playbook: Playbook } | { readonly problems: readonly Problem[] }> {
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
        path: resolveFilePath(named.name, beside, cwd),
        cwd,
      });
      method[named.step] = loaded.step;
      problems.push(...loaded.problems);
      continue;
    }
    const path = resolveFilePath(named.name, playbook.file, cwd);
    const problem = named.maybeLater ? null : await checkFile(named, path, signal);
    if (problem !== null) problems.push(problem);
    if (step?.kind === "drill")
      method[named.step] = { ...step, with: { ...step.with, [named.parameter]: path } };
  }
  const target = withDeployPaths(playbook, cwd, (finding) => problems.push(parsed.place(finding)));
  return problems.length > 0 ? { problems } : { playbook: { ...playbook, method, target } };
}

/** Makes the paths in the target of a playbook or a suite absolute, and reports missing files. */
export function withDeployPaths(
  { target, file }: Pick<Playbook, "target" | "file">,
  cwd: string,
  report: (finding: Finding) => void,
): Playbook["target"] {
  if (target?.type !== "kind") return target;
  const find = (name: string, field: string, index: number): string => {
    const path = resolveFilePath(name, file, cwd);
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
  // The working directory comes first, because released playbooks rely on it.
  const isBeside = /\.ya?ml$/.test(target.config) && !existsSync(resolve(cwd, target.config));
  const config = isBeside
    ? relative(cwd, resolveFilePath(target.config, file, cwd))
    : target.config;
  if (target.deploy === undefined) return { ...target, config };
  const sources = target.deploy.sources.map(locate("deploy"));
  const upgradeFrom = target.deploy.upgradeFrom?.map(locate("upgradeFrom"));
  const standIns = target.deploy.standIns?.map((name, index) => find(name, "standIns", index));
  const images = target.deploy.images.map((name) =>
    name.endsWith(".tar") ? relative(cwd, resolveFilePath(name, file, cwd)) : name,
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
 * Resolves a path relative to the playbook. Falls back to the working directory, which was the base
 * up to 0.1.0.
 */
function resolveFilePath(name: string, playbook: string, cwd: string): string {
  const folder = playbook === STDIN_FILE ? cwd : dirname(resolve(cwd, playbook));
  const [besidePlaybook, inCwd] = [resolve(folder, name), resolve(cwd, name)];
  return !existsSync(besidePlaybook) && existsSync(inCwd) ? inCwd : besidePlaybook;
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
