// Where a user's files go, by the XDG Base Directory Specification: a variable that is empty counts as not set, and one with a relative path is invalid and
// ignored. Keys of targets are among them, and must never land in whatever folder a command was started in.

import { existsSync } from "node:fs";
import { homedir, tmpdir, userInfo } from "node:os";
import { isAbsolute, join, resolve } from "node:path";
import { pastedValue } from "./decode-text.ts";

type Env = Readonly<Record<string, string | undefined>>;

/** The environment as it was meant: our variables, XDG's and KUBECONFIG without pasted line ends, and ours and XDG's left out when empty. */
export function withoutEmpty(env: Env): Env {
  // A passphrase stays as it is, because a key may have been encrypted with its line end.
  const isSetting = (name: string): boolean => /^(?:FIREDRILL_(?!KEY_PASSPHRASE$)|XDG_|KUBECONFIG$)/.test(name);
  const pasted = Object.entries(env).map(
    ([name, value]) => [name, isSetting(name) && value !== undefined ? pastedValue(value) : value] as const,
  );
  return Object.fromEntries(pasted.filter(([name, value]) => value !== "" || !/^(?:FIREDRILL|XDG)_/.test(name)));
}

/** For programs that were downloaded. */
export function cacheFolder(env: Env): string {
  const usual = join(xdgFolder(env, "XDG_CACHE_HOME", ".cache"), "firedrill");
  const home = env["FIREDRILL_HOME"] ?? "";
  // Containers give a user without a name HOME=/, which only root may write.
  return usual === "/.cache/firedrill" && home !== "" && !existsSync(usual) ? resolve(home, "cache") : usual;
}

/** For Firedrill's own state: FIREDRILL_HOME, which may be relative like any path on a command line, else where state goes. */
export function stateFolder(env: Env, cwd: string): string {
  const named = env["FIREDRILL_HOME"] ?? "";
  return named === "" ? join(xdgFolder(env, "XDG_STATE_HOME", ".local/state"), "firedrill") : resolve(cwd, named);
}

function xdgFolder(env: Env, variable: string, otherwise: string): string {
  const named = env[variable] ?? "";
  return isAbsolute(named) ? named : join(homeFolder(), otherwise);
}

/** HOME, else what the machine knows; both can be missing, as for a user id that a container was given. */
function homeFolder(): string {
  for (const home of [homedir, () => userInfo().homedir]) {
    try {
      if (isAbsolute(home())) return home();
    } catch {
      // There is no entry for this user.
    }
  }
  return join(tmpdir(), `firedrill-${process.getuid?.() ?? "home"}`);
}
