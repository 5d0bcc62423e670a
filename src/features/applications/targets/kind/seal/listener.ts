// Starts a container beside a kind cluster that plays the outside, so that the seal is proved
// without a packet to anyone else.

import { createError } from "../../../../../core/errors.ts";
import { docker, dockerOrThrow } from "../../../../../nodes/access/docker/command.ts";
import { readScript } from "../../../../../system/read-script.ts";
import type { KindContainer } from "../../../../../targets/kind/cluster.ts";
import { say } from "../../../../../text/say.ts";
import { bestEffort } from "../../../../../util/attempt.ts";
import { monoMs } from "../../../../../util/clock.ts";
import { pollAtLeastOnce } from "../../../../../util/poll.ts";
import { randomHex } from "../../../../../util/random.ts";

const PROGRAM = readScript(import.meta.url, "listener.pl");
const WAIT_MS = 15_000;

export interface Listener extends AsyncDisposable {
  readonly name: string;
  readonly address: string;
  readonly port: number;
  /** Returns all words that have arrived, once these are among them or the time is up. */
  readonly awaitWords: (words: readonly string[]) => Promise<readonly string[]>;
}

export async function startListener(
  { image, imageId = image, network }: KindContainer,
  signal: AbortSignal,
): Promise<Listener> {
  const name = `firedrill-listener-${randomHex(4)}`;
  const remove = async (): Promise<void> =>
    await bestEffort(
      docker(["rm", "--force", "--volumes", name], {}, new AbortController().signal),
    );
  const awaitWords = async (words: readonly string[]): Promise<readonly string[]> => {
    const untilMs = monoMs() + WAIT_MS;
    return await pollAtLeastOnce(
      async () => {
        const arrived = (await dockerOrThrow(["logs", name], {}, signal)).stdout.split("\n");
        return words.every((word) => arrived.includes(word)) || monoMs() > untilMs
          ? arrived
          : undefined;
      },
      { everyMs: 100, signal },
    );
  };
  try {
    const settings = [
      "--detach",
      "--rm",
      "--read-only",
      "--log-driver=json-file",
      `--name=${name}`,
    ];
    const command = [
      `--network=${network?.name ?? "kind"}`,
      "--entrypoint=perl",
      imageId,
      "-e",
      PROGRAM,
    ];
    await dockerOrThrow(["run", ...settings, ...command], {}, signal);
    if (!(await awaitWords(["listening"])).includes("listening"))
      throw createError(
        "TARGET_FAILED_TO_START",
        say`the listener that tests the seal did not start`,
        say`check that Docker has enough memory`,
      );
    const format = "--format={{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}";
    const { stdout } = await dockerOrThrow(["inspect", format, name], {}, signal);
    return { name, address: stdout.trim(), port: 9, awaitWords, [Symbol.asyncDispose]: remove };
  } catch (error) {
    await remove();
    throw error;
  }
}
