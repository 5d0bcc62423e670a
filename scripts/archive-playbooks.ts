// Recreates the archive of 0.4.0's playbooks from git.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { brotliCompressSync } from "node:zlib";
import { RELEASED_ARCHIVE } from "../src/app/playbooks/released.ts";
import { packageFile } from "../src/util/files/package-files.ts";

const TREE = "388efd6a:playbooks";

function git(...args: readonly string[]): string {
  return execFileSync("git", args, { cwd: packageFile("."), encoding: "utf8" });
}

const texts = git("ls-tree", "-r", "--name-only", TREE)
  .split("\n")
  .filter((file) => file.endsWith(".yaml") && !file.startsWith("suites/"))
  .map((file) => [file.replace(/\.yaml$/, ""), git("show", `${TREE}/${file}`)]);
writeFileSync(RELEASED_ARCHIVE, brotliCompressSync(JSON.stringify(Object.fromEntries(texts))));
