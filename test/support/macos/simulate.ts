// Runs real processes on Linux as they would run on macOS: without /proc and flock(1), with Apple's
// ps, sysctl and open(2).
import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { missingPrograms } from "../needs.ts";

const UNSHARE = ["--mount", ...(process.getuid?.() === 0 ? [] : ["--map-root-user"])];

export interface SimulatedMac {
  /** Put this before a command. The pid stays the same. */
  readonly prefix: readonly string[];
  /** Only hides /proc and flock, so Node still reports Linux. */
  readonly bareLinux: readonly string[];
  /** Makes ps, lsof and sysctl fail. */
  readonly breakPrograms: () => void;
  /** Makes the kernel report a new sleep. */
  readonly recordSleep: () => void;
  /** The arguments of each caffeinate so far. */
  readonly caffeinated: () => string;
}

export function whyNoSimulation(): string | null {
  const missing = missingPrograms(
    "cc",
    "unshare",
    "mount",
    "/bin/ps",
    "/usr/sbin/sysctl",
    "/usr/bin/flock",
    "/usr/bin/lsof",
  );
  if (missing !== null) return missing;
  const { status } = spawnSync("unshare", [
    ...UNSHARE,
    "mount",
    "-n",
    "-t",
    "tmpfs",
    "none",
    "/proc",
  ]);
  return status === 0 ? null : "mount namespaces are not allowed";
}

export function simulateMac(parent: string): SimulatedMac {
  const dir = join(parent, "mac");
  const source = (name: string): string => join(import.meta.dirname, name);
  const write = (name: string, text: string): void =>
    writeFileSync(join(dir, name), text, { mode: 0o755 });
  mkdirSync(join(dir, "proc"), { recursive: true });
  mkdirSync(join(dir, "real"), { recursive: true });
  copyFileSync("/bin/ps", join(dir, "real", "ps"));
  copyFileSync("/usr/bin/lsof", join(dir, "real", "lsof"));
  write("lsof", `#!/bin/sh\nexec '${dir}/with-proc' '${dir}/real/lsof' "$@"\n`);
  for (const name of ["ps", "sysctl", "with-proc"])
    write(name, readFileSync(source(`${name}.sh`), "utf8").replaceAll("@FOLDER@", dir));
  write("caffeinate", `#!/bin/sh\necho "$*" >>'${dir}/awake'\n`);
  write("darwin.cjs", 'Object.defineProperty(process, "platform", { value: "darwin" });');
  let sleeps = 0;
  write("slept", "0\n");
  execFileSync("cc", ["-shared", "-fPIC", "-o", join(dir, "open-lock.so"), source("open-lock.c")]);
  const bareLinux = ["unshare", ...UNSHARE, "sh", source("enter.sh"), dir];
  const env = [
    `LD_PRELOAD=${dir}/open-lock.so`,
    `NODE_OPTIONS=--require ${dir}/darwin.cjs`,
    `PATH=${dir}:${process.env["PATH"] ?? ""}`,
  ];
  return {
    prefix: [...bareLinux, "env", ...env],
    bareLinux,
    breakPrograms: () => write("broken", ""),
    recordSleep: () => write("slept", `${++sleeps}\n`),
    caffeinated: () => readFileSync(join(dir, "awake"), "utf8"),
  };
}
