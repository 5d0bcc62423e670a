// Repeats a fault's proof after its undo, because an undo can succeed and still bring nothing back.

import { errorSummary } from "../../core/errors.ts";
import { opFacts } from "../../core/operations/index.ts";
import type { StepIntent } from "../../core/records/event.ts";
import { recordField } from "../../core/records/recorded.ts";
import type { Journal } from "../../journal/journal.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import { deadline, monoMs } from "../../util/clock.ts";
import { poll } from "../../util/poll.ts";
import { appendIfPossible } from "../acts.ts";

/** The wait after an abort and in `recover`, where a person is waiting for the answer. */
export const HURRIED_WAIT_MS = 45_000;
const READ_WITHIN_MS = 180_000;
const PAUSE_MS = 1000;
/** Failed reads after which an undo that verified its own operations is left at that. */
const MAX_UNREAD = 3;
const NEVER = new AbortController().signal;

/** Names what is left of a fault's effect, or returns null. */
export type FindRemains = (signal: AbortSignal) => Promise<Text | null>;

export interface EffectWait {
  readonly journal: Journal;
  /** Asked again after each read, since an abort shortens it. */
  readonly waitMs: () => number;
  /** Called once, before the first pause. */
  readonly onWait: () => Promise<void>;
}

/** Waits until the effect is gone, and returns the problem if it isn't. */
export async function awaitEffectGone(
  intent: StepIntent,
  findRemains: FindRemains,
  { journal, waitMs, onWait }: EffectWait,
): Promise<Message | null> {
  const startedMs = monoMs();
  const hasOtherEvidence = intent.undo.some((op) => opFacts(op).undone != null);
  let seen: Message | null = null;
  let reads = 0;
  return poll(
    async () => {
      reads += 1;
      const { remains, unread } = await readRemains(findRemains);
      if (remains === null) return null;
      if (!unread) seen = say`its effect is still there: ${remains}`;
      if (seen === null && hasOtherEvidence && reads >= MAX_UNREAD) {
        noteUnchecked(journal, intent, remains);
        return null;
      }
      if (reads >= MAX_UNREAD && monoMs() - startedMs >= waitMs())
        return seen ?? say`could not verify the undo: ${remains}`;
      if (reads === 1) {
        const text = say`waiting for the effect of "${intent.name}" to end`;
        appendIfPossible(journal, {
          type: "note",
          data: { kind: "evidence", ...recordField("text", text) },
        });
        await onWait();
      }
      return undefined;
    },
    { everyMs: PAUSE_MS, signal: NEVER },
  );
}

async function readRemains(
  findRemains: FindRemains,
): Promise<{ readonly remains: Text | null; readonly unread: boolean }> {
  using limit = deadline(say`verifying the undo`, READ_WITHIN_MS);
  try {
    return { remains: await findRemains(limit.signal), unread: false };
  } catch (error) {
    return { remains: errorSummary(error), unread: true };
  }
}

export function noteUnchecked(journal: Journal, { name }: StepIntent, why: Text): void {
  const text = say`could not check that the effect of "${name}" is gone: ${why}`;
  appendIfPossible(journal, {
    type: "note",
    data: { kind: "deviation", ...recordField("text", text) },
  });
}
