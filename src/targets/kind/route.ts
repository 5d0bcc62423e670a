// Finds out whether this machine reaches a kind cluster's containers. It often doesn't if Docker is
// remote, in a VM or rootless.
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { connect } from "node:tls";
import { certificateHost } from "../../clients/kube/agents.ts";
import { docker } from "../../nodes/access/docker/command.ts";
import { say } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { deadline } from "../../util/clock.ts";

/** Without a route, packets are often dropped, so every command waits this long. */
const CONNECT_MS = 500;
const HANDSHAKE_MS = 5000;

/**
 * The host of a daemon that DOCKER_HOST or docker's context reaches over the network; null for a
 * socket on this machine.
 */
export async function remoteDaemon(signal: AbortSignal): Promise<string | null> {
  const { stdout } = await docker(
    ["context", "inspect", "--format", "{{.Endpoints.docker.Host}}"],
    {},
    signal,
  );
  const host = URL.parse(stdout.trim())?.hostname ?? "";
  return /^(?:|localhost|127\.[\d.]+|\[::1\])$/.test(host) ? null : host;
}

/** The device that docker creates for a network. Its name is unique to that network. */
export function bridgeName(networkId: string): string {
  return `br-${networkId.slice(0, 12)}`;
}

/** Whether this process shares the daemon's network. Unlike a dial, this needs no running node. */
export async function hasBridge(bridge: string): Promise<boolean> {
  const devices = (await orUnknown(readFile("/proc/self/net/dev", "utf8"))) ?? "";
  return devices.split("\n").some((line) => line.trimStart().startsWith(`${bridge}:`));
}

/**
 * Whether an API server with a certificate from `ca` answers at `url`. That the port is open proves
 * nothing, because a VPN or another bridge may have the same addresses. Nothing is sent.
 */
export async function answersAt(url: string, ca: Buffer, signal: AbortSignal): Promise<boolean> {
  const at = new URL(url);
  // kind puts this name into every API server's certificate.
  const options = { host: certificateHost(at), port: Number(at.port), ca, servername: "localhost" };
  const socket = connect(options).on("error", () => undefined);
  using handshake = deadline(say`connecting to ${at.host}`, HANDSHAKE_MS, signal);
  using connecting = deadline(say`connecting to ${at.host}`, CONNECT_MS, handshake.signal);
  try {
    await Promise.all([
      once(socket, "connect", { signal: connecting.signal }),
      once(socket, "secureConnect", { signal: handshake.signal }),
    ]);
    return true;
  } catch {
    signal.throwIfAborted();
    return false;
  } finally {
    socket.destroy();
  }
}
