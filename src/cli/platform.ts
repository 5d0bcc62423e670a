import { createError } from "../core/errors.ts";
import { say } from "../text/say.ts";

/** Commands that start, inspect or break clusters. The others only use files and work wherever Node does. */
const LINUX_ONLY_COMMANDS: ReadonlySet<string> = new Set(["demo", "run", "plan", "recover", "stop", "up", "status", "down"]);

const NAMES: Readonly<Record<string, string>> = { darwin: "macOS", win32: "Windows" };

/** Throws PLATFORM_UNSUPPORTED for a command that this machine cannot carry out. */
export function requirePlatform(command: string, platform: string): void {
  if (platform === "linux" || !LINUX_ONLY_COMMANDS.has(command)) return;
  throw createError(
    "PLATFORM_UNSUPPORTED",
    say`"firedrill ${command}" needs Linux, and this is ${NAMES[platform] ?? platform}`,
    say`run it on a Linux machine, in a virtual one or in CI; validate, explain, report, ledger and keys work here`,
  );
}
