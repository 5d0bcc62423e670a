// The way of an alarm: from the rule that notices an outage to the person who answers it.
import { parseSelector, type Selector } from "../../util/metrics/selector.ts";

/** In the order in which an alarm passes them. */
export const ALARM_STAGES = ["pending", "firing", "received", "acknowledged"] as const;
export type AlarmStage = (typeof ALARM_STAGES)[number];

/** "noRule": Prometheus has no such rule. "quiet": it has, and nothing is wrong. "unread": Prometheus could not be asked, or cannot show the alarm's labels. */
export type AlarmSight = AlarmStage | "noRule" | "quiet" | "unread";

/** Where an alarm was, as a look or a message showed it. Written at the first look, at each change, and when looking ends. */
export interface AlarmSeen {
  /** As the objective names it. */
  readonly alert: string;
  readonly stage: AlarmSight;
  /** ms since the run's start. */
  readonly atMs: number;
  /** It may have been so for this long before; 0 for a message, which comes by itself. */
  readonly resolutionMs: number;
  /** Who acknowledged it, as they call themselves. */
  readonly by?: string;
  /** Why it could not be read. */
  readonly why?: string;
  /** Looking ended here: nothing has changed. */
  readonly isLast?: true;
}

/** Where alarms are followed. */
export interface Alerting {
  readonly prometheus: string;
  readonly alertmanager: string | null;
  /** Where Alertmanager's webhooks are taken in. */
  readonly receiver: { readonly host: string; readonly port: number } | null;
  readonly tokenFile: string | null;
  readonly caFile: string | null;
}

/** Which alerts an objective means. */
export interface AlarmSelector {
  /** The rule's name. */
  readonly name: string;
  readonly matchers: Selector["matchers"];
  readonly matches: (labels: Readonly<Record<string, string>>) => boolean;
}

/** Reads a rule's name, with labels as in PromQL where not each of its alerts counts: EtcdDown{cluster="prod"}. A string says what is wrong. */
export function parseAlarm(text: string): AlarmSelector | string {
  // A rule may have any name; a metric may not.
  const brace = text.indexOf("{");
  const name = (brace === -1 ? text : text.slice(0, brace)).trim();
  if (name === "") return "it does not begin with a rule's name";
  const selector = parseSelector(`alert${brace === -1 ? "" : text.slice(brace)}`);
  if (typeof selector === "string") return selector;
  return {
    name,
    matchers: selector.matchers,
    matches: (labels) => labels["alertname"] === name && selector.matchers.every(({ label, matches }) => matches(labels[label] ?? "")),
  };
}
