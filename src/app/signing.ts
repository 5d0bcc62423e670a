// Signing as commands see it: where the key comes from, and closing a run's folder with it.
import { relative } from "node:path";
import { errorLine } from "../core/errors.ts";
import { findSigner } from "../evidence/find-signer.ts";
import type { Signer } from "../evidence/keys.ts";
import { sealRun } from "../evidence/seal.ts";
import type { Io } from "./io.ts";

/** The key to sign runs with, or null. Read before anything is broken: a key that cannot be used must not be found out afterwards. Throws KEY_UNUSABLE. */
export function signerOf(io: Pick<Io, "cwd" | "env" | "stderr">, flag: string | undefined): Signer | null {
  const found = findSigner({ flag, cwd: io.cwd, env: io.env, variable: "FIREDRILL_SIGNING_KEY" });
  if (found?.warning != null) io.stderr.write(`warning: ${found.warning}\n`);
  return found?.signer ?? null;
}

/** The same where work has to go on without a key that cannot be used: putting back what is broken comes before signing it. */
export function signerIfUsable(io: Pick<Io, "cwd" | "env" | "stderr">, flag: string | undefined): Signer | null {
  try {
    return signerOf(io, flag);
  } catch (error) {
    io.stderr.write(`warning: not signed: ${errorLine(error)}\n`);
    return null;
  }
}

/**
 * Writes SHA256SUMS into a run's folder, and with a key signs it. What somebody has to know goes to `warn`, one sentence each: also that it
 * could not be done, for the run is over and its outcome does not hang on it.
 */
export function sealFolder(io: Pick<Io, "cwd">, dir: string, signer: Signer | null, warn: (text: string) => void): void {
  const shown = relative(io.cwd, dir) || ".";
  try {
    for (const warning of sealRun(dir, signer).warnings) warn(`${shown}: ${warning}`);
  } catch (error) {
    warn(`${shown} could not be sealed: ${errorLine(error)}; try later: firedrill report render ${shown}`);
  }
}
