// Judges whether an alarm reached the required stage, and how long after the fault.

import type { ObjectiveSpec } from "../core/objective.ts";
import {
  ALARM_STAGES,
  type AlarmSeen,
  type AlarmSight,
  type AlarmStage,
} from "../core/records/alarm.ts";
import { sentence } from "../text/layout.ts";
import { say, type Text } from "../text/say.ts";
import { formatDuration } from "../util/duration.ts";
import { faultText } from "./fold/fault-text.ts";
import { type Judged, unmeasured } from "./judged.ts";
import { type Evidence, type FaultWindow, heldTime } from "./recovery.ts";
import { roundMs } from "./timeline.ts";

const STAGE_TEXT = {
  pending: say`pending`,
  firing: say`firing`,
  received: say`delivered`,
  acknowledged: say`acknowledged`,
};

export const REACHED_TEXT = {
  pending: (alarm: Text) => say`alarm ${alarm} was pending`,
  firing: (alarm: Text) => say`alarm ${alarm} fired`,
  received: (alarm: Text) => say`alarm ${alarm} was delivered`,
  acknowledged: (alarm: Text) => say`alarm ${alarm} was acknowledged`,
};

const MISSING_TEXT = {
  pending: (alarm: Text) => say`alarm ${alarm} stayed quiet`,
  firing: (alarm: Text) => say`alarm ${alarm} did not fire`,
  received: (alarm: Text) => say`alarm ${alarm} was not delivered`,
  acknowledged: (alarm: Text) => say`alarm ${alarm} was not acknowledged`,
};

export type DetectionThreshold = Extract<ObjectiveSpec["promise"], { kind: "detection" }>;

/** Position in the order of alarm stages; -1 for any other state. */
function rank(stage: AlarmSight): number {
  return (ALARM_STAGES as readonly AlarmSight[]).indexOf(stage);
}

/**
 * Drops late Alertmanager notifications for a resolved alarm: Prometheus showed it firing neither
 * before nor after.
 */
function dropStaleNotifications(seen: readonly AlarmSeen[]): readonly AlarmSeen[] {
  const isRule = ({ stage }: AlarmSeen): boolean => rank(stage) < rank("received");
  const isUp = (poll: AlarmSeen | undefined): boolean =>
    poll === undefined || poll.stage === "firing" || poll.stage === "unread";
  return seen.filter(
    (one, index) =>
      isRule(one) ||
      isUp(seen.slice(0, index).findLast(isRule)) ||
      isUp(seen.slice(index + 1).find(isRule)),
  );
}

/**
 * Judges a detection objective. It is missed if the alarm had its full time limit, or if no rule
 * could have raised it.
 */
export function judgeDetection(
  { limitMs, of, alert }: DetectionThreshold,
  window: FaultWindow,
  evidence: Evidence,
): Judged {
  const alarm = say`"${alert}"`;
  const open = (because: Text): Judged => unmeasured(sentence(because));
  const unread = ({ why }: AlarmSeen): Judged =>
    open(say`could not read alarm ${alarm} from Prometheus: ${why ?? say`no reason given`}`);
  const seen = dropStaleNotifications(
    evidence.alarms.filter((one) => one.alert === alert).toSorted((a, b) => a.atMs - b.atMs),
  );
  const last = seen.at(-1);
  if (last === undefined || last.atMs < window.faultAtMs)
    return open(say`alarm ${alarm} was not monitored after the fault`);
  const before = seen.findLast(({ atMs }) => atMs <= window.faultAtMs);
  if (before !== undefined && rank(before.stage) >= 0)
    return open(
      say`alarm ${alarm} was already firing before the fault, so it can't show that the fault was detected`,
    );

  const fault = faultText(window);
  const limit = formatDuration(limitMs);
  const after = seen.filter(({ atMs }) => atMs > window.faultAtMs && atMs < window.untilMs);
  const reached = after.find(({ stage }) => rank(stage) >= rank(of));
  const atLimit = after.findLast(({ atMs }) => atMs <= window.faultAtMs + limitMs);
  // Neither a late notification nor a later quiet poll shows when the rule fired.
  const isUnseen =
    reached === undefined ||
    (rank(reached.stage) >= rank("received") && reached.atMs > window.faultAtMs + limitMs);
  if (atLimit?.stage === "unread" && rank(of) < rank("received") && isUnseen)
    return unread(atLimit);
  if (reached !== undefined)
    return judgeDelay(reached, window.faultAtMs, limitMs, (time) => {
      const what =
        reached.stage === "acknowledged" && reached.by !== undefined
          ? say`alarm ${alarm} was acknowledged by ${reached.by}`
          : REACHED_TEXT[of](alarm);
      return say`${what} ${time} after ${fault} (${say`limit ${limit}`})`;
    });

  if (last.stage === "noRule") {
    return {
      verdict: "missed",
      measured: say`never`,
      measuredValue: null,
      because: sentence(say`no alarm was raised: Prometheus has no alerting rule ${alarm}`),
    };
  }
  const furthest = furthestStage(after);
  const missing = MISSING_TEXT[of](alarm);
  const watchedMs = Math.min(last.atMs, window.untilMs) - window.faultAtMs;
  if (watchedMs < limitMs)
    return open(
      say`${missing} in the ${formatDuration(watchedMs)} observed after ${fault} (${say`limit ${limit}`})`,
    );
  // A delivered alarm must be acknowledged even if the fault has already been undone.
  const wasDelivered = furthest !== undefined && rank(furthest.stage) >= rank("received");
  const heldMs = heldTime(window);
  if (!wasDelivered && heldMs < limitMs)
    return open(
      say`${missing}, but the fault lasted only ${formatDuration(heldMs)}: keep the fault in place for at least ${limit}`,
    );
  if (last.stage === "unread" && rank(of) < rank("received")) return unread(last);
  const fact = say`${missing} within ${limit} after ${fault}`;
  const reason =
    furthest === undefined
      ? fact
      : say`${fact}; the alarm was ${STAGE_TEXT[furthest.stage]} after ${formatDuration(furthest.atMs - window.faultAtMs)}`;
  return {
    verdict: "missed",
    measured: say`more than ${limit}`,
    measuredValue: null,
    because: sentence(reason),
  };
}

function judgeDelay(
  { atMs, resolutionMs }: AlarmSeen,
  faultAtMs: number,
  limitMs: number,
  describe: (time: string) => Text,
): Judged {
  const highMs = roundMs(atMs - faultAtMs);
  const lowMs = roundMs(Math.max(0, highMs - resolutionMs));
  const time = formatDuration(highMs);
  const judged = { measured: time, measuredValue: highMs, resolution: roundMs(highMs - lowMs) };
  if (highMs <= limitMs) return { ...judged, verdict: "met", because: sentence(describe(time)) };
  if (lowMs > limitMs) return { ...judged, verdict: "missed", because: sentence(describe(time)) };
  return {
    ...judged,
    verdict: "inconclusive",
    because: sentence(
      say`${describe(time)}; the true value lies between ${formatDuration(lowMs)} and ${time}`,
    ),
  };
}

/** First observation of the furthest stage reached. */
function furthestStage(
  seen: readonly AlarmSeen[],
): (AlarmSeen & { readonly stage: AlarmStage }) | undefined {
  const stages = seen.filter(
    (one): one is AlarmSeen & { readonly stage: AlarmStage } => rank(one.stage) >= 0,
  );
  const max = Math.max(...stages.map(({ stage }) => rank(stage)));
  return stages.find(({ stage }) => rank(stage) === max);
}
