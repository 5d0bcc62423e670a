// Tracks alarms during a run by polling Prometheus and Alertmanager and by receiving webhooks.
import {
  type AlarmSeen,
  type AlarmSelector,
  type Alerting,
  parseAlarm,
} from "../../core/records/alarm.ts";
import { bestEffort } from "../../util/attempt.ts";
import { every } from "../../util/clock.ts";
import { resourceStack } from "../../util/resource-stack.ts";
import { findSilenceAuthor } from "./alertmanager.ts";
import { type Labelling, readAlarmStage, readLabelling, readRules } from "./prometheus.ts";
import { openReceiver, type ReceivedAlarm } from "./receiver.ts";
import { alarmSightings, type RuleReading } from "./sightings.ts";

export interface FollowOptions {
  readonly alerting: Alerting;
  /** Alert selectors as written in the objectives. */
  readonly alerts: readonly string[];
  /** Poll interval. */
  readonly everyMs: number;
  /** ms since the run's start. */
  readonly nowMs: () => number;
  readonly onSeen: (seen: AlarmSeen) => void;
}

export interface Alarms extends AsyncDisposable {
  /** All observations so far, oldest first. */
  readonly seen: () => readonly AlarmSeen[];
  /** Current stage of an alarm. */
  readonly now: (alert: string) => AlarmSeen["stage"];
  /** URL of the acknowledgement page; null without a receiver. */
  readonly url: string | null;
}

/** Resolves after the first poll. */
export async function followAlarms(options: FollowOptions, signal: AbortSignal): Promise<Alarms> {
  const { alerting, nowMs } = options;
  const selectors = new Map(
    [...new Set(options.alerts)].map((alert) => [alert, requireSelector(alert)]),
  );
  const seen: AlarmSeen[] = [];
  const sightings = alarmSightings([...selectors.keys()], (sight) => {
    seen.push(sight);
    options.onSeen(sight);
  });
  await using open = resourceStack();
  const receiver =
    alerting.receiver === null
      ? null
      : open.use(
          await openReceiver(alerting.receiver, {
            onAlert: (labels) => {
              for (const [alert, { matches }] of selectors)
                if (matches(labels)) sightings.received(alert, nowMs());
            },
            onAcknowledged: (alert, by) =>
              selectors.has(alert) && sightings.acknowledged(alert, by, nowMs()),
            arrived: () =>
              listArrivals(
                seen,
                [...selectors.keys()].filter((alert) => isDelivered(sightings.now(alert))),
              ),
          }),
        );
  let labelling: Labelling | undefined;
  let beforeMs = nowMs();
  const poll = async (within: AbortSignal): Promise<void> => {
    const fromMs = nowMs();
    const names = [...selectors.values()].map(({ name }) => name);
    const rules = await readRules(alerting, names, within);
    labelling ??= await readLabelling(alerting, within);
    for (const [alert, selector] of selectors) {
      const found: RuleReading =
        typeof rules === "string"
          ? { stage: "unread", why: rules }
          : readAlarmStage(rules, selector, labelling);
      sightings.record(alert, found, fromMs, nowMs());
      const stage = sightings.now(alert);
      const by =
        stage === "firing" || stage === "received" || stage === "unread"
          ? await findSilenceAuthor(alerting, selector, within)
          : null;
      if (by !== null) sightings.silenced(alert, by, nowMs(), nowMs() - beforeMs);
    }
    beforeMs = fromMs;
  };
  await poll(signal);
  const ending = new AbortController();
  let polling: Promise<void> | null = null;
  const ticking = every(options.everyMs, () => {
    // A poll only fails when it is aborted at shutdown.
    polling ??= bestEffort(poll(ending.signal)).finally(() => {
      polling = null;
    });
  });
  const close = open.keep();
  return {
    seen: () => seen,
    now: sightings.now,
    url: receiver?.url ?? null,
    [Symbol.asyncDispose]: async () => {
      ticking[Symbol.dispose]();
      ending.abort();
      await polling;
      await close();
      sightings.end(nowMs());
    },
  };
}

function isDelivered(stage: AlarmSeen["stage"]): boolean {
  return stage === "received" || stage === "acknowledged";
}

function listArrivals(
  seen: readonly AlarmSeen[],
  alerts: readonly string[],
): readonly ReceivedAlarm[] {
  return alerts.map((alert) => {
    const last = seen.findLast((one) => one.alert === alert && isDelivered(one.stage));
    return { alert, by: last?.by ?? null };
  });
}

function requireSelector(alert: string): AlarmSelector {
  const selector = parseAlarm(alert);
  if (typeof selector === "string") throw new Error(`${alert}: ${selector}`);
  return selector;
}
