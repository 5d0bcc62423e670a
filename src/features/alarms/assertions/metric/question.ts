// Parses the settings of a playbook's `metric` assertion into a "question": which metric to read
// from where, how to aggregate it, and its limit.

import { z } from "zod";
import { duration, hasPassword, webUrl } from "../../../../core/fields.ts";
import { METRIC_COMPONENTS, type MetricComponent } from "../../../../core/target/metrics.ts";
import { cutAtWord } from "../../../../text/cut-at-word.ts";
import { say, type Text } from "../../../../text/say.ts";
import {
  formatMetric,
  inferUnit,
  type MetricUnit,
  parseLimit,
} from "../../../../util/metrics/limits.ts";
import { parseSelector, type Selector } from "../../../../util/metrics/selector.ts";
import { METRIC_RULES, type MetricRule, type MetricRuleName } from "./rules.ts";

/** Query placeholder for the time since the run began. */
export const WINDOW = "$window";

/** Maximum length of a query quoted in a message. */
const MAX_QUERY_LENGTH = 80;

const COUNTER = /_(total|count|sum|bucket)$/;

const limit = z.union([z.number(), z.string().min(1)]);

const fields = z.strictObject({
  use: z
    .enum(Object.keys(METRIC_RULES) as [MetricRuleName, ...MetricRuleName[]])
    .optional()
    .meta({ examples: ["etcd-wal-fsync"] })
    .describe(
      `A preset check. Any other field that you set overrides the preset's value. ${describePresets()}.`,
    ),
  component: z
    .enum(METRIC_COMPONENTS)
    .optional()
    .describe(
      "The component to read metrics from. Each of its processes is checked separately, and the worst result counts.",
    ),
  process: z
    .string()
    .min(1)
    .optional()
    .describe("Only this process of the component, e.g. m1 or apiserver-cp-1."),
  url: webUrl().optional().describe("A metrics URL, read from the runner's machine."),
  metric: z
    .string()
    .min(1)
    .optional()
    .describe(
      'The metric\'s name, with optional PromQL label matchers: apiserver_request_total{code=~"5.."}.',
    )
    .meta({ examples: ["etcd_disk_wal_fsync_duration_seconds"] }),
  quantile: z
    .number()
    .gt(0)
    .lt(1)
    .optional()
    .describe("The quantile of a histogram, such as 0.99."),
  outOf: z.string().min(1).optional().describe("Check the ratio of `metric` to this metric."),
  absentIsZero: z
    .boolean()
    .default(false)
    .describe(
      "Treat a metric that no process exports as 0. Many error counters appear only after the first error.",
    ),
  prometheus: webUrl().optional().describe("A Prometheus server, for `promql`."),
  promql: z
    .string()
    .min(1)
    .optional()
    .describe(
      `A PromQL query. ${WINDOW} expands to the time since the run began, as in rate(x_total[${WINDOW}]). If it returns several series, the worst counts.`,
    ),
  tokenFile: z
    .string()
    .min(1)
    .optional()
    .describe("A file with the bearer token for `url` or `prometheus`."),
  caFile: z
    .string()
    .min(1)
    .optional()
    .describe("A file with the CA certificate for `url` or `prometheus`."),
  below: limit
    .optional()
    .describe(
      'Upper limit, in the metric\'s unit: "10ms", "2GiB", "1%", or a number. For a counter, the limit is a rate per second; to limit its total, use `atMost`.',
    ),
  above: limit.optional().describe("Lower limit. In `stopWhen`, a value above this stops the run."),
  atMost: z
    .number()
    .min(0)
    .optional()
    .describe(
      "The most that a counter may rise during the run, in each process. Restarts and resets are added up.",
    ),
  over: duration()
    .optional()
    .describe("Check only a recent window of this length. Defaults to the whole run.")
    .meta({ examples: ["1m"] }),
});
type MetricParams = z.output<typeof fields>;

export type MetricSource =
  | {
      readonly kind: "component";
      readonly component: MetricComponent;
      readonly process: string | null;
    }
  | (Access & { readonly kind: "url"; readonly url: string })
  | (Access & { readonly kind: "promql"; readonly url: string; readonly query: string });

interface Access {
  readonly tokenFile: string | null;
  readonly caFile: string | null;
}

