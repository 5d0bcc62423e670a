import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { needsPrograms } from "../../test/support/needs.ts";
import { FiredrillError } from "../core/errors.ts";
import { bootId, processStartTime } from "../util/process-identity.ts";
import {
  type ActiveRun,
  closeActive,
  isRunnerAlive,
  listActive,
  lockCluster,
  lockHolder,
  openActive,
  requestStop,
  stopRequested,
} from "./state.ts";

let home = "";
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), "fd-state-"));
});
afterEach(() => rmSync(home, { recursive: true, force: true }));

const me = {
  run: "run-1",
  pid: process.pid,
  startTime: processStartTime(process.pid) ?? "",
  bootId: bootId(),
};
const fingerprint = "ab".repeat(32);

const runOf = (holder: typeof me): ActiveRun => ({
  ...holder,
  journal: "/j",
  playbook: "p",
  target: { type: "local", name: "x", fingerprint, throwAway: false },
});

/** Locks with the file alone. */
function lockByFile(holder: typeof me): void {
  mkdirSync(join(home, "locks"));
  writeFileSync(join(home, "locks", `${fingerprint.slice(0, 32)}.lock`), JSON.stringify(holder));
}

test(
  "a runner in another pid namespace counts as alive until it is killed",
  needsPrograms("flock"),
  async () => {
    const unseen = { ...me, pid: 1, startTime: "in another container" };
    const code = `const { lockCluster } = await import(process.argv[1]); lockCluster(...JSON.parse(process.argv[2])); console.log(); process.stdin.resume();`;
    const runner = spawn(process.execPath, [
      "--input-type=module",
      "-e",
      code,
      new URL("state.ts", import.meta.url).href,
      JSON.stringify([home, fingerprint, unseen]),
    ]);
    await once(runner.stdout, "data");
    expect(() => lockCluster(home, fingerprint, me)).toThrow('run "run-1" (pid 1) is using');
    expect(isRunnerAlive(home, runOf(unseen))).toBe(true);
    runner.kill("SIGKILL");
    await once(runner, "exit");
    expect(isRunnerAlive(home, runOf(unseen))).toBe(false);
    using _recovering = lockCluster(home, fingerprint, me);
    expect(isRunnerAlive(home, runOf(unseen))).toBe(false);
  },
);

test("a visible runner counts as alive without a kernel lock", () => {
  lockByFile(me);
  expect(isRunnerAlive(home, runOf(me))).toBe(true);
  expect(() => lockCluster(home, fingerprint, { ...me, run: "run-2" })).toThrow('run "run-1"');
});

test("a cluster has one run at a time, and the refusal names the holder", () => {
  using _held = lockCluster(home, fingerprint, me);
  expect(lockHolder(home, fingerprint)?.run).toBe("run-1");
  let refused: unknown;
  try {
    lockCluster(home, fingerprint, { ...me, run: "run-2" });
  } catch (error) {
    refused = error;
  }
  expect(refused).toBeInstanceOf(FiredrillError);
  expect((refused as FiredrillError).message).toContain('run "run-1"');
  expect((refused as FiredrillError).hint).toContain("firedrill stop run-1");
});

test("the lock is released at the end of its scope", () => {
  {
    using _held = lockCluster(home, fingerprint, me);
  }
  using again = lockCluster(home, fingerprint, { ...me, run: "run-2" });
  expect(again.file).toContain(fingerprint.slice(0, 32));
});

test("a dead process's lock is taken over, even if its pid was reused", () => {
  lockByFile({ ...me, startTime: "1" });
  expect(lockHolder(home, fingerprint)).toBeNull();
  using _taken = lockCluster(home, fingerprint, { ...me, run: "run-2" });
  expect(lockHolder(home, fingerprint)?.run).toBe("run-2");
});

test("open runs are listed until closed; a stop request reaches its run only", () => {
  const active: ActiveRun = {
    ...me,
    journal: "/j",
    playbook: "p",
    target: { type: "local", name: "x", fingerprint, throwAway: false },
  };
  openActive(home, active);
  openActive(home, { ...active, run: "run-2" });
  requestStop(home, "run-2", "because");
  expect([stopRequested(home, "run-1"), stopRequested(home, "run-2")]).toEqual([null, "because"]);
  closeActive(home, "run-2");
  expect(listActive(home).map(({ run }) => run)).toEqual(["run-1"]);
  expect(stopRequested(home, "run-2")).toBeNull();
});

test("a damaged entry is not listed as a run", () => {
  openActive(home, {
    ...me,
    journal: "/j",
    playbook: "p",
    target: { type: "local", name: "x", fingerprint, throwAway: false },
  });
  writeFileSync(join(home, "active", "torn.json"), '{"run":');
  expect(listActive(home)).toHaveLength(1);
});
