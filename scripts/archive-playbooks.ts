// Recreates the archives of released playbooks from git.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { brotliCompressSync } from "node:zlib";
import {
  ARCHIVED_VERSIONS,
  type ArchivedVersion,
  archivePath,
} from "../src/app/playbooks/released.ts";
import { releasedName } from "../src/core/playbook-names.ts";
import { packageFile } from "../src/util/files/package-files.ts";

const COMMITS: Record<ArchivedVersion, string> = {
  "0.4.0": "388efd6a",
  "0.5.0": "9dc1a442",
  "0.6.0": "d00d3465",
};

function git(...args: readonly string[]): string {
  return execFileSync("git", args, { cwd: packageFile("."), encoding: "utf8" });
}

for (const version of ARCHIVED_VERSIONS) {
  const tree = `${COMMITS[version]}:playbooks`;
  const texts = git("ls-tree", "-r", "--name-only", tree)
    .split("\n")
    .filter((file) => file.endsWith(".yaml") && !file.startsWith("suites/"))
    .map((file) => [releasedName(file.replace(/\.yaml$/, "")), git("show", `${tree}/${file}`)]);
  writeFileSync(
    archivePath(version),
    brotliCompressSync(JSON.stringify(Object.fromEntries(texts))),
  );
}