/** The aggregation applied to the figures. */
export type Aggregation =
  | { readonly kind: "quantile"; readonly quantile: number }
  | { readonly kind: "share"; readonly outOf: Selector }
  /** A counter's increase per second. */
  | { readonly kind: "rate" }
  /** A counter's increase during the run. */
  | { readonly kind: "count" }
  | { readonly kind: "value" };

export interface MetricQuestion {
  /** The expected condition, in a few words. */
  readonly title: Text;
  /** The evaluated quantity, worded as the subject of a sentence. */
  readonly what: Text;
  readonly source: MetricSource;
  readonly selector: Selector;
  readonly taken: Aggregation;
  readonly unit: MetricUnit;
  readonly limit: { readonly is: "below" | "above" | "atMost"; readonly value: number };
  readonly overMs: number | null;
  readonly absentIsZero: boolean;
}

type Problem = readonly [key: keyof MetricParams, message: string];

/** The parameters, validated by `parseQuestion`. */
export const metricParams = fields.superRefine((given, context) => {
  const read = parseQuestion(given);
  if (!isProblems(read)) return;
  for (const [key, message] of read) addProblem(context, key, message);
});

/**
 * The parameters as a stop condition. They need an explicit limit, since a healthy cluster meets
 * the preset one and every run would stop.
 */
export const metricStops = metricParams.superRefine(({ above, below }, context) => {
  if (above !== undefined || below !== undefined) return;
  addProblem(context, "above", "set the threshold that stops the run, for example above: 1s");
});

/** If the key is missing, the message doubles as the suggested fix. */
function addProblem(context: z.RefinementCtx, key: keyof MetricParams, message: string): void {
  context.addIssue({ code: "custom", path: [key], message, params: { advice: message } });
}

/** Returns the parsed question, or all problems with it. */
export function parseQuestion(params: MetricParams): MetricQuestion | readonly Problem[] {
  const problems: Problem[] = [];
  const given = withRule(params);
  const source = resolveSource(given, problems);
  const selector = resolveSelector(
    given.promql === undefined ? given.metric : "promql",
    "metric",
    problems,
  );
  const outOf = given.outOf === undefined ? null : resolveSelector(given.outOf, "outOf", problems);
  if (given.outOf !== undefined && given.quantile !== undefined)
    problems.push(["outOf", "set either quantile or outOf, not both"]);
  if (given.promql !== undefined) {
    for (const key of ["metric", "quantile", "outOf", "over"] as const) {
      if (given[key] !== undefined)
        problems.push([
          key,
          `"${key}" can't be combined with promql; express it in the query instead`,
        ]);
    }
  }
  const taken = chooseAggregation(given, selector, outOf);
  const unit = unitFor(given, selector, taken);
  const limit =
    given.atMost === undefined
      ? resolveLimit(given, unit, problems)
      : resolveCountLimit(params, selector, problems);
  if (problems.length > 0 || source === null || selector === null || limit === null)
    return problems;
  const what = describeQuantity(source, selector, taken);
  const rule = given.use === undefined ? null : METRIC_RULES[given.use];
  const bound = formatMetric(limit.value, unit);
  const title: Text = {
    below: rule?.title ?? say`${what} below ${bound}`,
    above: say`${what} above ${bound}`,
    atMost: say`${what} rises by at most ${bound}`,
  }[limit.is];
  return {
    title,
    what,
    source,
    selector,
    taken,
    unit,
    limit,
    overMs: given.over ?? null,
    absentIsZero: given.absentIsZero,
  };
}

export function isProblems(read: MetricQuestion | readonly Problem[]): read is readonly Problem[] {
  return Array.isArray(read);
}

function describeQuantity(source: MetricSource, selector: Selector, taken: Aggregation): Text {
  if (source.kind === "promql") return cutAtWord(source.query, MAX_QUERY_LENGTH);
  if (taken.kind === "quantile")
    return say`${`p${Number((taken.quantile * 100).toFixed(3))}`} of ${selector.name}`;
  if (taken.kind === "share") return say`${selector.text} out of ${taken.outOf.text}`;
  return taken.kind === "rate" ? say`${selector.text} a second` : selector.text;
}

/** Lists every preset with its limit and the limit's source. */
function describePresets(): string {
  const limits = Object.entries(METRIC_RULES).map(([name, rule]: readonly [string, MetricRule]) => {
    const what = rule.quantile === undefined ? "share" : `p${rule.quantile * 100}`;
    return `${name}: ${what} below ${rule.below} (${rule.source})`;
  });
  return limits.join("; ");
}

