// Measures probing overhead: CPU use of a local cluster and of Firedrill during a hold with one 20
// ms write probe, against the same cluster when idle.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { errorLine } from "../src/core/errors.ts";
import { findEtcd } from "../src/system/assets/etcd.ts";
import { monoMs } from "../src/util/clock.ts";
import { processArguments } from "../src/util/process-identity.ts";
import { withoutDefaults } from "../test/support/without-defaults.ts";
import { type Group, percentile, type Result } from "./compare.ts";

const ROUNDS = 3;
const IDLE_MS = 5_000;
/** Time for connections to open and the first samples to arrive. */
const SETTLE_MS = 3_000;
const HOLD_MS = 10_000;
/** USER_HZ, which Linux fixes at 100 for process statistics. */
const TICK_MS = 10;
const bin = fileURLToPath(new URL("../bin/firedrill.js", import.meta.url));

const PLAYBOOK = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: hold, title: Nothing is broken }
spec:
  probes: { etcd-write: { type: etcd-write, every: 20ms, deadline: 1s } }
  method: [{ name: Watch, hold: ${(SETTLE_MS + HOLD_MS + 4_000) / 1000}s }]
  after: { recoveredFor: 1s, soak: 0s }
`);

/** utime + stime of a process with all its threads, ms; 0 when it is gone. */
function cpuMs(pid: number): number {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, "utf8");
    const fields = text.slice(text.lastIndexOf(")") + 2).split(" ");
    return (Number(fields[11]) + Number(fields[12])) * TICK_MS;
  } catch {
    return 0;
  }
}

interface CpuUsage {
  readonly etcd: number;
  readonly ours: number;
}

/**
 * CPU use in ms per second, over `ms`, of all processes with `home` in their arguments: members,
 * supervisor and, through its playbook path, the runner.
 */
async function measureCpu(home: string, ms: number): Promise<CpuUsage> {
  const pids = readdirSync("/proc").map(Number).filter(Number.isInteger);
  const naming = pids.filter((pid) =>
    processArguments(pid).some((argument) => argument.includes(home)),
  );
  const isEtcd = (pid: number): boolean => processArguments(pid)[0]?.endsWith("etcd") === true;
  const groups = { etcd: naming.filter(isEtcd), ours: naming.filter((pid) => !isEtcd(pid)) };
  const read = (group: readonly number[]): number =>
    group.reduce((sum, pid) => sum + cpuMs(pid), 0);
  const before = { etcd: read(groups.etcd), ours: read(groups.ours), atMs: monoMs() };
  await wait(ms);
  const seconds = (monoMs() - before.atMs) / 1000;
  return {
    etcd: (read(groups.etcd) - before.etcd) / seconds,
    ours: (read(groups.ours) - before.ours) / seconds,
  };
}

async function cli(
  env: NodeJS.ProcessEnv,
  args: readonly string[],
  during?: () => Promise<void>,
): Promise<void> {
  const child = spawn(process.execPath, [bin, ...args], {
    env,
    stdio: ["ignore", "ignore", "pipe"],
  });
  let stderr = "";
  child.stderr.on("data", (chunk: Buffer) => (stderr += chunk.toString()));
  const ended = once(child, "close");
  await during?.();
  const [code] = (await ended) as [number | null];
  if (code !== 0)
    throw new Error(`firedrill ${args.join(" ")} ended with ${code}: ${stderr.slice(-500)}`);
}

/** Waits until the run's journal records the hold. */
async function untilHolding(reports: string): Promise<void> {
  for (let tries = 0; tries < 600; tries++) {
    await wait(100);
    const journals = readdirSync(reports, { recursive: true, encoding: "utf8" }).filter((name) =>
      name.endsWith("events.jsonl"),
    );
    if (
      journals.some((name) => readFileSync(join(reports, name), "utf8").includes('"type":"hold"'))
    )
      return;
  }
  throw new Error("the run did not begin to hold within a minute");
}

/** Two rows, etcd's CPU use and Firedrill's, each against the idle cluster. */
export const observerGroup: Group = {
  name: "observer",
  unable: () => {
    const find = {
      env: { ...process.env, FIREDRILL_OFFLINE: "1" },
      cacheDir: tmpdir(),
      isRoot: false,
      onProgress: () => undefined,
    };
    return findEtcd(find, AbortSignal.timeout(30_000)).then(() => null, errorLine);
  },
  run: async (progress) => {
    const home = mkdtempSync(join(tmpdir(), "firedrill-bench-"));
    const env = { ...process.env, FIREDRILL_HOME: home, FIREDRILL_OFFLINE: "1", CI: "true" };
    const playbook = join(home, "hold.yaml");
    writeFileSync(playbook, PLAYBOOK);
    const idle: CpuUsage[] = [];
    const held: CpuUsage[] = [];
    try {
      await cli(env, ["up", "--name", "bench"]);
      await wait(SETTLE_MS);
      for (let round = 0; round < ROUNDS; round++) {
        idle.push(await measureCpu(home, IDLE_MS));
        const reports = mkdtempSync(join(home, "reports-"));
        await cli(
          { ...env, FIREDRILL_REPORTS: reports },
          ["run", "--target", "local:bench", playbook],
          async () => {
            await untilHolding(reports);
            await wait(SETTLE_MS);
            held.push(await measureCpu(home, HOLD_MS));
          },
        );
        const [alone, watched] = [idle.at(-1), held.at(-1)];
        progress(
          `round ${round + 1}: idle etcd ${alone?.etcd.toFixed(0)}, watched ${watched?.etcd.toFixed(0)}, ours ${watched?.ours.toFixed(0)} ms/s`,
        );
      }
    } finally {
      await cli(env, ["down", "bench"]).catch((error: unknown) => progress(errorLine(error)));
      rmSync(home, { recursive: true, force: true });
    }
    const peerMs = idle.map(({ etcd }) => etcd);
    const row = (name: string, ours: string, oursMs: readonly number[]): Result => ({
      group: "observer",
      name,
      ours,
      peer: "three idle etcd members",
      oursMs,
      peerMs,
      ratios: oursMs.map((ms) => ms / percentile(peerMs, 0.5)),
      notes: ["ms of CPU a second, user and system, over 10 s of a hold"],
      also: { "supervisor, idle": idle.map(({ ours: ms }) => ms) },
    });
    return [
      row(
        "measured cluster",
        "the members during a hold",
        held.map(({ etcd }) => etcd),
      ),
      row(
        "observer",
        "runner, probes and supervisor",
        held.map(({ ours }) => ours),
      ),
    ];
  },
};
