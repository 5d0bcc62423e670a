// A proxy socket for the docker daemon, so a test can simulate an outage for its own clients only.
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer, connect as dial, type Server, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Path of the real daemon's socket; null if it is not a local socket. */
export function daemonSocket(): string | null {
  const host = process.env["DOCKER_HOST"] ?? "unix:///var/run/docker.sock";
  return host.startsWith("unix://") ? host.slice("unix://".length) : null;
}

export class DockerProxy implements AsyncDisposable {
  readonly #dir = mkdtempSync(join(tmpdir(), "fd-docker-"));
  readonly #daemon: string;
  readonly #open = new Set<Socket>();
  #server: Server | null = null;

  constructor(daemon: string) {
    this.#daemon = daemon;
  }

  /** Environment for processes that should use the proxy. */
  get env(): { readonly DOCKER_HOST: string } {
    return { DOCKER_HOST: `unix://${this.#path}` };
  }

  get #path(): string {
    return join(this.#dir, "docker.sock");
  }

  /** Starts listening. Idempotent. */
  async up(): Promise<void> {
    if (this.#server !== null) return;
    // Allow half-open connections on both sides, because docker signals the end of stdin that way.
    const server = createServer({ allowHalfOpen: true }, (client) => {
      const daemon = dial({ path: this.#daemon, allowHalfOpen: true });
      for (const [one, other] of [
        [client, daemon],
        [daemon, client],
      ] as const) {
        this.#open.add(one);
        one.on("error", () => other.destroy());
        // The pipe ends the other side once all data is written.
        one.on("close", () => this.#open.delete(one));
        one.pipe(other);
      }
    });
    this.#server = server;
    server.listen(this.#path);
    await once(server, "listening");
  }

  /** Drops every connection and refuses new ones, like a stopped daemon. */
  async down(): Promise<void> {
    const server = this.#server;
    if (server === null) return;
    this.#server = null;
    const closed = once(server, "close");
    server.close();
    for (const socket of this.#open) socket.destroy();
    await closed;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.down();
    rmSync(this.#dir, { recursive: true, force: true });
  }
}
