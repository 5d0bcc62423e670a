import { z } from "zod";
import { type CheckContext, defineAssertion, type Finding, type Following } from "../../core/assertion.ts";
import { OTHER_SERVER, readSeveral } from "../../core/kube/balanced-metrics.ts";
import { recorded } from "../../core/records/recorded.ts";
import { METRIC_PERMISSIONS } from "../../core/target/metrics.ts";
import { every, monoMs } from "../../util/clock.ts";
import type { Json } from "../../util/json.ts";
import { figures } from "./figures.ts";
import { judgeMetric, judgeQuery } from "./judge.ts";
import { isProblems, type MetricQuestion, metricParams, metricStops, questionOf } from "./question.ts";
import { type Looked, lookAtMetrics, queryPrometheus } from "./read.ts";
import { addLooks, type Looks } from "./readings.ts";

/** Matches the default Prometheus scrape interval in most clusters. Short windows are polled more often. */
const POLL_EVERY_MS = 15_000;
const MIN_EVERY_MS = 2000;
/** Number of readings per window. */
const LOOKS = 5;

/** Each process's readings since the run began. */
const followedLooks = z.strictObject({ startedMs: z.number(), looks: z.record(z.string(), z.array(figures)) });

/** Asserts that a metric is within its limit. */
export const metric = defineAssertion({
  id: "metric",
  title: "A metric is as it should be",
  summary:
    "Reads what etcd, API servers, controller managers, schedulers or kubelets count, any other page of metrics, or a PromQL query, and judges quantiles, shares and rates over the drill's own time: from what was counted since the run began, and not from totals. Without a single observation in that time nothing is shown, and the run is inconclusive. Before the drill it only looks whether the metric is there.",
  needs: [],
  params: metricParams,
  stops: metricStops,
  permissions: (params) => {
    const { source } = questionFrom(params);
    return source.kind === "component" ? METRIC_PERMISSIONS[source.component] : [];
  },
  follow: async ({ target, signal }, params): Promise<Following> => {
    const question = questionFrom(params);
    const startedMs = monoMs();
    const looks: Looks = new Map();
    const ending = new AbortController();
    const lookAgain = async (within: AbortSignal): Promise<void> => {
      addLooks(looks, await lookAtMetrics(target, question, within), question);
    };
    let looking: Promise<void> | null = null;
    let ticking: Disposable | null = null;
    if (question.source.kind !== "promql") {
      await lookAgain(signal);
      const everyMs = question.overMs === null ? POLL_EVERY_MS : Math.min(POLL_EVERY_MS, Math.max(MIN_EVERY_MS, question.overMs / LOOKS));
      ticking = every(everyMs, () => {
        looking ??= lookAgain(ending.signal)
          // A process that can't be read now is retried at the next poll.
          .catch(() => undefined)
          .finally(() => {
            looking = null;
          });
      });
    }
    return {
      seen: (): Json => ({ startedMs, looks: Object.fromEntries(looks) }),
      [Symbol.asyncDispose]: async () => {
        ticking?.[Symbol.dispose]();
        ending.abort();
        await looking;
      },
    };
  },
  check: async (context, params): Promise<Finding> => {
    const question = questionFrom(params);
    return { title: question.title, ...(await look(question, context)) };
  },
});

async function look(question: MetricQuestion, context: CheckContext): Promise<Finding> {
  const { target, signal, stopping = false } = context;
  const followed = followedLooks.safeParse(context.followed);
  const { source } = question;
  if (source.kind === "promql") {
    const seconds = followed.success ? (monoMs() - followed.data.startedMs) / 1000 : null;
    return judgeQuery(question, source.query, await queryPrometheus(source, seconds ?? 60, signal), seconds, stopping);
  }
  const looks: Looks = new Map(followed.success ? Object.entries(followed.data.looks) : []);
  const read = (): Promise<Looked> => lookAtMetrics(target, question, signal);
  const isPaired = (looked: Looked): boolean => addLooks(new Map(looks), looked, question);
  const first = await read();
  const now = isPaired(first) ? first : (await readSeveral(read)).find(isPaired);
  if (now === undefined) return { ok: false, unclear: true, ...recorded("observed", OTHER_SERVER) };
  addLooks(looks, now, question);
  return judgeMetric(question, looks, now, { inRun: followed.success, stopping });
}

function questionFrom(params: z.output<typeof metricParams>): MetricQuestion {
  const question = questionOf(params);
  if (isProblems(question)) throw new Error(question.map(([key, message]) => `${key}: ${message}`).join("; "));
  return question;
}
