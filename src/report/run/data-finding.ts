// The result of the data check in one sentence, shared by all reports.
import type { SentinelCheck } from "../../core/records/event.ts";
import { formatCount } from "../../text/count.ts";
import { counted, oneOrMany, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";

/** A check that stopped early may have read nothing. */
export function isLossCounted({ complete, lost }: SentinelCheck): boolean {
  return complete || lost > 0;
}

export function dataFinding(data: SentinelCheck): Text {
  if (!data.complete)
    return say`The data check stopped early: ${data.problem ?? say`no reason was recorded`}.`;
  if (data.firstLost === true)
    return say`${formatCount(data.lost)} of ${counted(data.acked, "acknowledged write")} ${oneOrMany(data.lost, "was", "were")} lost. Even the first write is gone, so the real loss goes back further than the ${formatDuration(data.lostMs)} measured.`;
  if (data.lost > 0)
    return say`${formatCount(data.lost)} of ${counted(data.acked, "acknowledged write")} ${oneOrMany(data.lost, "was", "were")} lost, over ${formatDuration(data.lostMs)}.`;
  return data.mismatched > 0
    ? say`No acknowledged write is missing, but ${counted(data.mismatched, "write")} came back with a different value or an older revision.`
    : say`All ${counted(data.acked, "acknowledged write")} are present and unchanged.`;
}
