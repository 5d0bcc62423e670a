// Reads the state of alerting rules from /api/v1/rules, which Prometheus, Thanos, Mimir and vmalert
// all serve.
import { parse } from "yaml";
import { z } from "zod";
import { errorLine } from "../../core/errors.ts";
import type { AlarmSelector, Alerting } from "../../core/records/alarm.ts";
import { parseJson } from "../../util/json.ts";
import { getText } from "../../util/net/http-page.ts";
import { type Labels, type RelabelRule, relabel, relabelRule } from "./relabel.ts";
import type { RuleReading } from "./sightings.ts";

const DEADLINE_MS = 10_000;

const rule = z.object({
  name: z.string(),
  type: z.string().optional(),
  alerts: z
    .array(z.object({ labels: z.record(z.string(), z.string()), state: z.string() }))
    .nullish(),
});
const reply = z.object({
  status: z.literal("success"),
  data: z.object({ groups: z.array(z.object({ rules: z.array(rule) })).nullish() }),
});
type Rule = z.output<typeof rule>;

/** Fetches the named alerting rules, or returns the reason for failure as a string. */
export async function readRules(
  alerting: Alerting,
  names: readonly string[],
  signal: AbortSignal,
): Promise<readonly Rule[] | string> {
  // Versions that do not know rule_name send every rule.
  const query = new URLSearchParams({ type: "alert" });
  for (const name of new Set(names)) query.append("rule_name[]", name);
  try {
    const answer = reply.safeParse(await queryApi(alerting, `rules?${query.toString()}`, signal));
    if (!answer.success) return "the server at that address is not Prometheus";
    if (!answer.data.data.groups?.length) {
      const all = reply.safeParse(
        await queryApi(alerting, "rules?group_limit=1&exclude_alerts=true", signal),
      );
      if (all.success && !all.data.data.groups?.length)
        return "it has no rules at all; set alerting.prometheus to the server that evaluates them, such as vmalert or Thanos Ruler";
    }
    const rules = (answer.data.data.groups ?? []).flatMap((group) => group.rules);
    return rules.filter(({ name, type }) => type !== "recording" && names.includes(name));
  } catch (error) {
    signal.throwIfAborted();
    return errorLine(error);
  }
}

/**
 * Label changes applied before an alert reaches Alertmanager. The rules API shows the unchanged
 * labels.
 */
export interface Labelling {
  readonly external: Labels;
  /** Relabel rules for each Alertmanager; null if the server does not expose them. */
  readonly routes: readonly (readonly RelabelRule[])[] | null;
}

const configReply = z.object({ data: z.object({ yaml: z.string() }) });
const relabelling = z.object({ alert_relabel_configs: z.array(relabelRule).default([]) });
const config = z.object({
  global: z.object({ external_labels: z.record(z.string(), z.string()).default({}) }),
  alerting: relabelling.extend({ alertmanagers: z.array(relabelling).prefault([{}]) }).prefault({}),
});

export async function readLabelling(alerting: Alerting, signal: AbortSignal): Promise<Labelling> {
  try {
    const { yaml } = configReply.parse(await queryApi(alerting, "status/config", signal)).data;
    const { global, alerting: sending } = config.parse(parse(yaml, { schema: "failsafe" }));
    const routes = sending.alertmanagers.map((own) => [
      ...sending.alert_relabel_configs,
      ...own.alert_relabel_configs,
    ]);
    return { external: global.external_labels, routes };
  } catch {
    // Only Prometheus itself serves its configuration, and access may be restricted.
    signal.throwIfAborted();
    return { external: {}, routes: null };
  }
}

/** The most advanced stage among the alerts that match a selector. */
export function readAlarmStage(
  rules: readonly Rule[],
  { name, matchers }: AlarmSelector,
  { external, routes }: Labelling,
): RuleReading {
  const own = rules.filter((each) => each.name === name);
  if (own.length === 0) return { stage: "noRule" };
  const alerts = own
    .flatMap((each) => each.alerts ?? [])
    .flatMap(({ state, labels: shown }) => {
      const before: Labels = { ...external, alertname: name, ...shown };
      return [before, ...(routes ?? []).map((route) => relabel(before, route))].map((after) => {
        const labels = after ?? before;
        const unmatched = matchers
          .filter(({ label, matches }) => !matches(labels[label] ?? ""))
          .map(({ label }) => label);
        const mayBeAdded =
          routes === null && unmatched.every((label) => labels[label] === undefined);
        return { state, unmatched, mayMatch: after === null || mayBeAdded };
      });
    });
  for (const stage of ["firing", "pending"] as const) {
    const raised = alerts.filter(({ state }) => state === stage);
    if (raised.some(({ unmatched }) => unmatched.length === 0)) return { stage };
    const label = raised.find(({ mayMatch }) => mayMatch)?.unmatched[0];
    if (label !== undefined)
      return {
        stage: "unread",
        why: `${name} is raised, but the rules API does not show its label "${label}"; remove that label from the objective`,
      };
  }
  return { stage: "quiet" };
}

async function queryApi(
  { prometheus, tokenFile, caFile }: Alerting,
  path: string,
  signal: AbortSignal,
): Promise<unknown> {
  const url = new URL(`${prometheus.replace(/\/+$/, "")}/api/v1/${path}`);
  return parseJson(await getText({ url, tokenFile, caFile, deadlineMs: DEADLINE_MS }, signal));
}