/** Fills unset parameters from the preset. */
function withRule(given: MetricParams): MetricParams {
  if (given.use === undefined) return given;
  const { component, metric, quantile, outOf, below }: MetricRule = METRIC_RULES[given.use];
  const where = given.url === undefined ? { component } : {};
  const own = {
    ...where,
    metric,
    ...(quantile === undefined ? {} : { quantile }),
    ...(outOf === undefined ? {} : { outOf }),
  };
  return { ...own, ...(given.above === undefined ? { below } : {}), ...given };
}

function resolveSource(given: MetricParams, problems: Problem[]): MetricSource | null {
  const {
    component,
    process,
    url,
    prometheus,
    promql,
    tokenFile = null,
    caFile = null,
    use,
  } = given;
  const sourceCount = [component, url, prometheus].filter((way) => way !== undefined).length;
  for (const key of ["url", "prometheus"] as const) {
    if (given[key] !== undefined && hasPassword(given[key])) {
      problems.push([
        key,
        "a password in the URL would appear in every report; use tokenFile instead",
      ]);
    }
  }
  if (promql !== undefined && prometheus === undefined)
    problems.push(["promql", "promql needs a server; add prometheus: http://…"]);
  else if (prometheus !== undefined && promql === undefined)
    problems.push(["prometheus", "prometheus needs a query; add promql"]);
  else if (sourceCount !== 1)
    problems.push([
      use === undefined ? "component" : "use",
      "give one of component, url and prometheus",
    ]);
  if (process !== undefined && component === undefined)
    problems.push(["process", '"process" also needs "component"']);
  if (component !== undefined) return { kind: "component", component, process: process ?? null };
  if (url !== undefined) return { kind: "url", url, tokenFile, caFile };
  return prometheus === undefined || promql === undefined
    ? null
    : { kind: "promql", url: prometheus, query: promql, tokenFile, caFile };
}

function resolveSelector(
  text: string | undefined,
  key: "metric" | "outOf",
  problems: Problem[],
): Selector | null {
  const read = text === undefined ? "name the metric" : parseSelector(text);
  if (typeof read !== "string") return read;
  problems.push([
    key,
    text === undefined ? read : `"${text}" is not a valid metric selector: ${read}`,
  ]);
  return null;
}

function chooseAggregation(
  { quantile, promql, atMost }: MetricParams,
  selector: Selector | null,
  outOf: Selector | null,
): Aggregation {
  if (atMost !== undefined) return { kind: "count" };
  if (quantile !== undefined) return { kind: "quantile", quantile };
  if (outOf !== null) return { kind: "share", outOf };
  return promql === undefined && COUNTER.test(selector?.name ?? "")
    ? { kind: "rate" }
    : { kind: "value" };
}

function unitFor(
  { promql }: MetricParams,
  selector: Selector | null,
  { kind }: Aggregation,
): MetricUnit {
  if (promql !== undefined || selector === null) return "any";
  if (kind === "share") return "share";
  if (kind === "count") return "number";
  const unit = inferUnit(selector.name);
  // Seconds per second is a plain number: the count of busy CPUs.
  return kind === "rate" && unit !== "bytes" ? "number" : unit;
}

function resolveCountLimit(
  given: MetricParams,
  selector: Selector | null,
  problems: Problem[],
): MetricQuestion["limit"] {
  const others = (["below", "above", "use", "quantile", "outOf", "promql", "over"] as const).filter(
    (key) => given[key] !== undefined,
  );
  for (const key of others)
    problems.push([key, `"${key}" can't be combined with atMost, which counts over the whole run`]);
  // A gauge that stays far above the limit would pass, because it doesn't rise.
  if (others.length === 0 && selector !== null && !COUNTER.test(selector.name))
    problems.push([
      "atMost",
      `atMost needs a counter, whose name ends in _total, _count, _sum or _bucket; limit the value of ${selector.name} with below`,
    ]);
  return { is: "atMost", value: given.atMost ?? 0 };
}

function resolveLimit(
  given: MetricParams,
  unit: MetricUnit,
  problems: Problem[],
): MetricQuestion["limit"] | null {
  const is = given.above === undefined ? "below" : "above";
  const text = given[is];
  if (text === undefined || (given.below !== undefined && given.above !== undefined)) {
    problems.push(["below", "give one limit: below or above, or atMost for a counter"]);
    return null;
  }
  const value = parseLimit(text, unit);
  if (typeof value === "number") return { is, value };
  problems.push([is, value]);
  return null;
}
