// Fails a run if a workload, node or Service that worked before the drill is still down after it.

import { recordedText } from "../../core/records/recorded.ts";
import { sentence } from "../../text/layout.ts";
import { abbreviateList } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import type { Collected } from "../fold/collect.ts";
import { type Checked, type CheckResult, results } from "./checker.ts";

const MAX_EXPLAINED = 3;

export function checkStillDown({ collected }: Checked): readonly CheckResult[] {
  return collected.down?.isExcused === true ? [] : results("missed", stillDownReasons(collected));
}

export function stillDownReasons({ down }: Collected): readonly Text[] {
  const { found = [], more = 0 } = down ?? {};
  const explained = found
    .slice(0, MAX_EXPLAINED)
    .map(({ what, message }) => sentence(recordedText(what, message)));
  const rest = found.slice(MAX_EXPLAINED).map(({ name }) => name);
  if (rest.length === 0) return explained;
  const names = more > 0 ? say`${rest.join(", ")} and ${more} more` : abbreviateList(rest);
  return [...explained, say`Also still down: ${names}.`];
}
