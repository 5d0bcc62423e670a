// Pool of open shells on one node. Concurrent requests get separate shells, so that polling five
// times a second doesn't wait behind a slow script.

import type { ScriptResult, ShellSession } from "../../system/shell-session.ts";
import { say } from "../../text/say.ts";
import { bestEffort } from "../../util/attempt.ts";
import { deadline, monoMs } from "../../util/clock.ts";
import { unlessAborted } from "../../util/unless-aborted.ts";

/** Opens and kills shells on a node. */
export interface ShellSource {
  /** Maximum number of open shells. */
  readonly max: number;
  /**
   * A shell idle for longer is pinged before it gets a script, because a script is never retried on
   * another shell.
   */
  readonly doubtAfterMs: number;
  readonly open: (signal: AbortSignal) => Promise<ShellSession>;
  /** Kills a hung shell's process group on the node. Has no effect on an unresponsive machine. */
  readonly end: (group: number, signal: AbortSignal) => Promise<void>;
}

const PING_MS = 3_000;

/** Shells are opened when first needed, and dropped when one hangs or dies. */
export class SessionPool {
  readonly #source: ShellSource;
  #free: { readonly session: ShellSession; readonly sinceMs: number }[] = [];
  #all = new Set<ShellSession>();
  #opening = 0;
  #waiting: PromiseWithResolvers<void>[] = [];
  #failed: { readonly error: unknown } | null = null;
  /** Incremented by `closeAll`; shells requested before that are discarded. */
  #era = 0;
  #ended = new AbortController();
  readonly #endings = new Set<Promise<void>>();

  constructor(source: ShellSource) {
    this.#source = source;
  }

  /** Throws the errors of ShellSession.run, or the error from opening a shell. */
  async run(
    script: string,
    args: readonly string[],
    timeoutMs: number,
    signal: AbortSignal,
  ): Promise<ScriptResult> {
    using budget = deadline(say`a script`, timeoutMs, signal);
    const startedAt = monoMs();
    const session = await this.#take(budget.signal);
    try {
      return await session.run(
        script,
        args,
        Math.max(1, timeoutMs - (monoMs() - startedAt)),
        budget.signal,
      );
    } catch (error) {
      // The session's timeout equals the budget, so either may fire first.
      if (!signal.aborted && !session.alive && session.group !== null && session.timedOut)
        this.#endOnNode(session.group);
      throw error;
    } finally {
      this.#giveBack(session);
    }
  }

  /** Resolves once all pending kills of hung scripts have finished. */
  async settled(): Promise<void> {
    await Promise.all(this.#endings);
  }

  /** Drops all shells; the next request opens one. */
  closeAll(): void {
    this.#era += 1;
    this.#ended.abort(new Error("closed"));
    this.#ended = new AbortController();
    for (const session of this.#all) session.close();
    this.#all.clear();
    this.#free = [];
  }

  async #take(signal: AbortSignal): Promise<ShellSession> {
    for (;;) {
      signal.throwIfAborted();
      const free = this.#free.pop();
      if (free !== undefined) {
        if (await this.#answers(free, signal)) return free.session;
        this.#all.delete(free.session);
        continue;
      }
      if (
        this.#all.size + this.#opening < this.#source.max &&
        this.#opening <= this.#waiting.length
      )
        void this.#open();
      const failed = await this.#turn(signal);
      if (failed !== null) throw failed.error;
    }
  }

  async #answers(
    { session, sinceMs }: { readonly session: ShellSession; readonly sinceMs: number },
    signal: AbortSignal,
  ): Promise<boolean> {
    if (session.alive && monoMs() - sinceMs > this.#source.doubtAfterMs)
      await bestEffort(session.run(":", [], PING_MS, signal));
    return session.alive;
  }

  async #open(): Promise<void> {
    this.#opening += 1;
    this.#failed = null;
    const era = this.#era;
    try {
      const session = await this.#source.open(this.#ended.signal);
      if (era === this.#era) {
        this.#all.add(session);
        this.#free.push({ session, sinceMs: monoMs() });
      } else {
        session.close();
      }
    } catch (error) {
      this.#failed = { error };
    } finally {
      this.#opening -= 1;
      if (this.#failed === null) this.#waiting.shift()?.resolve();
      else for (const turn of this.#waiting.splice(0)) turn.resolve();
    }
  }

  /** Waits until a shell may be free; returns the error if opening one failed. */
  async #turn(signal: AbortSignal): Promise<{ readonly error: unknown } | null> {
    const turn = Promise.withResolvers<void>();
    this.#waiting.push(turn);
    try {
      await unlessAborted(turn.promise, signal);
      return this.#free.length === 0 ? this.#failed : null;
    } finally {
      this.#waiting = this.#waiting.filter((other) => other !== turn);
    }
  }

  #giveBack(session: ShellSession): void {
    if (session.alive && this.#all.has(session)) this.#free.push({ session, sinceMs: monoMs() });
    else this.#all.delete(session);
    this.#waiting.shift()?.resolve();
  }

  /**
   * Kills a hung script so that it doesn't outlive its caller. On a paused machine the shell exits
   * later by itself.
   */
  #endOnNode(group: number): void {
    const end = async (): Promise<void> => {
      using alone = deadline(say`killing a hung script`, 10_000);
      await bestEffort(this.#source.end(group, alone.signal));
    };
    const ending = end().finally(() => this.#endings.delete(ending));
    this.#endings.add(ending);
  }
}
