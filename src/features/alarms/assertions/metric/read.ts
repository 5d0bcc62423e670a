// Reads the values for a playbook's `metric` assertion, whose parsed settings are the "question".
// It scrapes the processes, or queries a Prometheus server.
import { z } from "zod";
import { errorLine } from "../../../../core/errors.ts";
import type { MetricsPage } from "../../../../core/target/metrics.ts";
import type { Target } from "../../../../core/target/target.ts";
import { say } from "../../../../text/say.ts";
import { monoMs } from "../../../../util/clock.ts";
import { ownField, parseJson } from "../../../../util/json.ts";
import { MetricsTextError, parseMetrics, type Scrape } from "../../../../util/metrics/text.ts";
import { getText } from "../../../../util/net/http-page.ts";
import {
  extractFigures,
  type Figures,
  hasMetric,
  type ReadFailure,
  wantedNames,
} from "./figures.ts";
import { type MetricQuestion, type MetricSource, WINDOW } from "./question.ts";

const DEADLINE_MS = 10_000;
const MAX_ANSWER_BYTES = 1024 ** 2;

/** Per process, its figures or the reason there are none. */
export type ScrapeResults = ReadonlyMap<string, Figures | ReadFailure>;

/** Reads the pages once. */
export async function scrapeFigures(
  target: Pick<Target, "metrics">,
  question: MetricQuestion,
  signal: AbortSignal,
): Promise<ScrapeResults> {
  const { source } = question;
  const wanted = wantedNames(question);
  const pages =
    source.kind === "component"
      ? await target.metrics(source.component, source.process, signal)
      : [await fetchPage(source, signal)];
  const atMs = monoMs();
  const scrapes = pages.map(
    (page) =>
      [page.process, page.text === null ? toFailure(page) : parsed(page.text, wanted)] as const,
  );
  const isKnown =
    question.absentIsZero ||
    scrapes.some(([, page]) => !("why" in page) && hasMetric(page, question));
  return new Map(
    scrapes.map(([process, page]) => [
      process,
      "why" in page ? page : extractFigures(page, question, atMs, isKnown),
    ]),
  );
}

function toFailure({ why, isRefused }: ReadFailure): ReadFailure {
  return { why, ...(isRefused && { isRefused }) };
}

function parsed(text: string, wanted: (name: string) => boolean): Scrape | ReadFailure {
  try {
    return parseMetrics(text, wanted);
  } catch (error) {
    if (!(error instanceof MetricsTextError)) throw error;
    return { why: error.message };
  }
}

async function fetchPage(
  source: Exclude<MetricSource, { readonly kind: "component" }>,
  signal: AbortSignal,
): Promise<MetricsPage & Pick<ReadFailure, "isRefused">> {
  const url = new URL(source.url);
  try {
    return {
      process: url.host,
      text: await getText({ ...source, url, deadlineMs: DEADLINE_MS }, signal),
      why: null,
    };
  } catch (error) {
    signal.throwIfAborted();
    const isRefused = ownField(error, "code") === "ECONNREFUSED";
    return {
      process: url.host,
      text: null,
      why: errorLine(error),
      ...(isRefused && { isRefused }),
    };
  }
}

const reply = z.object({
  status: z.string(),
  error: z.string().optional(),
  data: z.object({ resultType: z.string(), result: z.unknown() }).optional(),
});
/** A [time, value] pair. */
const point = z.tuple([z.number(), z.string()]);
const vector = z.array(z.object({ metric: z.record(z.string(), z.string()), value: point }));

/** The name and value of each series in a query result, or the reason there is no result. */
export type QueryResult =
  readonly { readonly series: string; readonly value: number }[] | ReadFailure;

/** Runs the query with `seconds` substituted for $window. */
export async function queryPrometheus(
  source: Extract<MetricSource, { readonly kind: "promql" }>,
  seconds: number,
  signal: AbortSignal,
): Promise<QueryResult> {
  const url = new URL(`${source.url.replace(/\/+$/, "")}/api/v1/query`);
  url.searchParams.set(
    "query",
    source.query.replaceAll(WINDOW, `${Math.max(1, Math.round(seconds))}s`),
  );
  let text: string;
  try {
    const request = { ...source, url, deadlineMs: DEADLINE_MS, maxBytes: MAX_ANSWER_BYTES };
    text = await getText(request, signal, [200, 400, 422, 503]);
  } catch (error) {
    signal.throwIfAborted();
    return { why: errorLine(error) };
  }
  const parsed = reply.safeParse(parseJson(text));
  if (!parsed.success) return { why: say`the server at that address is not Prometheus` };
  const { data, error = "no reason given" } = parsed.data;
  if (data === undefined || parsed.data.status !== "success")
    return { why: say`Prometheus rejected the query: ${error}` };
  const scalar = point.safeParse(data.result);
  if (scalar.success) return [{ series: "", value: parseSampleValue(scalar.data[1]) }];
  const series = vector.safeParse(data.result);
  if (!series.success)
    return {
      why: say`the query returns a ${data.resultType}; reduce it to one value per series, for example with rate()`,
    };
  return series.data.map(({ metric, value }) => ({
    series: seriesName(metric),
    value: parseSampleValue(value[1]),
  }));
}

function seriesName(metric: Readonly<Record<string, string>>): string {
  const { __name__: name = "", ...labels } = metric;
  const pairs = Object.entries(labels).map(([label, value]) => `${label}=${JSON.stringify(value)}`);
  return pairs.length === 0 ? name : `${name}{${pairs.join(",")}}`;
}

function parseSampleValue(text: string): number {
  if (/^[+-]?Inf$/.test(text))
    return text.startsWith("-") ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  return Number(text);
}
