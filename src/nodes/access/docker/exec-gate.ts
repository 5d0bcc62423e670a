// Who may start a program on a node just now. A program that docker starts on a machine while it is being frozen freezes half-way, and holds the lock
// that thawing the machine needs: docker then hangs on that container for good (seen with Docker 20.10 and cgroup v1). So nothing is started meanwhile.

import { say } from "../../../text/say.ts";
import { DeadlineError, deadline } from "../../../util/clock.ts";
import { type Deferred, deferred, unlessAborted } from "../../../util/deferred.ts";

/** Longest that starts under way are waited for before the gate closes all the same, ms: one that takes longer runs already. */
const STARTS_MS = 20_000;

/** A gate that lets many through until somebody closes it. */
export class ExecGate {
  #inside = 0;
  #empty: Deferred<void> | null = null;
  #closed: Deferred<void> | null = null;

  /** Waits until the gate is open; dispose when the program has started, or is over. */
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

  /** Lets nobody in any more, waits for those inside, and gives what opens it again. */
  async close(signal: AbortSignal): Promise<Disposable> {
    while (this.#closed !== null) await unlessAborted(this.#closed.promise, signal);
    const closed = deferred<void>();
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
    this.#empty = deferred<void>();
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
