// One shared SSH connection per node. The login has its own shell, used to kill hung scripts in the
// others. However this process exits, that shell reads EOF and the connection closes.
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { FiredrillError } from "../../../core/errors.ts";
import { type RunningTool, startTool } from "../../../system/exec.ts";
import { SessionLost, ShellSession } from "../../../system/shell-session.ts";
import { bestEffort } from "../../../util/attempt.ts";
import { monoMs, sleep } from "../../../util/clock.ts";
import { makeFolder } from "../../../util/files/make-folder.ts";
import { randomHex } from "../../../util/random.ts";
import { unlessAborted } from "../../../util/unless-aborted.ts";
import { loginArgs, SHELL_SETUP, shellArgs } from "./command.ts";
import {
  type LoginTrouble,
  loginTrouble,
  NOT_ROOT,
  pathTooLong,
  tooFewSessions,
} from "./login-trouble.ts";
import type { SshNodeOptions } from "./options.ts";
import { Slots } from "./slots.ts";

/**
 * sshd drops connections beyond ten pending logins, and all nodes behind a jump host share that
 * limit.
 */
const logins = new Slots(4);
const hurriedLogins = new Slots(9);
/** Allows for several hops and for sudo's name lookups. */
const LOGIN_MS = 30_000;
/**
 * Back-off after a refusal: it needs a manual fix, and sshd penalises the source address for
 * refused logins.
 */
const REFUSED_MS = 60_000;
const FIRST_PAUSE_MS = 500;
const MAX_PAUSE_MS = 4_000;
/**
 * ssh first creates a socket with a name 17 characters longer, and socket paths are limited to 107.
 */
const MAX_PATH_LENGTH = 90;
const NO_SESSION = /Session open refused by peer/;

interface Login {
  readonly path: string;
  readonly shell: ShellSession;
}

/** Connects on first use. */
export class SshConnection {
  readonly #way: SshNodeOptions;
  #login: Login | null = null;
  #loggingIn: Promise<Login> | null = null;
  #trouble: (LoginTrouble & { readonly untilMs: number; readonly pauseMs: number }) | null = null;
  readonly #closed = new AbortController();

  constructor(way: SshNodeOptions) {
    this.#way = way;
  }

  /** The last login's failure; null if it succeeded. */
  get trouble(): LoginTrouble | null {
    return this.#trouble;
  }

  /** Throws the last login's error during its back-off. */
  throwTrouble(): void {
    if (this.#trouble !== null && this.#trouble.untilMs > monoMs()) throw this.#trouble.error;
  }

  /** Opens a shell as root over the connection. Throws TARGET_UNREACHABLE with the reason. */
  async shell(signal: AbortSignal): Promise<ShellSession> {
    return this.#over(
      (path) => ShellSession.open("ssh", shellArgs(this.#way, path), LOGIN_MS, signal, SHELL_SETUP),
      signal,
    );
  }

  /** Opens a raw root shell, without ShellSession's markers. */
  async bareShell(signal: AbortSignal): Promise<RunningTool> {
    const { path } = await this.#connected(signal);
    return startTool("ssh", shellArgs(this.#way, path));
  }

  /**
   * Kills a shell's process group on the node. sshd gives each shell its own and sudo may add
   * another; if neither did, the group is the login's and is spared.
   */
  async end(group: number, signal: AbortSignal): Promise<void> {
    const { shell } = await this.#connected(signal);
    if (group !== shell.group)
      await shell.run('kill -KILL "-$1"', [String(group)], LOGIN_MS, signal);
  }

  async close(): Promise<void> {
    this.#closed.abort(new Error("the connection was closed"));
    await bestEffort(this.#loggingIn ?? undefined);
    await this.drop();
  }

  /** Retries once if the connection is gone, which is safe because nothing has run yet. */
  async #over(
    open: (path: string) => Promise<ShellSession>,
    signal: AbortSignal,
  ): Promise<ShellSession> {
    for (let again = true; ; again = false) {
      const login = await this.#connected(signal);
      try {
        return await open(login.path);
      } catch (error) {
        signal.throwIfAborted();
        if (!(error instanceof SessionLost)) throw error;
        if (NO_SESSION.test(error.stderr)) throw tooFewSessions(this.#way);
        if (!again) throw loginTrouble(this.#way, error.stderr).error;
        if (this.#login === login) await this.drop();
      }
    }
  }

  async #connected(signal: AbortSignal): Promise<Login> {
    if (this.#login?.shell.alive === true) return this.#login;
    this.#loggingIn ??= this.#logIn().finally(() => {
      this.#loggingIn = null;
    });
    return unlessAborted(this.#loggingIn, signal);
  }

  async #logIn(): Promise<Login> {
    const { signal } = this.#closed;
    await this.drop();
    const before = this.#trouble;
    const waitMs = before === null ? 0 : before.untilMs - monoMs();
    if (before?.lasting === true && waitMs > 0) throw before.error;
    await sleep(waitMs, signal);
    const path = join(this.#way.controlDir, randomHex(4));
    if (path.length > MAX_PATH_LENGTH) throw pathTooLong(this.#way.controlDir);
    makeFolder(this.#way.controlDir, 0o700);
    try {
      using _slot = await (this.#way.isHurried === true ? hurriedLogins : logins).take(signal);
      const shell = await ShellSession.open(
        "ssh",
        loginArgs(this.#way, path),
        LOGIN_MS,
        signal,
        SHELL_SETUP,
      );
      this.#login = { path, shell };
      const { stdout } = await shell.run('echo "$fd_uid"', [], LOGIN_MS, signal);
      if (stdout.trim() !== "0") throw new SessionLost(NOT_ROOT);
      this.#trouble = null;
      return this.#login;
    } catch (error) {
      await this.drop();
      await rm(path, { force: true });
      signal.throwIfAborted();
      if (error instanceof FiredrillError) throw error;
      const trouble = loginTrouble(this.#way, error instanceof SessionLost ? error.stderr : null);
      const pauseMs = Math.min(MAX_PAUSE_MS, (before?.pauseMs ?? FIRST_PAUSE_MS / 2) * 2);
      this.#trouble = {
        ...trouble,
        pauseMs,
        untilMs: monoMs() + (trouble.lasting ? REFUSED_MS : pauseMs),
      };
      throw trouble.error;
    }
  }

  /** Closes the connection; the next request reopens it. */
  async drop(): Promise<void> {
    const login = this.#login;
    this.#login = null;
    if (login === null) return;
    login.shell.close();
    await rm(login.path, { force: true });
  }
}
