// Tracks alarms during a run by polling Prometheus and Alertmanager and by receiving webhooks.
import { type AlarmSeen, type AlarmSelector, type Alerting, parseAlarm } from "../core/records/alarm.ts";
import { every } from "../util/clock.ts";
import { opened } from "../util/opened.ts";
import { silencedBy } from "./alertmanager.ts";
import { type Labelling, readLabelling, readRules, stageIn } from "./prometheus.ts";
import { type Arrived, openReceiver } from "./receiver.ts";
import { alarmSightings, type Look } from "./sightings.ts";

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
  const selectors = new Map([...new Set(options.alerts)].map((alert) => [alert, selectorOf(alert)]));
  const seen: AlarmSeen[] = [];
  const sightings = alarmSightings([...selectors.keys()], (sight) => {
    seen.push(sight);
    options.onSeen(sight);
  });
  await using open = opened();
  const receiver =
    alerting.receiver === null
      ? null
      : open.use(
          await openReceiver(alerting.receiver, {
            onAlert: (labels) => {
              for (const [alert, { matches }] of selectors) if (matches(labels)) sightings.received(alert, nowMs());
            },
            onAcknowledged: (alert, by) => selectors.has(alert) && sightings.acknowledged(alert, by, nowMs()),
            arrived: () =>
              arrivedOf(
                seen,
                [...selectors.keys()].filter((alert) => isTold(sightings.now(alert))),
              ),
          }),
        );
  let labelling: Labelling | undefined;
  let beforeMs = nowMs();
  const look = async (within: AbortSignal): Promise<void> => {
    const fromMs = nowMs();
    const names = [...selectors.values()].map(({ name }) => name);
    const rules = await readRules(alerting, names, within);
    labelling ??= await readLabelling(alerting, within);
    for (const [alert, selector] of selectors) {
      const found: Look = typeof rules === "string" ? { stage: "unread", why: rules } : stageIn(rules, selector, labelling);
      sightings.record(alert, found, fromMs, nowMs());
      const stage = sightings.now(alert);
      const by = stage === "firing" || stage === "received" || stage === "unread" ? await silencedBy(alerting, selector, within) : null;
      if (by !== null) sightings.silenced(alert, by, nowMs(), nowMs() - beforeMs);
    }
    beforeMs = fromMs;
  };
  await look(signal);
  const ending = new AbortController();
  let looking: Promise<void> | null = null;
  const ticking = every(options.everyMs, () => {
    looking ??= look(ending.signal)
      // A poll only fails when it is aborted at shutdown.
      .catch(() => undefined)
      .finally(() => {
        looking = null;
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
      await looking;
      await close();
      sightings.end(nowMs());
    },
  };
}

function isTold(stage: AlarmSeen["stage"]): boolean {
  return stage === "received" || stage === "acknowledged";
}

function arrivedOf(seen: readonly AlarmSeen[], alerts: readonly string[]): readonly Arrived[] {
  return alerts.map((alert) => {
    const last = seen.findLast((one) => one.alert === alert && isTold(one.stage));
    return { alert, by: last?.by ?? null };
  });
}

function selectorOf(alert: string): AlarmSelector {
  const selector = parseAlarm(alert);
  if (typeof selector === "string") throw new Error(`${alert}: ${selector}`);
  return selector;
}
