// CPU usage of this machine, and the steal time of a virtual one.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { cpus } from "node:os";

const BUSY_MS = 5000;

export function cpuTicks(): { readonly busy: number; readonly all: number; readonly stolenMs: number } {
  const steal = existsSync("/proc/stat") ? readFileSync("/proc/stat", "utf8").split(/\s+/)[8] : 0;
  const times = cpus().map((cpu) => cpu.times);
  const all = times.reduce((sum, { user, nice, sys, idle, irq }) => sum + user + nice + sys + idle + irq, 0);
  return { busy: all - times.reduce((sum, { idle }) => sum + idle, 0), all, stolenMs: Number(steal) * 10 };
}

/** Keeps every CPU busy briefly, because an idle CPU shows no steal time. */
export async function measureStolenPercent(): Promise<number> {
  const before = cpuTicks();
  const spin = `while (performance.now() < ${BUSY_MS});`;
  await Promise.all(cpus().map(async () => once(spawn(process.execPath, ["-e", spin]), "exit")));
  return (100 * (cpuTicks().stolenMs - before.stolenMs)) / (BUSY_MS * cpus().length);
}
