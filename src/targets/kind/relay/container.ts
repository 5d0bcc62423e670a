// Starts the "far end" of the relay to kind nodes: a container of the node image that dials the
// nodes for a runner with no route to them. It exits when its stdin closes, so it never outlives
// the runner.

import { createError, errorText } from "../../../core/errors.ts";
import { spareAddress } from "../../../nodes/access/docker/addresses.ts";
import { docker } from "../../../nodes/access/docker/command.ts";
import { type RunningTool, startTool } from "../../../system/exec.ts";
import { joinTexts } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import { bestEffort } from "../../../util/attempt.ts";
import { deadline } from "../../../util/clock.ts";
import { randomHex } from "../../../util/random.ts";
import { unlessAborted } from "../../../util/unless-aborted.ts";
import { type Channel, openChannel } from "./channel.ts";
import { FAR_END_PERL } from "./frames.ts";

export const RELAY_LABEL = "dev.firedrill.relay";
const START_MS = 60_000;

export interface RelaySettings {
  readonly cluster: string;
  readonly image: string;
  /** The nodes' docker network, and its device beside the daemon. */
  readonly network: string;
  readonly bridge: string;
  /** Each IPV4:PORT that it may dial. */
  readonly places: readonly string[];
}

export interface FarEnd {
  readonly channel: Channel;
  /** Resolves with the reason once it has ended. */
  readonly ended: Promise<Text>;
  /** Removes it, even if it is frozen. */
  readonly remove: () => Promise<void>;
}

/** Resolves once it answers a ping. `onPong` gets the answers to later ones. */
export async function startFarEnd(
  settings: RelaySettings,
  onPong: () => void,
  signal: AbortSignal,
): Promise<FarEnd> {
  const { network, bridge } = settings;
  // The daemon's own network costs no address, and nodes see the caller that they would see without
  // a relay.
  const onHost = async (): Promise<FarEnd> =>
    startOn(["--network", "host", "--userns", "host"], bridge, settings, onPong, signal);
  // From 29.5, rootless Docker's "host" is the user's network. It takes a fixed address from 29.0.4.
  const beside = async (): Promise<FarEnd> => {
    const address = await spareAddress(network, signal);
    return startOn(["--network", network, "--ip", address], "", settings, onPong, signal);
  };
  const problems: Text[] = [];
  for (const start of [onHost, beside]) {
    try {
      return await start();
    } catch (error) {
      signal.throwIfAborted();
      problems.push(errorText(error));
    }
  }
  throw createError("TARGET_UNREACHABLE", say`${joinTexts([...new Set(problems)])}`);
}

async function startOn(
  network: readonly string[],
  device: string,
  { cluster, image, places }: RelaySettings,
  onPong: () => void,
  signal: AbortSignal,
): Promise<FarEnd> {
  const name = `firedrill-relay-${randomHex(4)}`;
  const argv = [
    ["run", "--rm", "--interactive", "--name", name, "--label", `${RELAY_LABEL}=${cluster}`],
    network,
    // Docker would write all traffic to its log.
    ["--log-driver", "none"],
    ["--cpu-shares", "8192", "--read-only", "--user", "65534:65534"],
    ["--cap-drop", "ALL", "--security-opt", "no-new-privileges"],
    ["--entrypoint", "sh", image, "-c", 'ulimit -n "$(ulimit -Hn)"; exec perl -e "$@"', "sh"],
    [FAR_END_PERL, device, ...places],
  ];
  const tool = await startTool("docker", argv.flat());
  const first = Promise.withResolvers<null>();
  let hear = (): void => {
    hear = onPong;
    first.resolve(null);
  };
  const channel = openChannel(tool, () => hear());
  const ended = describeEnd(tool);
  const remove = async (): Promise<void> => {
    channel[Symbol.dispose]();
    tool.kill();
    await bestEffort(docker(["rm", "--force", name], {}, new AbortController().signal));
  };
  channel.ping();
  using limit = deadline(say`starting the relay`, START_MS, signal);
  try {
    const why = await unlessAborted(Promise.race([first.promise, ended]), limit.signal);
    if (why !== null) throw createError("TARGET_UNREACHABLE", say`${why}`);
  } catch (error) {
    await remove();
    throw error;
  }
  return { channel, ended, remove };
}

async function describeEnd(tool: RunningTool): Promise<Text> {
  let stderr = "";
  tool.stderr.on("data", (piece: Buffer) => {
    stderr = `${stderr}${piece.toString()}`.slice(-4096);
  });
  const { exitCode, error } = await tool.ended;
  if (error !== null) return errorText(error);
  const line = stderr.split("\n").findLast((each) => /^(?!WARNING|Run '|See ')\S/.test(each));
  return line ?? say`its container ended with exit code ${exitCode}`;
}
