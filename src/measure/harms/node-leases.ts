// Nodes and leaders that lost their heartbeat, and faults that could not show whether they would.

import type { Harm } from "../../core/harm.ts";
import {
  LEADER_LEASES,
  type LeaderGap,
  type LeasesChecked,
  NODE_LEASES,
  type NodeGroup,
} from "../../core/records/nodes/node-leases.ts";
import { advisedSentences } from "../../text/advised.ts";
import { joinNames, listNames } from "../../text/lists.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { faultText } from "../fold/fault-text.ts";
import { joinSentences } from "../fold/words.ts";
import type { Evidence } from "../recovery.ts";

const SHOWN_NAMES = 3;

export function listLostHeartbeats(
  checks: readonly LeasesChecked[],
  { windows }: Evidence,
): readonly Harm<Text>[] {
  return checks.flatMap(({ step, lost }): readonly Harm<Text>[] => {
    const window = windows.find(({ stepId }) => stepId === step);
    if (lost === undefined || window === undefined) return [];
    const { count, silentMs, untilUndo, lasts, tied } = lost;
    const sentences: Text[] = [
      say`No heartbeat came from ${nameNodes(lost)} for ${formatDuration(silentMs)} after ${faultText(window)}, although the API took writes.`,
      ...(lasts ? [say`Heartbeats were still missing at the end of the run.`] : []),
    ];
    const advice =
      tied === undefined
        ? say`Check the kubelet's log, and its route to the API.`
        : say`The kubelet of ${tied.node} knows only the API server on ${tied.server}: point it at a load balancer.`;
    const parts = { what: sentences.reduce(joinSentences), advice };
    return [
      {
        kind: "lost-heartbeat",
        subject: NODE_LEASES,
        step,
        durationMs: silentMs,
        count,
        ...(untilUndo && { untilUndo }),
        ...(lasts && { lasts }),
        summary: advisedSentences(parts),
        parts,
      },
    ];
  });
}

export function listLostLeaders(
  checks: readonly LeasesChecked[],
  { windows }: Evidence,
): readonly Harm<Text>[] {
  return checks.flatMap(({ step, leaderless = [] }): readonly Harm<Text>[] => {
    const window = windows.find(({ stepId }) => stepId === step);
    const lost = leaderless.filter(({ neededHoldMs }) => neededHoldMs === undefined);
    if (lost.length === 0 || window === undefined) return [];
    const durationMs = Math.min(...lost.map(({ silentMs }) => silentMs));
    const parts = {
      what: say`There was no leader of ${nameRoles(lost)} for ${formatDuration(durationMs)} after ${faultText(window)}, until Firedrill's undo.`,
      advice: say`Check the standbys' logs, and the API server that their kubeconfigs name.`,
    };
    return [
      {
        kind: "lost-heartbeat",
        subject: LEADER_LEASES,
        leaderless: listRoles(lost),
        step,
        durationMs,
        count: lost.length,
        untilUndo: true,
        summary: advisedSentences(parts),
        parts,
      },
    ];
  });
}

function nameRoles(gaps: readonly LeaderGap[]): Text {
  return joinNames(listRoles(gaps));
}

function listRoles(gaps: readonly LeaderGap[]): readonly string[] {
  return [...new Set(gaps.map(({ role }) => `kube-${role}`))];
}

export function shortHoldCaveats(checks: readonly LeasesChecked[]): readonly Text[] {
  const caveats: Text[] = [];
  const [undecided] = checks.flatMap((check) => (check.isUnchecked ? [] : (check.undecided ?? [])));
  if (undecided !== undefined)
    caveats.push(
      say`The fault was too short to show whether ${nameNodes(undecided)} would keep sending heartbeats: hold it for ${formatDuration(undecided.neededHoldMs)}.`,
    );
  const open = checks
    .flatMap(({ leaderless = [] }) => leaderless)
    .filter(({ neededHoldMs }) => neededHoldMs !== undefined);
  if (open.length > 0) {
    const hold = formatDuration(Math.max(...open.map(({ neededHoldMs = 0 }) => neededHoldMs)));
    caveats.push(
      say`The fault was too short to show whether a standby of ${nameRoles(open)} would take over: hold it for ${hold}.`,
    );
  }
  return caveats;
}

export function heartbeatCaveats(checks: readonly LeasesChecked[]): readonly Text[] {
  const caveats = [...shortHoldCaveats(checks.filter(({ isDue }) => !isDue))];
  const [removed] = checks.flatMap((check) => check.removed ?? []);
  if (removed !== undefined)
    caveats.push(
      say`Not judged: ${nameNodes(removed)} stopped sending heartbeats while being removed from the cluster.`,
    );
  return caveats;
}

function nameNodes({ names, count }: NodeGroup): Text {
  return count > SHOWN_NAMES
    ? say`${listNames(names.slice(0, SHOWN_NAMES))} and ${count - SHOWN_NAMES} more{@names}`
    : joinNames(names);
}
