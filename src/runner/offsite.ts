// A copy of the journal on another machine, from which another operator can finish the undo.
import type { RunEvent } from "../core/records/event.ts";
import { recordField } from "../core/records/recorded.ts";
import type { Journal } from "../journal/journal.ts";
import { say, type Text } from "../text/say.ts";

export interface OffsiteCopy {
  readonly saw: (event: RunEvent) => void;
  /** Waits until the copy has caught up with the local disk. Returns the reason if it hasn't. */
  readonly secure: (withinMs: number, signal: AbortSignal) => Promise<Text | null>;
  /** The run.json of each earlier run there that restored a backup, newest first. */
  readonly earlierRehearsals?: (signal: AbortSignal) => AsyncIterable<string>;
}

const WAIT_MS = 15_000;
/** Shorter, because the wait prolongs an open fault while its timer keeps running. */
const WAIT_IN_FAULT_MS = 2_000;

export async function secureUndo(
  { journal, offsite }: { readonly journal: Journal; readonly offsite?: OffsiteCopy | undefined },
  isInFault: boolean,
  signal: AbortSignal,
): Promise<void> {
  const why = (await offsite?.secure(isInFault ? WAIT_IN_FAULT_MS : WAIT_MS, signal)) ?? null;
  signal.throwIfAborted();
  if (why === null) return;
  const text = say`the undo is recorded on this machine, but not yet in the bucket: ${why}`;
  journal.append({ type: "note", data: { kind: "warning", ...recordField("text", text) } });
}
