// Reads Alertmanager's API v2 and its version 4 webhooks.
import { z } from "zod";
import type { AlarmSelector, Alerting } from "../../core/records/alarm.ts";
import { parseJson } from "../../util/json.ts";
import { getText } from "../../util/net/http-page.ts";

const DEADLINE_MS = 10_000;

const labels = z.record(z.string(), z.string());
const webhook = z.object({
  version: z.literal("4"),
  alerts: z.array(z.object({ status: z.string(), labels })),
});

/** Labels of the firing alerts, or null if the body is not a version 4 webhook. */
export function parseFiringAlerts(body: string): readonly z.output<typeof labels>[] | null {
  const read = webhook.safeParse(parseJson(body));
  return read.success
    ? read.data.alerts.filter(({ status }) => status === "firing").map((alert) => alert.labels)
    : null;
}

const alerts = z.array(
  z.object({ labels, startsAt: z.string(), status: z.object({ silencedBy: z.array(z.string()) }) }),
);
const silence = z.object({ createdBy: z.string(), startsAt: z.string() });

/**
 * Author of a silence that began after the alarm fired; null if there is none or the lookup failed.
 * An older silence hides the alarm, so it is not an acknowledgement.
 */
export async function findSilenceAuthor(
  alerting: Alerting,
  { name, matches }: AlarmSelector,
  signal: AbortSignal,
): Promise<string | null> {
  const { alertmanager, tokenFile, caFile } = alerting;
  if (alertmanager === null) return null;
  const ask = async (
    path: string,
    query: Readonly<Record<string, string>> = {},
  ): Promise<unknown> => {
    const url = new URL(`${alertmanager.replace(/\/+$/, "")}/api/v2/${path}`);
    for (const [key, value] of Object.entries(query)) url.searchParams.set(key, value);
    return parseJson(await getText({ url, tokenFile, caFile, deadlineMs: DEADLINE_MS }, signal));
  };
  try {
    const found = alerts.parse(
      await ask("alerts", { filter: `alertname=${JSON.stringify(name)}` }),
    );
    for (const alert of found.filter((each) => matches(each.labels))) {
      for (const id of alert.status.silencedBy) {
        const { createdBy, startsAt } = silence.parse(
          await ask(`silence/${encodeURIComponent(id)}`),
        );
        if (Date.parse(startsAt) > Date.parse(alert.startsAt)) return createdBy;
      }
    }
  } catch {
    // The next poll retries.
    signal.throwIfAborted();
  }
  return null;
}
