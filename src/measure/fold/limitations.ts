// Lists what a run does not show, so that readers needn't guess the limits of its measurements.

import { CLIENT_PATHS } from "../../core/records/client-paths.ts";
import { declaredProbe } from "../../core/records/customers.ts";
import type { ObjectiveResult, ProbeSummary } from "../../core/records/record.ts";
import { recordedProblem } from "../../core/records/recorded.ts";
import { measuresCluster } from "../../core/records/run-started.ts";
import { storedEnglish } from "../../text/layout.ts";
import { listNames } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import type { Opinion } from "../judges/run-judge.ts";
import { runnerTimelines } from "../samples/trusted-series.ts";
import { overlapMs } from "../spans.ts";
import { outageThresholdMs } from "../threshold.ts";
import type { Timeline } from "../timeline.ts";
import type { Collected } from "./collect.ts";
import { relayGaps } from "./relay.ts";
import { injectionTime, resolveStepName } from "./steps.ts";
import { quotedList, shareText } from "./words.ts";

/** One sentence for each limit of this run, most important first. */
export function listLimitations(
  collected: Collected,
  rows: readonly Timeline[],
  probes: readonly ProbeSummary[],
  objectives: readonly ObjectiveResult<Text>[],
  opinions: readonly Opinion[],
): readonly Text[] {
  const added = opinions.flatMap(({ limitations }) => limitations ?? []);
  return [
    ...(collected.run.copyOnly === true
      ? added
      : [
          ...effectLimits(collected),
          ...added,
          ...requestLimits(collected),
          ...turnedOffLimits(collected),
          ...probeLimits(probes, objectives),
          ...samplingLimits(runnerTimelines(rows), relayGaps(collected).length > 0),
          ...dataLimits(collected, opinions),
          ...environmentLimits(collected),
        ]),
    say`All durations come from one monotonic clock on the machine that ran Firedrill. Dates and times come from that machine's wall clock, which was not verified.`,
    collected.approval === null
      ? say`The operator's name was read from the machine that ran Firedrill, and was not verified.`
      : say`Approver and operator are identified by their SSH keys. Their names come from the cluster's allowed signers file.`,
  ];
}

function effectLimits(collected: Collected): readonly Text[] {
  return collected.steps
    .filter((step) => injectionTime(step) !== null && step.effect?.proved !== true)
    .map(
      (step) =>
        say`Firedrill could not confirm that "${storedEnglish(resolveStepName(step, collected))}" took effect, so what happened afterwards may have other causes.`,
    );
}

/** The first screen names the clients' paths. These probes are the playbook author's choice. */
function turnedOffLimits({ run }: Collected): readonly Text[] {
  const probes = (run.turnedOff ?? []).filter((id) => id !== CLIENT_PATHS);
  return probes.length === 0 ? [] : [say`The playbook turns off probe ${listNames(probes)}.`];
}

function requestLimits({ placed }: Collected): readonly Text[] {
  const requests = [...new Set(placed.map(({ request }) => request))];
  if (requests.length === 0) return [];
  return [
    say`The probing pod sent only ${requests.join(", ")}. Other requests, such as those that need a database, may have failed while these succeeded.`,
  ];
}

