// Finds every reason to refuse a release that is known before it is built.
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, statSync } from "node:fs";
import type { Release } from "./settings.ts";

export function findProblems(release: Release): string[] {
  return [
    ...checkBuild(release),
    ...(release.publish
      ? [...checkAddress(release), ...checkRegistry(release), ...checkCommit(release)]
      : []),
  ];
}

function* checkBuild({ tag, version, out }: Release): Generator<string> {
  if (tag !== `v${version}`)
    yield `the tag "${tag}" differs from the version "${version}": tag v${version}, or change package.json`;
  if (existsSync(out) && (!statSync(out).isDirectory() || readdirSync(out).length > 0))
    yield `"${out}" is not an empty folder: delete it, or pass --out`;
  for (const program of ["docker", "helm"])
    if (spawnSync(program, ["version"]).status !== 0)
      yield `"${program} version" fails: install ${program}, or fix what that command reports`;
}

function* checkAddress({ address }: Release): Generator<string> {
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository } = process.env;
  if (address === undefined)
    yield 'package.json has no "repository": set it to the address of this repository';
  // The value is left out, because it may hold a password.
  else if (!/^https:\/\/[^\s/@]+\/\S+$/.test(address))
    yield '"repository" in package.json is not valid: write it as https://HOST/PATH, without a login';
  // The npm registry would reject the provenance, but only after the image is published.
  else if (repository !== undefined && address !== `${server}/${repository}`)
    yield `"${address}" is not this workflow's repository: set "repository" to ${server}/${repository}`;
}

function* checkRegistry({ registry }: Release): Generator<string> {
  if (registry === undefined)
    yield "the image and the chart have no registry: pass --registry HOST/PATH";
  // Without a dot or a port in the host, Docker would push to its default registry.
  else if (!/^[a-z\d-]+([.:][a-z\d-]+)+(\/[a-z\d._-]+)*$/.test(registry))
    yield `"${registry}" is not a valid registry: write it as HOST/PATH, in lower case`;
}

function* checkCommit({ tag }: Release): Generator<string> {
  const head = readGit("rev-parse", "HEAD");
  if (head === undefined || readGit("rev-parse", `refs/tags/${tag}^{commit}`) !== head)
    yield `this commit is not tagged "${tag}": tag it, or check that tag out`;
  if (readGit("status", "--porcelain", "--untracked-files=normal") !== "")
    yield 'the working tree has changes: commit or remove what "git status" lists';
}

function readGit(...args: string[]): string | undefined {
  const { status, stdout } = spawnSync("git", args, { encoding: "utf8" });
  return status === 0 ? stdout.trim() : undefined;
}
