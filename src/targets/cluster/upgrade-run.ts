import { errorOf } from "../../core/recorded.ts";
import { say } from "../../text/say.ts";
import type { NodeMachine, NodeResult } from "../access/node-access.ts";
import { printArgv } from "../tools/exec.ts";

/** Longest systemd may take. */
export const SYSTEMCTL_MS = 60_000;

/** Runs a program on a node to its good end; any other is an error with the last that it said. */
export async function runOn(machine: NodeMachine, argv: readonly string[], timeoutMs: number, signal: AbortSignal): Promise<NodeResult> {
  const result = await machine.access.exec(argv, { timeoutMs }, signal);
  if (result.exitCode === 0) return result;
  const command = printArgv(argv);
  throw errorOf(
    "TOOL_FAILED",
    say`"${command}" on "${machine.name}" ended with exit code ${result.exitCode}: ${lastLines(result)}`,
    say`run it by hand on the node to see all of its output: ${`${machine.access.via} ${command}`}`,
  );
}

/** Has systemd read its units again, and starts the kubelet anew. */
export async function restartKubelet(machine: NodeMachine, signal: AbortSignal): Promise<void> {
  await runOn(machine, ["systemctl", "daemon-reload"], SYSTEMCTL_MS, signal);
  await runOn(machine, ["systemctl", "restart", "kubelet"], SYSTEMCTL_MS, signal);
}

/** The last that a program said, on one line. */
export function lastLines({ stdout, stderr }: NodeResult): string {
  return (stderr.trim() === "" ? stdout : stderr).trim().split("\n").slice(-4).join("; ").slice(-600);
}
