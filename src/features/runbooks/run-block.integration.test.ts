import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { Block } from "../../core/runbook/document.ts";
import { type BlockRequest, endBlocks, runBlock } from "./run-block.ts";

const target = { machines: null, connection: () => ({ members: [], tls: null, kube: null }) };
let dir = "";
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-block-"));
});
afterEach(async () => {
  await endBlocks(target, dir, ["runner"]);
  rmSync(dir, { recursive: true });
});

function run(code: string, more: Partial<Block & BlockRequest> = {}) {
  const surroundings = { folder: dir, kubeconfig: null, path: "", variables: {} };
  const request = {
    target,
    runId: dir,
    on: "runner",
    timeoutMs: 20_000,
    mayFail: false,
    surroundings,
    dir,
    allCode: code,
  };
  return runBlock(
    { kind: "block", line: 10, runs: true, code, ...more },
    { ...request, ...more },
    new AbortController().signal,
  );
}
const isRunning = (): boolean =>
  spawnSync("sh", ["-c", 'grep -q "^State:.[RS]" "/proc/$(cat pid)/status"'], { cwd: dir })
    .status === 0;

test("variables, arrays, functions, aliases and the folder carry over", async () => {
  await run(
    `a="it's"; export B=2; c=(x y); f() { echo "f$1"; }; alias g='echo g'; mkdir sub; cd sub`,
  );
  await run("true", { cwd: "/" });
  expect((await run('echo "$a" "${c[1]}" "${PWD##*/}"; printenv B; f 1\ng')).output.trim()).toBe(
    "it's y sub\n2\nf1\ng",
  );
});

test("a command that reads standard input doesn't swallow the next line", async () => {
  expect(await run("cat\necho after")).toMatchObject({
    exitCode: 0,
    output: expect.stringMatching(/^after/),
  });
});

test("the first failure ends a block and names its line, unless the step may fail", async () => {
  const code = "true\nsh -c 'exit 3'\ntouch later";
  expect(await run(code)).toMatchObject({ exitCode: 3, line: 11 });
  expect(existsSync(join(dir, "later"))).toBe(false);
  await run(code, { mayFail: true });
  expect(existsSync(join(dir, "later"))).toBe(true);
});

test("a command with an unset variable never runs", async () => {
  expect((await run('touch "x$FD_UNSET"', { mayFail: true })).exitCode).not.toBe(0);
  expect(existsSync(join(dir, "x"))).toBe(false);
});

test("a block that hangs is killed with its children", async () => {
  expect(
    await run("trap '' TERM; sleep 99 & echo $! > pid\nwait", { timeoutMs: 2000 }),
  ).toMatchObject({ exitCode: null, line: 11 });
  await expect.poll(isRunning).toBe(false);
});

test("a background block runs until the runbook ends", async () => {
  await run("echo $$ > pid; sleep 99", { background: true });
  await expect.poll(isRunning).toBe(true);
  await endBlocks(target, dir, ["runner"]);
  await expect.poll(isRunning).toBe(false);
});

test("a block gets the target's kubeconfig, and another interpreter its text", async () => {
  expect(
    (await run("console.log(process.env.KUBECONFIG)", { interpreter: process.execPath })).output,
  ).toContain(dir);
});

test.each(["fd-none | cat", 'echo "$FD_UNSET" | cat', "export A=$(fd-none)"])(
  "%s fails although bash goes on",
  async (code) => {
    expect(await run(`${code}\ntrue`)).toMatchObject({ exitCode: 127, line: 10 });
  },
);

test("a umask, an unset variable and pipefail carry over", async () => {
  expect((await run("umask 027; unset KUBECONFIG; set -C -o pipefail")).exitCode).toBe(0);
  expect(await run('echo "$(umask) ${KUBECONFIG-none}"; false | true')).toMatchObject({
    exitCode: 1,
    output: expect.stringMatching(/^0027 none/),
  });
});
