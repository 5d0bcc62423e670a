// Tests the package as users install it: packed, installed offline by npm, and run by the machine's
// own Node from an unrelated folder.
import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createReader } from "../support/reader.ts";
import { packageDir, processesNaming, root } from "./support/cli.ts";

const scratch = mkdtempSync(join(tmpdir(), "fd-installed-"));
const home = join(scratch, "reader");
const elsewhere = join(scratch, "elsewhere");
const prefix = join(home, ".local");
/** Excludes the variables that npm sets for scripts, and the checkout's Node and programs. */
const env = {
  PATH: `${join(prefix, "bin")}${delimiter}${(process.env["PATH"] ?? "")
    .split(delimiter)
    .filter((folder) => !folder.includes("node_modules"))
    .join(delimiter)}`,
  HOME: home,
};
const reader = createReader({ dir: scratch, env }, { PATH: env.PATH, npm_config_offline: "true" });

function run(program: string, args: readonly string[], cwd = elsewhere): SpawnSyncReturns<string> {
  return spawnSync(program, args, { cwd, env, encoding: "utf8", maxBuffer: 2 ** 26 });
}

beforeAll(() => {
  mkdirSync(elsewhere);
  const packed = run("tar", ["-czf", "firedrill-wide.tgz", "-C", dirname(packageDir), "package"]);
  expect(packed.status, packed.stderr).toBe(0);
});
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

test("an installed Firedrill is one package, and runs the demo from any folder with an empty home", async () => {
  await reader.shell(`mkdir -p etcd-v3
    for tool in etcd etcdctl etcdutl; do if path=$(command -v $tool); then ln -sf "$path" etcd-v3; fi; done
    tar -czf elsewhere/etcd-v3.tar.gz etcd-v3`);
  const output = await reader.runBlock("docs/start/install.md", "FIREDRILL_OFFLINE=1", {
    cwd: elsewhere,
  });
  expect(output).not.toContain("EBADENGINE");
  expect(await reader.shell("~/etcd/etcd --version")).toContain("etcd Version");
  expect(readdirSync(join(prefix, "lib", "node_modules"))).toEqual(["firedrill"]);
  expect(existsSync(join(prefix, "lib", "node_modules", "firedrill", "node_modules"))).toBe(false);
  const report =
    readdirSync(join(elsewhere, "reports")).find((name) => name.includes("-demo-")) ?? "";
  expect(readFileSync(join(elsewhere, "reports", report, "events.jsonl"), "utf8")).not.toContain(
    "node_modules",
  );
  expect(processesNaming(home)).toEqual([]);
});

test("another project type-checks and runs the API example", () => {
  const project = join(scratch, "project");
  cpSync(join(prefix, "lib", "node_modules"), join(project, "node_modules"), { recursive: true });
  const example = readFileSync(join(root, "examples", "vitest", "drill.test.ts"), "utf8");
  writeFileSync(join(project, "drill.test.mts"), example.replace("retry: true", "seed: 1"));
  symlinkSync(join(root, "node_modules", "vitest"), join(project, "node_modules", "vitest"));
  for (const line of [
    "tsc --noEmit --strict --skipLibCheck --module nodenext drill.test.mts",
    "vitest run",
  ]) {
    const [program = "", ...args] = line.split(" ");
    const ended = run(join(root, "node_modules", ".bin", program), args, project);
    expect(ended.status, ended.stdout + ended.stderr).toBe(0);
  }
  expect(readFileSync(join(project, "reports", "ledger.jsonl"), "utf8")).toContain(
    '"outcome":"passed"',
  );
});

test("the documented removal leaves no file or program of Firedrill's in the home", async () => {
  await reader.runBlock("docs/start/install.md", "npm uninstall", {
    env: { npm_config_prefix: prefix },
  });
  expect(await reader.shell("find ~/.[!.]* -name 'firedrill*'")).toBe("");
});
