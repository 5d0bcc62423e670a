// Finds what a run has not put back.

import { recordedText } from "../../core/records/recorded.ts";
import { describeUnknownStep, listUnknownSteps } from "../../core/records/unknown-steps.ts";
import { harmfulResidue } from "../../core/target/target.ts";
import { sentence, storedEnglish } from "../../text/layout.ts";
import { joinTexts } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import type { FaultWindow } from "../recovery.ts";
import type { Collected, StepFacts } from "./collect.ts";
import { faultInWords } from "./fault-text.ts";
import { findUndoStep, resolveStepName } from "./steps.ts";

function isSettled({ settledAtMs, reopenedAtMs }: StepFacts): boolean {
  return settledAtMs !== null && reopenedAtMs === null;
}

/**
 * Whether a step's intent is recorded but not known to be undone or settled. An intent with an
 * empty undo is never open.
 */
export function isOpen(step: StepFacts, collected: Collected): boolean {
  if (step.intent === null || step.intent.undo.length === 0 || isSettled(step)) return false;
  return findUndoStep(step, collected)?.undone?.verified !== true;
}

/**
 * Most severe first: failed undos, then open faults (latest first), then steps that only started.
 */
export function brokenReasons(
  collected: Collected,
  windows: readonly FaultWindow[],
): readonly Text[] {
  const failed: Text[] = [];
  const faults: Text[] = [];
  const begun: Text[] = [];
  for (const step of collected.steps.toReversed()) {
    const undone = findUndoStep(step, collected)?.undone;
    const window = windows.find(({ stepId, isFault }) => stepId === step.id && isFault);
    const fault = window === undefined ? null : faultInWords(window);
    if (undone?.verified === false && !isSettled(step) && step.intent !== null) {
      // Further problems, and the advice, are shown with the step.
      const why = undone.summary ?? recordedText(undone.because, undone.message);
      failed.push(
        sentence(
          fault === null
            ? say`"${storedEnglish(resolveStepName(step, collected))}" was not undone: ${why}`
            : say`${fault}, and the undo failed: ${why}`,
        ),
      );
    } else if (isOpen(step, collected)) {
      if (fault === null)
        begun.push(
          sentence(
            say`"${storedEnglish(resolveStepName(step, collected))}" was started, and no undo was recorded`,
          ),
        );
      else faults.push(sentence(say`${fault}, and no undo was recorded`));
    }
  }
  begun.push(
    ...listUnknownSteps(collected.entries).map((step) => sentence(describeUnknownStep(step))),
  );
  // A failed undo already reports its own residue.
  return [...failed, ...faults, ...begun, ...(failed.length > 0 ? [] : residueReasons(collected))];
}

function residueReasons(collected: Collected): readonly Text[] {
  const residue = harmfulResidue(collected.residue ?? []);
  if (residue.length === 0) return [];
  const shown = residue.slice(0, 3).map(({ what, message }) => recordedText(what, message));
  const more = residue.length - shown.length;
  const what = joinTexts(shown, ";");
  return [
    sentence(
      more > 0
        ? say`the drill left something behind: ${what} and ${more} more`
        : say`the drill left something behind: ${what}`,
    ),
  ];
}
