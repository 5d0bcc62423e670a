// A relay to ports of a kind cluster's nodes, for a runner that has no route to them.

import { createError, errorText, type FiredrillError } from "../../../core/errors.ts";
import type { RelayListener, TargetRelay } from "../../../core/target/relay.ts";
import { say, type Text } from "../../../text/say.ts";
import { programFile } from "../../../util/files/package-files.ts";
import type { RelayedPorts } from "../../../util/net/relayed.ts";
import { holdsWithin } from "../../../util/poll.ts";
import { startThread } from "../../../util/thread.ts";
import { unlessAborted } from "../../../util/unless-aborted.ts";
import type { RelaySettings } from "./container.ts";
import type { RelayNews } from "./near-end.ts";

const RETURN_MS = 20_000;
const MAX_READS = 3;

export interface Relay extends TargetRelay, AsyncDisposable {
  readonly ports: RelayedPorts;
  /** Reads again if the relay failed meanwhile. Throws TARGET_UNREACHABLE if it stays down. */
  readonly reliably: <T>(read: () => Promise<T>, signal: AbortSignal) => Promise<T>;
}

/** Starts the relay, or throws TARGET_UNREACHABLE. Later, it restarts by itself. */
export async function openRelay(settings: RelaySettings, signal: AbortSignal): Promise<Relay> {
  const { worker, end } = startThread(programFile("targets/kind/relay"), {
    name: "firedrill-relay",
    execArgv: [],
    workerData: settings,
  });
  const listeners = new Set<RelayListener>();
  const started = Promise.withResolvers<void>();
  let ports: readonly number[] = [];
  let down: Text | null = null;
  let failures = 0;
  const fail = (why: Text): void => {
    started.reject(relayError(settings.cluster, why));
    if (down === null) for (const { onFailure } of listeners) onFailure(why);
    down = why;
    failures += 1;
  };
  worker.on("message", (news: RelayNews) => {
    if (news.type === "listening") ports = news.ports;
    else if (news.type === "down") fail(news.why);
    else if (news.type === "gap") for (const { onGap } of listeners) onGap(news.fromMs, news.toMs);
    else {
      down = null;
      started.resolve();
    }
  });
  worker.on("error", (error) => fail(errorText(error)));
  try {
    await unlessAborted(started.promise, signal);
  } catch (error) {
    await end();
    throw error;
  }
  return {
    ports: Object.fromEntries(settings.places.map((place, index) => [place, ports[index] ?? 0])),
    watch: (listener) => {
      listeners.add(listener);
      if (down !== null) listener.onFailure(down);
      return { [Symbol.dispose]: () => void listeners.delete(listener) };
    },
    reliably: async (read, within) => {
      for (let tries = 1; ; tries += 1) {
        if (down !== null) await holdsWithin(RETURN_MS, () => down === null, within);
        if (down !== null) throw relayError(settings.cluster, down);
        const before = failures;
        const found = await read();
        if (failures === before) return found;
        if (tries === MAX_READS) throw relayError(settings.cluster, say`it keeps failing`);
      }
    },
    [Symbol.asyncDispose]: end,
  };
}

function relayError(cluster: string, why: Text): FiredrillError {
  return createError(
    "TARGET_UNREACHABLE",
    say`the relay to the nodes of kind cluster "${cluster}" is not running: ${why}`,
    say`check that Docker can start a container with --network host, or run Firedrill on Docker's own host`,
  );
}
