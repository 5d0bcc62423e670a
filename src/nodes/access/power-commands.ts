// Power of a machine by command lines that its owner wrote down: a shell alone can switch nothing on.

import { errorOf } from "../../core/errors.ts";
import { runTool } from "../../system/exec.ts";
import { say } from "../../text/say.ts";
import { deadline } from "../../util/clock.ts";
import { poll } from "../../util/poll.ts";
import type { NodeAccess, NodePower } from "./node-access.ts";

const COMMAND_MS = 120_000;
/** Until it is seen: a machine shuts down services first, and a server's own start takes minutes. */
const OFF_MS = 180_000;
const ON_MS = 600_000;

export interface PowerWay {
  /** Name in Kubernetes, or the host's own. */
  readonly node: string;
  /** Command lines that switch the machine off and on from here, and one that ends well only when it is off; "{node}" in them stands for the node's name. */
  readonly power: {
    readonly off: readonly string[];
    readonly on: readonly string[];
    readonly isOff?: readonly string[] | undefined;
  } | null;
}

type SetPower = NonNullable<NodeAccess["setPower"]>;

/** Switches a machine and waits until that is seen; null without commands. `power` asks; `drop` lets go of connections that a stop leaves hanging. */
export function powerByCommands({ node, power }: PowerWay, ask: NodeAccess["power"], drop: () => Promise<void>): SetPower | null {
  if (power === null) return null;
  const run = async (argv: readonly string[], signal: AbortSignal): Promise<void> => {
    const [program = "", ...args] = argv.map((word) => word.replaceAll("{node}", node));
    await runTool(program, args, { timeoutMs: COMMAND_MS, ownGroup: true }, signal);
  };
  const until = async (wanted: NodePower, ms: number, signal: AbortSignal): Promise<void> => {
    using budget = deadline(say`node "${node}" to be ${wanted}`, ms, signal);
    await poll(async (within) => ((await ask(within).catch(() => null)) === wanted ? true : undefined), {
      everyMs: 500,
      signal: budget.signal,
    });
  };
  return async (how, signal) => {
    // Nothing can have paused it, and the undo of a pause that was refused has to succeed.
    if (how === "unpause") return;
    if (how === "pause") {
      throw errorOf(
        "TARGET_LACKS_CAPABILITY",
        say`node "${node}" is a machine of its own and cannot be paused`,
        say`stop it instead, or use a target whose machines can be paused: kind`,
      );
    }
    const wanted = how === "stop" ? "stopped" : "running";
    // Where that cannot be told, the command is what finds out.
    if ((await ask(signal).catch(() => null)) === wanted) return;
    signal.throwIfAborted();
    await run(how === "stop" ? power.off : power.on, signal);
    await drop();
    await until(wanted, how === "stop" ? OFF_MS : ON_MS, signal);
  };
}

/** Asks whoever powers the machine whether it is off; null without a command for it. */
export function offCommand({ node, power }: PowerWay): ((signal: AbortSignal) => Promise<boolean>) | null {
  const [program, ...args] = (power?.isOff ?? []).map((word) => word.replaceAll("{node}", node));
  if (program === undefined) return null;
  return async (signal) => {
    const { exitCode } = await runTool(program, args, { timeoutMs: COMMAND_MS, ownGroup: true, allowFailure: true }, signal);
    return exitCode === 0;
  };
}
