// The status of each drill in a suite or an exercise, and the words that count them.
import { sentence } from "../../text/layout.ts";
import { listNames } from "../../text/lists.ts";
import { counted, type Message, say, type Text } from "../../text/say.ts";
import type { Outcome } from "../outcome.ts";

/** The status of one drill, among several that were to run. */
export type DrillStatus = Outcome | "skipped" | "interrupted" | "not run";

export const STATUS_TEXT: Readonly<Record<DrillStatus, Message>> = {
  passed: say`passed`,
  failed: say`failed`,
  inconclusive: say`inconclusive`,
  refused: say`refused`,
  aborted: say`aborted`,
  error: say`error`,
  skipped: say`skipped`,
  interrupted: say`interrupted`,
  "not run": say`not run`,
};

export function tallyDrills(
  drills: readonly { readonly status: DrillStatus }[],
  leftOut: number,
): Text {
  const others = drills.filter(({ status }) => status !== "passed");
  const passed = say`${drills.length - others.length} of ${counted(drills.length, "drill")} passed`;
  const rest = [
    ...[...Map.groupBy(others, ({ status }) => status)].map(
      ([status, same]) => say`${same.length} ${STATUS_TEXT[status]}{@runs}`,
    ),
    ...(leftOut === 0 ? [] : [say`${leftOut} more can't run on this cluster`]),
  ];
  return sentence(rest.length === 0 ? passed : say`${passed}; ${listNames(rest)}`);
}
