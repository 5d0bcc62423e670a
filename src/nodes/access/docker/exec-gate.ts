// Blocks `docker exec` while a node is being paused. A program started during the freeze stops
// half-way, holding the lock that unpausing needs, and docker then hangs on that container forever
// (seen with Docker 20.10 and cgroup v1).

import { say } from "../../../text/say.ts";
import { DeadlineError, deadline } from "../../../util/clock.ts";
import { unlessAborted } from "../../../util/unless-aborted.ts";

/**
 * Maximum wait for pending starts before the gate closes anyway; by then the program is already
 * running.
 */
const STARTS_MS = 20_000;

/** Admits any number of callers until it is closed. */
export class ExecGate {
  #inside = 0;
  #empty: PromiseWithResolvers<void> | null = null;
  #closed: PromiseWithResolvers<void> | null = null;

  /** Waits until the gate is open. Dispose once the program has started or exited. */
  async enter(signal: AbortSignal): Promise<Disposable> {
    while (this.#closed !== null) await unlessAborted(this.#closed.promise, signal);
    signal.throwIfAborted();
    this.#inside += 1;
    return {
      [Symbol.dispose]: () => {
        this.#inside -= 1;
        if (this.#inside === 0) this.#empty?.resolve();
      },
    };
  }

  /** Blocks new callers and waits for current ones. Dispose to reopen. */
  async close(signal: AbortSignal): Promise<Disposable> {
    while (this.#closed !== null) await unlessAborted(this.#closed.promise, signal);
    const closed = Promise.withResolvers<void>();
    this.#closed = closed;
    const open = (): void => {
      this.#closed = null;
      closed.resolve();
    };
    try {
      await this.#whenEmpty(signal);
    } catch (error) {
      open();
      throw error;
    }
    return { [Symbol.dispose]: open };
  }

  async #whenEmpty(signal: AbortSignal): Promise<void> {
    if (this.#inside === 0) return;
    this.#empty = Promise.withResolvers<void>();
    using budget = deadline(say`starting programs on the node`, STARTS_MS, signal);
    try {
      await unlessAborted(this.#empty.promise, budget.signal);
    } catch (error) {
      if (!(error instanceof DeadlineError)) throw error;
    } finally {
      this.#empty = null;
    }
  }
}
