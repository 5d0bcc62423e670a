import { errorOf } from "../../core/recorded.ts";
import { say, type Text } from "../../text/say.ts";
import type { NodeMachine } from "../access/node-access.ts";
import { SIGNAL_SCRIPT } from "../layouts/kubeadm/static-pod-scripts.ts";
import type { NodeProcess } from "./context.ts";

/** Sends a signal to exactly this process on a node; false when it is gone, so that a pid that was used again is never hit. */
export async function signalOnNode(
  machine: NodeMachine,
  process: Pick<NodeProcess, "pid" | "startTime">,
  name: "KILL" | "TERM" | "STOP" | "CONT",
  signal: AbortSignal,
): Promise<boolean> {
  const result = await machine.access.script(SIGNAL_SCRIPT, [`${process.pid}`, process.startTime, name], {}, signal);
  const said = result.stdout.trim();
  if (result.exitCode === 0 && (said === "sent" || said === "gone")) return said === "sent";
  throw errorOf(
    "TOOL_FAILED",
    say`${`SIG${name}`} could not be sent to process ${process.pid} on "${machine.name}": ${lastLine(result.stderr)}`,
    say`a process that Firedrill may not signal needs root on the node`,
  );
}

/** The last line a program said that is not empty, or that it said nothing. */
export function lastLine(text: string): Text {
  return text.trim().split("\n").at(-1)?.trim() || say`it said nothing`;
}

/** What a process is recognised by, for evidence: "412@8123". */
export function identityOf({ pid, startTime }: Pick<NodeProcess, "pid" | "startTime">): string {
  return `${pid}@${startTime}`;
}
