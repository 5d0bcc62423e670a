// The facts of a run on two sites, for every report format.

import { formatInstant } from "../../../report/format.ts";
import { joinTexts } from "../../../text/lists.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import type { Answers, SitesResult, Switch, Traffic } from "../core/records.ts";
import { describeRows } from "../measure/words.ts";

const KIND_TEXT: Readonly<Record<Answers["kind"], Text>> = {
  authoritative: say`authoritative DNS`,
  resolver: say`resolver`,
  new: say`new connections`,
  kept: say`reused connection or cached address`,
};

type Fact = readonly [name: Text, value: Text];

export function siteBlocks(
  sites: SitesResult | undefined,
): readonly { readonly title: Text; readonly facts: readonly Fact[] }[] {
  if (sites === undefined || sites.roles.length === 0) return [];
  const { switches, twoWritersMs, untriedMs, noStandbyMs, continues } = sites;
  const seen = twoWritersMs > 0 ? formatDuration(twoWritersMs) : say`not seen{@writers}`;
  const order = Object.keys(KIND_TEXT);
  const whole: Fact[] = [
    [
      say`Two writers`,
      untriedMs === 0
        ? seen
        : say`${seen}; the other site could not be checked for ${formatDuration(untriedMs)}`,
    ],
    [say`Without a standby`, formatDuration(noStandbyMs)],
  ];
  if (continues !== null) {
    const since = say`${continues.run}, which left "${continues.writer}" as the writer on ${formatInstant(continues.finishedAt)}`;
    whole.push([say`Continues`, continues.hadStandby ? since : say`${since}, without a standby`]);
  }
  return [
    ...switches.map((each) => ({
      title: say`From "${each.from}" to "${each.to}"`,
      facts: [
        [say`First write`, say`after ${formatDuration(each.writableAfterMs)}`],
        ...fenceFacts(each),
        [say`Ledger rows lost`, describeRows(each)],
        ...afterCutFacts(each),
        ...each.traffic
          .toSorted((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind))
          .map(trafficFact),
      ] satisfies Fact[],
    })),
    { title: say`Both sites`, facts: whole },
  ];
}

function fenceFacts({ fenceMs }: Switch): readonly Fact[] {
  return fenceMs === undefined ? [] : [[say`Of that, fencing`, formatDuration(fenceMs)]];
}

function afterCutFacts({ from, rows }: Switch): readonly Fact[] {
  if (rows?.afterCut === undefined) return [];
  const stranded = say`${counted(rows.afterCut, "row")}, only at "${from}"; not counted as lost, because customers could no longer reach that site`;
  return [[say`Written after the cut`, stranded]];
}

function trafficFact({ probe, kind, firstNewMs, lastOldMs, answered, failed }: Traffic): Fact {
  const counts = Object.entries(answered).map(([site, count]) => say`${count} answered by ${site}`);
  const parts = [
    firstNewMs === null
      ? say`never reached the new site`
      : say`first reached the new site after ${formatDuration(firstNewMs)}`,
    ...(lastOldMs === null
      ? []
      : [say`last reached the old site after ${formatDuration(lastOldMs)}`]),
    ...(kind === "new" || kind === "kept"
      ? [joinTexts([say`${failed} failed{@requests}`, ...counts])]
      : []),
  ];
  return [say`${probe} (${KIND_TEXT[kind]})`, joinTexts(parts, ";")];
}
