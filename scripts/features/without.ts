// Shows that the core stands alone: deletes features from a copy of the source, type-checks and
// builds it, and runs etcd/leader-crash with that build.
//   node scripts/features/without.ts [--types-only] [FEATURE...]
// It deletes the named features and those that need them, or all. Never ship such a build: it would
// judge a stored run without its features' checkers.
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { FEATURES } from "../../src/features/index.ts";
import { writeJoined } from "./join.ts";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const COPIED = [
  "src",
  "bin",
  "playbooks",
  "scripts/prepare.js",
  "scripts/bundled.js",
  "package.json",
  "tsconfig.json",
];

const { values, positionals } = parseArgs({
  options: { "types-only": { type: "boolean" } },
  allowPositionals: true,
});
const all = Object.keys(FEATURES);
const unknown = positionals.find((name) => !all.includes(name));
if (unknown !== undefined) throw new Error(`"${unknown}" is not one of ${all.join(", ")}`);

function isDeleted(name: string): boolean {
  return (
    positionals.length === 0 || positionals.includes(name) || (FEATURES[name] ?? []).some(isDeleted)
  );
}

function copySource(copy: string): void {
  const filter = (file: string): boolean => !file.endsWith(".test.ts");
  for (const path of COPIED)
    cpSync(join(ROOT, path), join(copy, path), { recursive: true, filter });
  symlinkSync(join(ROOT, "node_modules"), join(copy, "node_modules"));
  for (const name of all.filter(isDeleted))
    rmSync(join(copy, "src/features", name), { recursive: true });
  writeJoined(
    copy,
    all.filter((name) => !isDeleted(name)),
  );
}

function checkCopy(copy: string): boolean {
  const env = { ...process.env, FIREDRILL_HOME: join(copy, "home") };
  const run = (...args: string[]): boolean =>
    spawnSync(process.execPath, args, { cwd: copy, env, stdio: "inherit" }).status === 0;
  if (!run("node_modules/.bin/tsc", "--tsBuildInfoFile", "types.tsbuildinfo")) return false;
  if (values["types-only"] === true) return true;
  // The shipped limit is for an idle machine.
  return (
    run("scripts/prepare.js") &&
    run("bin/firedrill.js", "run", "--set", "rto=30s", "etcd/leader-crash")
  );
}

const folder = mkdtempSync(join(tmpdir(), "firedrill-core-"));
try {
  copySource(folder);
  const isSound = checkCopy(folder);
  console.log(`${isSound ? "works" : "FAILS"} without ${all.filter(isDeleted).join(", ")}`);
  process.exitCode = isSound ? 0 : 1;
} finally {
  rmSync(folder, { recursive: true, force: true });
}
