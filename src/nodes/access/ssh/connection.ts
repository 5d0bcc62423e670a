// One connection to a node, opened once and shared by everything that runs there. Its login is a shell of its own, which is kept for ending what hangs in
// the others: when this program goes away, however it does, that shell reads the end of its input and the connection ends with it.
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { FiredrillError } from "../../../core/errors.ts";
import { type RunningTool, startTool } from "../../../system/exec.ts";
import { SessionLost, ShellSession } from "../../../system/shell-session.ts";
import { monoMs, sleep } from "../../../util/clock.ts";
import { unlessAborted } from "../../../util/deferred.ts";
import { makeFolder } from "../../../util/files/make-folder.ts";
import { randomHex } from "../../../util/random.ts";
import { loginArgs, SHELL_SETUP, shellArgs } from "./command.ts";
import { type LoginTrouble, loginTrouble, NOT_ROOT, pathTooLong, tooFewSessions } from "./login-trouble.ts";
import type { SshNodeOptions } from "./options.ts";
import { Slots } from "./slots.ts";

/** sshd turns some away when more than ten are at the door, and all nodes behind a jump host share that door. */
const logins = new Slots(4);
/** Time for a way over several hosts, and for a sudo that looks up names. */
const LOGIN_MS = 30_000;
/** What refused us will again: a person has to do something first, and sshd holds refusals against the address they come from. */
const REFUSED_MS = 60_000;
const FIRST_PAUSE_MS = 500;
const LONGEST_PAUSE_MS = 4_000;
/** ssh makes a socket beside it first, whose name has 17 characters more, and a socket's path may have 107. */
const LONGEST_PATH = 90;
const NO_SESSION = /Session open refused by peer/;

interface Login {
  readonly path: string;
  readonly shell: ShellSession;
}

/** Opens nothing until it is first needed. */
export class SshConnection {
  readonly #way: SshNodeOptions;
  #login: Login | null = null;
  #loggingIn: Promise<Login> | null = null;
  #trouble: (LoginTrouble & { readonly untilMs: number; readonly pauseMs: number }) | null = null;
  readonly #closed = new AbortController();

  constructor(way: SshNodeOptions) {
    this.#way = way;
  }

  /** Why the last login failed; null when it did not. */
  get trouble(): LoginTrouble | null {
    return this.#trouble;
  }

  /** The same, thrown, while no new login would be tried. */
  throwTrouble(): void {
    if (this.#trouble !== null && this.#trouble.untilMs > monoMs()) throw this.#trouble.error;
  }

  /** Opens a shell as root over the connection. Throws TARGET_UNREACHABLE with the reason. */
  async shell(signal: AbortSignal): Promise<ShellSession> {
    return this.#over((path) => ShellSession.open("ssh", shellArgs(this.#way, path), LOGIN_MS, signal, SHELL_SETUP), signal);
  }

  /** The same without its marks, for whoever speaks to it himself. */
  async bareShell(signal: AbortSignal): Promise<RunningTool> {
    const { path } = await this.#connected(signal);
    return startTool("ssh", shellArgs(this.#way, path));
  }

  /** Ends a shell's process group on the node. sshd gives each shell one, and sudo may give it one more; only where neither did would it be ours. */
  async end(group: number, signal: AbortSignal): Promise<void> {
    const { shell } = await this.#connected(signal);
    if (group !== shell.group) await shell.run('kill -KILL "-$1"', [String(group)], LOGIN_MS, signal);
  }

  async close(): Promise<void> {
    this.#closed.abort(new Error("the connection was closed"));
    await this.#loggingIn?.catch(() => undefined);
    await this.drop();
  }

  /** Once more when the connection turns out to be gone: nothing has run by then. */
  async #over(open: (path: string) => Promise<ShellSession>, signal: AbortSignal): Promise<ShellSession> {
    for (let again = true; ; again = false) {
      const login = await this.#connected(signal);
      try {
        return await open(login.path);
      } catch (error) {
        signal.throwIfAborted();
        if (!(error instanceof SessionLost)) throw error;
        if (NO_SESSION.test(error.said)) throw tooFewSessions(this.#way);
        if (!again) throw loginTrouble(this.#way, error.said).error;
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
    if (path.length > LONGEST_PATH) throw pathTooLong(this.#way.controlDir);
    makeFolder(this.#way.controlDir, 0o700);
    try {
      using _slot = await logins.take(signal);
      const shell = await ShellSession.open("ssh", loginArgs(this.#way, path), LOGIN_MS, signal, SHELL_SETUP);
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
      const trouble = loginTrouble(this.#way, error instanceof SessionLost ? error.said : null);
      const pauseMs = Math.min(LONGEST_PAUSE_MS, (before?.pauseMs ?? FIRST_PAUSE_MS / 2) * 2);
      this.#trouble = { ...trouble, pauseMs, untilMs: monoMs() + (trouble.lasting ? REFUSED_MS : pauseMs) };
      throw trouble.error;
    }
  }

  /** Lets go of the connection; the next request opens one. */
  async drop(): Promise<void> {
    const login = this.#login;
    this.#login = null;
    if (login === null) return;
    login.shell.close();
    await rm(login.path, { force: true });
  }
}
