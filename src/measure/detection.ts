// Whether an alarm got as far as it should, and how long after the fault.
import { ALARM_STAGES, type AlarmSeen, type AlarmSight, type AlarmStage } from "../core/alarm.ts";
import type { ObjectiveSpec } from "../core/objective.ts";
import { messageText } from "../text/say.ts";
import { formatDuration } from "../util/duration.ts";
import { faultText } from "./fault-text.ts";
import type { Judged } from "./objectives.ts";
import type { Evidence, FaultWindow } from "./recovery.ts";
import { tidy } from "./timeline.ts";

type Promised = Extract<ObjectiveSpec["promise"], { kind: "detection" }>;

/** The alarm's own stages in order; -1 for what is none. */
function rank(stage: AlarmSight): number {
  return (ALARM_STAGES as readonly AlarmSight[]).indexOf(stage);
}

/** Leaves out what Alertmanager sent late about an alarm that was over: Prometheus saw none, neither before nor after. */
function withoutOld(seen: readonly AlarmSeen[]): readonly AlarmSeen[] {
  const isRule = ({ stage }: AlarmSeen): boolean => rank(stage) < rank("received");
  const isUp = (look: AlarmSeen | undefined): boolean => look === undefined || look.stage === "firing" || look.stage === "unread";
  return seen.filter(
    (one, index) => isRule(one) || isUp(seen.slice(0, index).findLast(isRule)) || isUp(seen.slice(index + 1).find(isRule)),
  );
}

/** One verdict. Missed is an alarm that had all the time it was promised, and one that no rule could have raised. */
export function judgeDetection({ limitMs, of, alert }: Promised, window: FaultWindow, evidence: Evidence): Judged {
  const { text } = evidence;
  const { detection: say, objective, sentence, quoted } = text.fold;
  const alarm = quoted(alert);
  const open = (because: string): Judged => ({
    verdict: "inconclusive",
    measured: objective.notMeasured,
    measuredValue: null,
    because: sentence(because),
  });
  const seen = withoutOld(evidence.alarms.filter((one) => one.alert === alert).toSorted((a, b) => a.atMs - b.atMs));
  const last = seen.at(-1);
  if (last === undefined || last.atMs < window.faultAtMs) return open(say.notLooked(alarm));
  const before = seen.findLast(({ atMs }) => atMs <= window.faultAtMs);
  if (before !== undefined && rank(before.stage) >= 0) return open(say.already(alarm));

  const fault = messageText(faultText(window), text);
  const limit = formatDuration(limitMs);
  const after = seen.filter(({ atMs }) => atMs > window.faultAtMs && atMs < window.untilMs);
  const reached = after.find(({ stage }) => rank(stage) >= rank(of));
  if (reached !== undefined)
    return timed(
      reached,
      window.faultAtMs,
      limitMs,
      (time) => {
        const what =
          reached.stage === "acknowledged" && reached.by !== undefined ? say.acknowledgedBy(alarm, reached.by) : say.reached[of](alarm);
        return objective.restored(what, time, fault, objective.limit(limit));
      },
      evidence,
    );

  if (last.stage === "noRule") {
    return { verdict: "missed", measured: say.never, measuredValue: null, because: sentence(say.noRule(alarm)) };
  }
  const furthest = furthestOf(after);
  const missing = say.missing[of](alarm);
  const watchedMs = Math.min(last.atMs, window.untilMs) - window.faultAtMs;
  if (watchedMs < limitMs) return open(say.tooShort(missing, formatDuration(watchedMs), fault, objective.limit(limit)));
  // Whoever was told has to answer, whether the fault is still in or not.
  const wasTold = furthest !== undefined && rank(furthest.stage) >= rank("received");
  const heldMs = (window.repairsAtMs[0] ?? Number.POSITIVE_INFINITY) - window.faultAtMs;
  if (!wasTold && heldMs < limitMs) return open(say.undoneEarly(missing, formatDuration(heldMs), limit));
  if (last.stage === "unread" && rank(of) < rank("received")) return open(say.unread(alarm, last.why ?? text.fold.noReason));
  const fact = say.notWithin(missing, limit, fault);
  const told = furthest === undefined ? fact : say.gotTo(fact, say.stage[furthest.stage], formatDuration(furthest.atMs - window.faultAtMs));
  return { verdict: "missed", measured: objective.moreThan(limit), measuredValue: null, because: sentence(told) };
}

function timed(
  { atMs, resolutionMs }: AlarmSeen,
  faultAtMs: number,
  limitMs: number,
  tell: (time: string) => string,
  { text }: Evidence,
): Judged {
  const { objective, sentence } = text.fold;
  const highMs = tidy(atMs - faultAtMs);
  const lowMs = tidy(Math.max(0, highMs - resolutionMs));
  const time = formatDuration(highMs);
  const judged = { measured: time, measuredValue: highMs, resolution: tidy(highMs - lowMs) };
  if (highMs <= limitMs) return { ...judged, verdict: "met", because: sentence(tell(time)) };
  if (lowMs > limitMs) return { ...judged, verdict: "missed", because: sentence(tell(time)) };
  return { ...judged, verdict: "inconclusive", because: sentence(objective.onBothSides(tell(time), formatDuration(lowMs), time)) };
}

/** The first sight of the last stage that was reached. */
function furthestOf(seen: readonly AlarmSeen[]): (AlarmSeen & { readonly stage: AlarmStage }) | undefined {
  const stages = seen.filter((one): one is AlarmSeen & { readonly stage: AlarmStage } => rank(one.stage) >= 0);
  const most = Math.max(...stages.map(({ stage }) => rank(stage)));
  return stages.find(({ stage }) => rank(stage) === most);
}
