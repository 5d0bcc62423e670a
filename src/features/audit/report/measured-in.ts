// Turns the English-only values in run.json into translatable messages for the index.

import { RECOVERY_KINDS } from "../../../core/fields.ts";
import { ALARM_STAGES } from "../../../core/records/alarm.ts";
import { recordedText } from "../../../core/records/recorded.ts";
import { thresholdText } from "../../../measure/fold/words.ts";
import { parseMeasured } from "../../../stored/measured-words.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import type { ObjectiveSummary } from "./history/summary.ts";

/** The measured value. Unrecognized wording stays as recorded. */
export function measuredMessage({ kind, value, measured }: ObjectiveSummary): Text {
  if (kind === "rpo-writes" && value !== null)
    return recordedText(measured, say`${counted(value, "write")}`);
  if (kind === "failed-requests" && value !== null) return say`${counted(value, "request")}`;
  return parseMeasured(measured);
}

/** The objective's limit, worded for its kind. */
export function thresholdMessage({ kind, of, limit, percentile = 99 }: ObjectiveSummary): Text {
  switch (kind) {
    case "rto":
      return thresholdText({
        kind,
        limitMs: limit,
        of: RECOVERY_KINDS.find((each) => each === of) ?? "serviceRestored",
      });
    case "rpo-time":
      return thresholdText({ kind, limitMs: limit });
    case "rpo-writes":
      return thresholdText({ kind, limit });
    case "detection":
      return thresholdText({
        kind,
        limitMs: limit,
        of: ALARM_STAGES.find((each) => each === of) ?? "received",
        alert: "",
      });
    case "failed-requests":
      return thresholdText({ kind, limit });
    case "failed-share":
      return thresholdText({ kind, atMost: limit });
    case "latency":
      return thresholdText({ kind, limitMs: limit, percentile });
    case "availability":
      return thresholdText({ kind, atLeast: limit });
  }
}
