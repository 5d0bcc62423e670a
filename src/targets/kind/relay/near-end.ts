// The local end of the relay to kind nodes. It listens on a loopback port for each node port, and
// forwards connections to a container next to the nodes (the "far end"). It replaces a container
// that fails, and holds new connections meanwhile, so that none is refused on a node's behalf.

import { once } from "node:events";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { errorText } from "../../../core/errors.ts";
import { say, type Text } from "../../../text/say.ts";
import { every, monoMs, sleep } from "../../../util/clock.ts";
import { type FarEnd, type RelaySettings, startFarEnd } from "./container.ts";
import { PING_EVERY_MS, type Pulse, trackPulse } from "./pulse.ts";

const RETRY_MS = 1000;
const NEVER = new AbortController().signal;

export type RelayNews =
  /** The local port of each listed place. */
  | { readonly type: "listening"; readonly ports: readonly number[] }
  | { readonly type: "up" }
  | { readonly type: "down"; readonly why: Text }
  /** Times of the monotonic clock. */
  | { readonly type: "gap"; readonly fromMs: number; readonly toMs: number };

/** Relays until its thread ends. */
export async function runNearEnd(
  settings: RelaySettings,
  tell: (news: RelayNews) => void,
): Promise<never> {
  let far: FarEnd | null = null;
  const held = new Map<Socket, number>();
  const accept = (socket: Socket, index: number): void => {
    socket.on("error", () => undefined);
    if (far === null) held.set(socket, index);
    else far.channel.carry(socket, index);
  };
  const servers = await Promise.all(
    settings.places.map(async (_place, index) => listen((socket) => accept(socket, index))),
  );
  tell({ type: "listening", ports: servers.map((each) => (each.address() as AddressInfo).port) });
  const pulse = trackPulse((fromMs, toMs) => tell({ type: "gap", fromMs, toMs }));
  using _ticks = every(PING_EVERY_MS, () => {
    pulse.tick(monoMs());
    if (far === null) return;
    pulse.sent(monoMs());
    far.channel.ping();
  });
  const goDown = (why: Text): void => {
    far = null;
    pulse.lost(monoMs());
    tell({ type: "down", why });
  };
  for (;;) {
    try {
      const started = await startFarEnd(settings, () => pulse.answered(monoMs()), NEVER);
      far = started;
      pulse.restored(monoMs());
      tell({ type: "up" });
      for (const [socket, index] of held) started.channel.carry(socket, index);
      held.clear();
      goDown(await untilFailed(started, pulse));
      await started.remove();
    } catch (error) {
      goDown(errorText(error));
      // Their callers have probably given up, and each takes a file descriptor.
      for (const socket of held.keys()) socket.destroy();
      held.clear();
      await sleep(RETRY_MS, NEVER);
    }
  }
}

async function listen(accept: (socket: Socket) => void): Promise<Server> {
  const server = createServer({ pauseOnConnect: true, noDelay: true }, accept);
  // A flood opens hundreds of connections at once.
  server.listen({ port: 0, host: "127.0.0.1", backlog: 4096 });
  await once(server, "listening");
  return server;
}

async function untilFailed(far: FarEnd, pulse: Pulse): Promise<Text> {
  const silent = Promise.withResolvers<Text>();
  using _checks = every(PING_EVERY_MS, () => {
    if (pulse.isSilent()) silent.resolve(say`it stopped answering`);
  });
  return await Promise.race([silent.promise, far.ended]);
}
