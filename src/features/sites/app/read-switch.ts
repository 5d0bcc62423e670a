// Reads which of two sites accepts writes, for `firedrill status` after a runner died in a failover
// drill. It changes and journals nothing.

import type { Io } from "../../../app/io.ts";
import { openTarget } from "../../../app/target/open-target.ts";
import { salvageJournal } from "../../../journal/salvage.ts";
import type { ActiveRun } from "../../../runner/state.ts";
import type { Writers } from "../runner/writers.ts";

/** Reads which site writes. Null if the sites could not be read, or the run has changed neither. */
export async function readSwitch(
  io: Io,
  run: ActiveRun,
  signal: AbortSignal,
): Promise<Writers | null> {
  if (run.sites === undefined) return null;
  const { peekWriters } = await import("../runner/writers.ts");
  const { type, name, fingerprint } = run.target;
  try {
    await using target = await openTarget(
      io,
      { type, name, inAnyState: true, needsMachines: false, isHurried: true },
      signal,
    );
    if (target.fingerprint !== fingerprint) return null;
    return await peekWriters(
      { ...run.sites, target, env: io.env },
      salvageJournal(run).events,
      signal,
    );
  } catch {
    io.interrupted.throwIfAborted();
    return null;
  }
}
