// Power of a kind node, with the address it had. Docker gives a container that starts the lowest free address of its network, and the cluster
// knows its nodes by address: a node that came back with another one would be a different cluster.

import { errorOf } from "../../../core/errors.ts";
import { say } from "../../../text/say.ts";
import type { NodePower } from "../node-access.ts";
import { startWithAddress } from "./addresses.ts";
import { dockerDone } from "./command.ts";

export interface PowerRequest {
  readonly node: string;
  readonly address: string | null;
  readonly how: "pause" | "unpause" | "stop" | "start";
  readonly now: NodePower;
}

/** Seconds that a node's init gets to shut down; a container that is killed while a pod starts on it may leave a frozen cgroup. */
const STOP_SECONDS = 30;
const POWER_MS = 90_000;

/** Brings a node's container there; nothing when that is how it is. Throws TARGET_UNREACHABLE when it is gone. */
export async function setContainerPower({ node, address, how, now }: PowerRequest, signal: AbortSignal): Promise<void> {
  if (now === "gone")
    throw errorOf(
      "TARGET_UNREACHABLE",
      say`node "${node}" has no container any more`,
      say`it was deleted; make the cluster again: firedrill down, then firedrill up --target kind`,
    );
  const run = async (...args: readonly string[]): Promise<void> => void (await dockerDone(args, { timeoutMs: POWER_MS }, signal));
  if (how === "pause" && now === "stopped") {
    throw errorOf("TARGET_UNREACHABLE", say`node "${node}" is stopped and cannot be paused`, say`run: ${`docker start ${node}`}`);
  }
  if (how === "pause" && now === "running") await run("pause", node);
  // A frozen machine hears no request to shut down; one that is to run has to thaw.
  if (how !== "pause" && now === "paused") await run("unpause", node);
  if (how === "stop" && now !== "stopped") await run("stop", "--time", String(STOP_SECONDS), node);
  if (how === "start" && now === "stopped") await startWithAddress(node, address, signal);
}
