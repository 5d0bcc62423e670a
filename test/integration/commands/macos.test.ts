// Locks and process identity between real processes: on a Mac as they are, and on Linux in a
// simulation.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { simulateMac, whyNoSimulation } from "../../support/macos/simulate.ts";
import { needs } from "../../support/needs.ts";

const isMac = process.platform === "darwin";
const noSimulation = whyNoSimulation();

/**
 * Evaluates each input line, in which `load` makes a module's exports global, and prints the
 * result.
 */
const EVALUATOR = `
globalThis.load = async (name) => void Object.assign(globalThis, await import("${new URL("../../../src/", import.meta.url).href}" + name + ".ts"));
globalThis.fs = await import("node:fs");
for (const name of ["util/os/index", "util/process-identity", "util/files/kernel-lock", "journal/file-lock", "runner/state", "system/scratch-folder"])
  await load(name);
for await (const line of (await import("node:readline")).createInterface({ input: process.stdin }))
  console.log(JSON.stringify((await (async () => (0, eval)(line))().catch((error) => "threw " + error.message)) ?? null));`;
const LOCK_CLUSTER = 'void lockCluster(".", "f", thisProcess("first"))';
const OPEN_SCRATCH = 'openScratchFolder("keys").then(({ path }) => path)';

let dir = "";
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-macos-"));
  return () => rmSync(dir, { recursive: true });
});

function startProcess(prefix: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const [program, ...args] = [...prefix, process.execPath, "--input-type=module", "-e", EVALUATOR];
  const child = spawn(program, args, {
    cwd: dir,
    env: { ...process.env, ...env },
    stdio: ["pipe", "pipe", "inherit"],
  });
  const exited = once(child, "exit");
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const kill = async (): Promise<void> => {
    child.kill("SIGKILL");
    await exited;
  };
  onTestFinished(kill);
  const run = async (code: string): Promise<unknown> => {
    child.stdin.write(`${code}\n`);
    return JSON.parse(String((await lines.next()).value));
  };
  const identity = async (): Promise<string> =>
    String(await run('process.pid + "," + JSON.stringify(thisProcess("").startTime)'));
  return { run, kill, identity, pid: child.pid ?? 0 };
}

describe("macOS", needs(isMac ? null : noSimulation), () => {
  const startPair = () => {
    const prefix = isMac ? [] : simulateMac(dir).prefix;
    return [
      startProcess(prefix, { TZ: "CST-8", LANG: "zh_CN.UTF-8" }),
      startProcess(prefix, { TZ: "EST5" }),
    ] as const;
  };

  test("a lock excludes another process until its holder is killed", async () => {
    const [first, second] = startPair();
    expect(await first.run('[fs.existsSync("/proc/self"), takeLock("a") !== null]')).toEqual([
      false,
      true,
    ]);
    expect(await second.run('[isLocked("a"), takeLock("a") !== null]')).toEqual([true, false]);
    await first.kill();
    expect(await second.run('[isLocked("a"), takeLock("a") !== null]')).toEqual([false, true]);
  });

  test("two processes lose no update under a file lock", async () => {
    const both = startPair();
    writeFileSync(join(dir, "n"), "");
    await Promise.all(both.map(({ identity }) => identity()));
    const update =
      'const old = fs.readFileSync("n"); blockBriefly(); fs.writeFileSync("n", old + "x");';
    await Promise.all(
      both.map(({ run }) =>
        run(`for (let i = 0; i < 20; i++) withFileLock("a", () => { ${update} })`),
      ),
    );
    expect(readFileSync(join(dir, "n"), "utf8")).toHaveLength(40);
  });

  test("a process has one identity in every time zone, and a reused pid is not it", async () => {
    const [first, second] = startPair();
    const id = await first.identity();
    expect(await first.run("bootId()")).toMatch(/^[0-9A-F-]{36}$/);
    expect(
      await second.run(`[processStatus(${id}), isAlive(${first.pid}, "1"), isAlive(0, "")]`),
    ).toEqual(["alive", false, false]);
    await first.kill();
    expect(await second.run(`isAlive(${id})`)).toBe(false);
  });

  test("a stall is not a sleep", async () => {
    const [{ run }] = startPair();
    expect(
      await run(
        "slept = operatingSystem.trackSleep(); for (let i = 0; i < 120; i++) blockBriefly(); slept()",
      ),
    ).toBe(0);
  });

  test("a journal that was deleted is written again", async () => {
    const [{ run }] = startPair();
    await run('load("journal/journal")');
    await run(
      'journal = createJournal("run/events", 0, () => {}); add = () => journal.append({ type: "aborted", data: {} }); add()',
    );
    expect(
      await run(
        'fs.rmSync("run", { recursive: true }); add(); readJournal("run/events").events.length',
      ),
    ).toBe(2);
  });

  test("a snapshot can be checked without a sandbox", async () => {
    const [{ run }] = startPair();
    await run('load("system/sandbox/sandbox")');
    expect(await run('openSandbox(".", new AbortController().signal)')).toEqual({ method: null });
  });
});

describe.each(["prefix", "bareLinux"] as const)(
  "with no locks and no way to read processes (%s)",
  (system) => {
    const startPair = () => {
      const mac = simulateMac(dir);
      mac.breakPrograms();
      const start = () => startProcess(mac[system], { SIMULATE_NO_LOCKS: "1" });
      return [start(), start()] as const;
    };

    test("a lock is an error, but a guardian still undoes", needs(noSimulation), async () => {
      const [{ run }] = startPair();
      expect(await run('withFileLock("a", () => "entered")')).toContain("cannot be locked");
      const ops = [{ op: "snapshot.remove", file: "/a.db" }];
      const record = {
        id: "a",
        afterMs: 1,
        ops,
        state: "armed",
        detail: "",
        armedAt: "",
        firedAt: null,
        holder: null,
      };
      writeFileSync(join(dir, "timer"), JSON.stringify(record));
      await run('load("targets/cluster/undo-timers/guardian-run")');
      await run(
        "done = []; target = { perform: (op) => done.push(op), [Symbol.asyncDispose]() {} }",
      );
      const open = 'openScratchFolder("keys").then(() => target)';
      expect(
        await run(
          `runGuardian("timer", () => ${open}, new AbortController().signal).then(() => done)`,
        ),
      ).toEqual(ops);
    });

    test(
      "an unknown process gets no signal, and keeps its cluster and keys until it dies",
      needs(noSimulation),
      async () => {
        const [first, second] = startPair();
        await first.run(LOCK_CLUSTER);
        const keys = join(dir, String(await first.run(OPEN_SCRATCH)));
        expect(await second.run(`signalExactly(${await first.identity()}, "SIGTERM")`)).toBe(false);
        expect(await second.run(LOCK_CLUSTER)).toContain("is using this cluster");
        await second.run(OPEN_SCRATCH);
        expect(existsSync(keys)).toBe(true);
        await first.kill();
        expect(await second.run(LOCK_CLUSTER)).toBeNull();
        await second.run(OPEN_SCRATCH);
        expect(existsSync(keys)).toBe(false);
      },
    );
  },
);

test.each(["recordSleep", "breakPrograms"] as const)(
  "on macOS a gap counts as a sleep after %s",
  needs(noSimulation),
  async (event) => {
    const mac = simulateMac(dir);
    const { run } = startProcess(mac.prefix);
    await run("void (slept = operatingSystem.trackSleep())");
    mac[event]();
    expect(await run("for (let i = 0; i < 120; i++) blockBriefly(); slept() > 0")).toBe(true);
  },
);
