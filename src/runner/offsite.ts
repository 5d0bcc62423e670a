// A copy of the journal on another machine, from which somebody else can finish the undo.
import type { RunEvent } from "../core/records/event.ts";
import { recorded } from "../core/records/recorded.ts";
import type { Journal } from "../journal/journal.ts";
import { say, type Text } from "../text/say.ts";

export interface OffsiteCopy {
  readonly saw: (event: RunEvent) => void;
  /** Waits until the copy has what is on this disk now. Gives why it doesn't. */
  readonly secure: (withinMs: number, signal: AbortSignal) => Promise<Text | null>;
  /** The run.json of each earlier run there that restored a backup, newest first. */
  readonly earlierRehearsals?: (signal: AbortSignal) => AsyncIterable<string>;
}

const WAIT_MS = 15_000;
/** An earlier fault lasts longer by this wait, and its timer keeps running. */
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
  journal.append({ type: "note", data: { kind: "warning", ...recorded("text", text) } });
}
