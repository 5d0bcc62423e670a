// Undoes custom commands of a run whose target is gone, because their effects outside the cluster
// may persist.

import { errorText } from "../../core/errors.ts";
import { isStandaloneCommand } from "../../core/operations/commands.ts";
import { opsSchema } from "../../core/operations/index.ts";
import { openIntents } from "../../core/records/open-intents.ts";
import { describeUnknownStep, listUnknownSteps } from "../../core/records/unknown-steps.ts";
import { salvageJournal } from "../../journal/salvage.ts";
import { describeCustomOp, performCustomOp } from "../../operations/custom-ops.ts";
import type { ActiveRun } from "../../runner/state.ts";
import { exactIntent, undoByHand } from "../../runner/undo/exact-undo.ts";
import { type Message, say } from "../../text/say.ts";
import type { Io } from "../io.ts";

const GONE = { members: [], tls: null, kube: null };

/**
 * Runs the undo commands of steps still in effect, isolated from any other cluster. Returns one
 * message for each.
 */
export async function undoCommands(
  io: Io,
  run: ActiveRun,
): Promise<{ readonly restored: readonly Message[]; readonly left: readonly Message[] }> {
  const restored: Message[] = [];
  const { events } = salvageJournal(run);
  const left: Message[] = listUnknownSteps(events).map(describeUnknownStep);
  for (const intent of openIntents(events)) {
    const { name } = intent;
    const exact = exactIntent(io.home, run.run, intent);
    if (exact === null) left.push(undoByHand(run.run, intent));
    for (const op of opsSchema.safeParse(exact?.undo).data ?? []) {
      if (!isStandaloneCommand(op)) continue;
      try {
        await performCustomOp(
          op,
          { prompt: null, connection: () => GONE, dir: io.home },
          io.interrupted,
        );
        restored.push(say`"${name}" undone: ${describeCustomOp(op)}`);
      } catch (error) {
        io.interrupted.throwIfAborted();
        left.push(
          say`could not undo "${name}", and the target no longer exists; check whether anything was left behind: ${errorText(error)}`,
        );
      }
    }
  }
  return { restored, left };
}
