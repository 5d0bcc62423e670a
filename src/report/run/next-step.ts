import type { RunRecord } from "../../core/records/record.ts";
import { say, type Text } from "../../text/say.ts";
import { clip } from "../html/escape.ts";

const MAX_OWNER_LENGTH = 80;

/**
 * The next step after a run that did not pass, and its owner. Null if the cluster is still broken,
 * because repair comes first.
 */
export function nextStep(
  { outcome, leftBroken, run, steps }: RunRecord,
  verbatim: (text: string) => Text = (text) => text,
): Text | null {
  if (leftBroken || outcome === "passed" || outcome === "aborted") return null;
  const drill = {
    failed: say`compare with earlier runs (${verbatim("firedrill report trend")}), record a finding (${verbatim("firedrill report review")}), fix the cause and run the drill again.`,
    refused: say`fix the problem, check the fix with ${verbatim("firedrill plan")}, and run the drill again.`,
    inconclusive: say`remove the cause and run the drill again.`,
    error: say`check the cluster with ${verbatim("firedrill status")}, remove the cause and run the drill again.`,
  }[outcome];
  const rehearsal = {
    failed: steps.some(({ effect }) => effect?.backup?.rebuild !== undefined)
      ? say`remove the cause and rehearse again.`
      : say`fix the cause in the backup job or in the live data, take a new backup, and rehearse again.`,
    refused: say`remove the cause and rehearse again.`,
    inconclusive: say`remove the cause and rehearse again.`,
    error: say`remove the cause and rehearse again.`,
  }[outcome];
  const step = run.copyOnly === true ? rehearsal : drill;
  const { owner } = run.playbook;
  return owner === null
    ? say`Next: ${step}`
    : say`Next, for ${verbatim(clip(owner, MAX_OWNER_LENGTH))}: ${step}`;
}
