// Compares a metric with its limit and reports the result with the underlying figures. Pure.
import type { Finding } from "../../core/assertion.ts";
import { inOne, recorded } from "../../core/records/recorded.ts";
import { some } from "../../text/lists.ts";
import { type Message, say, type Text } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import { formatMetric } from "../../util/metrics/limits.ts";
import { type Answer, answerOf, type Figures, spansOf } from "./figures.ts";
import { type MetricQuestion, WINDOW } from "./question.ts";
import type { Looked, Queried } from "./read.ts";

type Verdict = "holds" | "fails" | "unclear";
interface Manner {
  /** Extra notes to append to the finding. */
  readonly notes: readonly Text[];
  readonly stopping: boolean;
}
interface Judged {
  readonly name: string;
  readonly answer: Answer;
  readonly verdict: Verdict;
}

/** `now` is the latest reading. `inRun` means there was a reading at the start of the run, and `stopping` that this is a stop condition. */
export function judgeMetric(
  question: MetricQuestion,
  looks: ReadonlyMap<string, readonly Figures[]>,
  now: Looked,
  { inRun, stopping }: { readonly inRun: boolean; readonly stopping: boolean },
): Finding {
  const silent = [...now].flatMap(([name, found]) => ("why" in found ? [{ name, ...found }] : []));
  const why = some(silent.map(({ name, why: items }) => say`${name}: ${items}`));
  const { taken, source, what } = question;
  if (now.size === 0 && looks.size === 0) {
    const who = source.kind === "component" ? (source.process ?? source.component) : source.url;
    return unclear(say`${what} cannot be read: this cluster has no ${who}, or Firedrill does not get to it`);
  }
  const isMissing = silent.some(({ isAbsent }) => isAbsent === true);
  if (looks.size === 0)
    return unclear(
      inOne(
        say`${what} cannot be read: ${why}`,
        ...(isMissing ? [say`if it appears only with its first count, say absentIsZero: true`] : []),
      ),
    );
  if (!inRun && taken.kind !== "value") {
    if (silent.length > 0) return unclear(say`${what} cannot be read everywhere: ${why}`);
    return {
      ok: true,
      ...recorded("observed", say`${what} can be read (${some([...looks.keys()], 5)}); judged from the start of the run`),
    };
  }
  const judged = [...looks].flatMap(([name, each]): readonly Judged[] => {
    const answer = answerOf(each, taken);
    return answer === null ? [] : [{ name, answer, verdict: verdictOf(answer, question.limit) }];
  });
  const evidence: Json = Object.fromEntries([...looks].map(([name, each]) => [name, evidenceOf(each, taken)]));
  const notes: readonly Message[] = silent.length === 0 ? [] : [say`not read at the end: ${why}`];
  if (judged.length === 0) return { ...unclear(inOne(say`${what}: nothing was counted during the drill`, ...notes)), evidence };
  return { ...decide(judged, question, { notes, stopping }), evidence };
}

/** `seconds` is null outside a run, where a query over the run's duration has no answer yet. */
export function judgeQuery(question: MetricQuestion, query: string, found: Queried, seconds: number | null, stopping: boolean): Finding {
  if ("why" in found) return unclear(say`the query cannot be judged: ${found.why}`);
  if (seconds === null && query.includes(WINDOW)) {
    return { ok: true, ...recorded("observed", say`Prometheus answers the query; judged from the start of the run`) };
  }
  const evidence: Json = found.map(({ series, value }) => ({ series, value: String(value) }));
  if (found.length === 0) {
    return { ...unclear(say`the query found nothing, which shows nothing; where that means 0, add "or vector(0)" to it`), evidence };
  }
  const judged = found.map(({ series, value }): Judged => {
    const answer = { value, beyond: false, count: null };
    return { name: series, answer, verdict: verdictOf(answer, question.limit) };
  });
  return { ...decide(judged, question, { notes: [], stopping }), evidence };
}

/** The worst result decides. For a stop condition, that is the one closest to stopping the run. */
function decide(judged: readonly Judged[], { limit, unit, what }: MetricQuestion, { notes, stopping }: Manner): Finding {
  const order: readonly Verdict[] = stopping ? ["holds", "unclear", "fails"] : ["fails", "unclear", "holds"];
  const sign = (limit.is === "below") === stopping ? 1 : -1;
  const [worst] = judged.toSorted(
    (a, b) => order.indexOf(a.verdict) - order.indexOf(b.verdict) || sign * (a.answer.value - b.answer.value) || 0,
  );
  if (worst === undefined) return unclear(say`${what} shows nothing`);
  const { value, beyond, count } = worst.answer;
  const figure = formatMetric(value, unit);
  const said: Text = Number.isNaN(value) ? say`not a number` : beyond ? say`more than ${figure}{@value}` : figure;
  const placed: Text = worst.name === "" ? said : say`${said} on ${worst.name}{@value}`;
  const seen: Text = count === null ? placed : say`${placed} (${Math.round(count)} counted)`;
  const judgement: Message =
    limit.is === "below"
      ? say`${what}: ${seen}; limit: below ${formatMetric(limit.value, unit)}`
      : say`${what}: ${seen}; limit: above ${formatMetric(limit.value, unit)}`;
  return {
    ok: worst.verdict === "holds",
    ...recorded("observed", inOne(judgement, ...notes)),
    ...(worst.verdict === "unclear" ? { unclear: true } : {}),
  };
}

function verdictOf({ value, beyond }: Answer, { is, value: limit }: MetricQuestion["limit"]): Verdict {
  if (Number.isNaN(value)) return "unclear";
  if (beyond && value < limit) return "unclear";
  if (is === "below") return !beyond && value < limit ? "holds" : "fails";
  return beyond || value > limit ? "holds" : "fails";
}

/** Two readings per process lifetime; the verdict is based on their difference. */
function evidenceOf(looks: readonly Figures[], taken: MetricQuestion["taken"]): Json {
  if (taken.kind === "value") return looks.at(-1) ?? null;
  return spansOf(looks).map(({ from, to }) => ({ from, to }));
}

function unclear(seen: Message): Finding {
  return { ok: false, unclear: true, ...recorded("observed", seen) };
}