function probeLimits(
  probes: readonly ProbeSummary[],
  objectives: readonly ObjectiveResult<Text>[],
): readonly Text[] {
  const limits: Text[] = [];
  const byProbe = [...Map.groupBy(probes, ({ probe }) => probe).values()];
  if (byProbe.length === 0)
    limits.push(say`No probe ran: nothing is known about service during the drill.`);
  const wanted = new Set(objectives.flatMap(({ spec }) => spec.probes));
  const absent = [...wanted].filter(
    (probe) =>
      !probes.some(
        (summary) => declaredProbe(summary.probe) === probe && summary.ok + summary.failed > 0,
      ),
  );
  if (absent.length > 0) limits.push(say`Probe ${quotedList(absent)} took no samples.`);
  // Probes with the same limits share a sentence.
  for (const alike of Map.groupBy(
    byProbe,
    ([row]) => `${row?.everyMs} ${row?.deadlineMs}`,
  ).values()) {
    const row = alike[0]?.[0];
    if (row === undefined) continue;
    const names = alike.flatMap(([each]) => each?.probe ?? []);
    const { everyMs, deadlineMs } = row;
    limits.push(
      say`A pause between answers counts as an interruption only if it exceeds ${formatDuration(outageThresholdMs(everyMs))} or a request fails. Requests were sent every ${formatDuration(everyMs)}, with a timeout of ${formatDuration(deadlineMs)} (${quotedList(names)}).`,
    );
  }
  const many = byProbe
    .map((rows) => ({
      probe: rows[0]?.probe ?? "",
      endpoints: rows.map(({ endpoint }) => endpoint).filter((endpoint) => endpoint !== "any"),
    }))
    .filter(({ endpoints }) => endpoints.length > 1);
  for (const alike of Map.groupBy(many, (each) => each.endpoints.join()).values()) {
    const endpoints = listNames(alike[0]?.endpoints ?? []);
    const names = alike.map(({ probe }) => probe);
    limits.push(
      say`Firedrill counts ${quotedList(names)} as up if at least one of ${endpoints} answered. If your client uses only one endpoint, see the results for that endpoint.`,
    );
  }
  return limits;
}

function samplingLimits(rows: readonly Timeline[], hasRelayGaps: boolean): readonly Text[] {
  let worst = 0;
  let probe: Text = "";
  for (const { series, unsampled, untilMs } of rows) {
    if (untilMs <= series.t0Ms) continue;
    const share = overlapMs(unsampled, series.t0Ms, untilMs) / (untilMs - series.t0Ms);
    if (share > worst) {
      worst = share;
      probe =
        series.endpoint === "-" || series.endpoint === "any"
          ? series.probe
          : say`${series.probe} (${series.endpoint})`;
    }
  }
  if (worst === 0) return [];
  return [
    hasRelayGaps
      ? say`Firedrill or its relay stalled, so up to ${shareText(worst)} of the time was not sampled (probe "${probe}").`
      : say`The firedrill process stalled, so up to ${shareText(worst)} of the time was not sampled (probe "${probe}").`,
  ];
}

function dataLimits(collected: Collected, opinions: readonly Opinion[]): readonly Text[] {
  const { data, sentinel, ledgers, residue, steps } = collected;
  const limits: Text[] = [];
  if (ledgers.length > 0)
    limits.push(
      say`Only the test rows written by the ledger probe were compared, not your other data.`,
    );
  else if (opinions.some((each) => (each.ledgers ?? []).length > 0))
    limits.push(say`Only Firedrill's own test rows were compared, not your other data.`);
  if (sentinel === null)
    limits.push(
      ...(ledgers.length > 0 || opinions.some((each) => each.ledgers !== undefined)
        ? []
        : [say`Data loss was not measured: no test writes were made during the drill.`]),
    );
  else if (data === null)
    limits.push(say`Data loss was not measured: Firedrill's test writes were not checked.`);
  else if (data.complete)
    limits.push(
      say`Only Firedrill's own test writes were compared one by one. Other keys were compared by hash, which shows that the members agree but can't rule out missing keys.`,
    );
  else
    limits.push(
      say`Data loss was not measured: the check did not finish (${recordedProblem(data) ?? say`no reason given`}).`,
    );
  if (residue === null && steps.some(({ intent }) => intent !== null))
    limits.push(say`Firedrill did not scan for leftovers at the end of the run.`);
  return limits;
}

function environmentLimits(collected: Collected): readonly Text[] {
  const { target, repeat } = collected.run;
  const limits: Text[] = [];
  if (target.type === "local")
    limits.push(
      say`All members ran on one machine, sharing its disk, memory and clock: failures of real machines, disks and networks are not shown, and times may differ from yours.`,
    );
  if (target.type === "kind")
    limits.push(
      say`All nodes were containers on one machine, sharing its kernel, disk, memory and clock: failures of real machines, disks and networks are not shown, and times may differ from yours.`,
    );
  if (target.relayed === true)
    limits.push(say`Requests went through a relay, so direct ones may be faster.`);
  if (repeat === null || repeat.of === 1)
    limits.push(
      measuresCluster(collected.run)
        ? say`One run is one sample: election timeouts are randomized, so results vary between runs.`
        : say`One run is one sample: results vary between runs.`,
    );
  return limits;
}
