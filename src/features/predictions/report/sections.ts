// The page's sections for a prediction: every loss with its room, and workloads against losses.

import {
  type Block,
  figure,
  paragraph,
  type Section,
  section,
  table,
  unfold,
  withNote,
} from "../../../report/document/model.ts";
import { type Markup, markup } from "../../../report/html/markup.ts";
import { joinTexts } from "../../../text/lists.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import type { Answer, PredictedLoss, Prediction, WorkloadPrediction } from "../core/records.ts";
import { countAnswers, sortWorstFirst } from "./order.ts";
import {
  ANSWER_TEXT,
  describeAnswer,
  describeOutlook,
  describeRoom,
  nameLoss,
  summarizeLoss,
} from "./words.ts";

type Loss = PredictedLoss<Text>;

const MAX_COLUMNS = 24;
const MAX_ROWS = 60;
const MAX_OPEN_LOSSES = 8;

const SIGN: Readonly<Record<Answer, string>> = {
  down: "✗",
  short: "−",
  blocks: "■",
  "needs-nodes": "+",
  rescheduled: "↻",
  evicted: "↓",
  unknown: "?",
  degraded: "·",
};

export const PREDICTION_STYLE = `
.scroll{overflow-x:auto;position:relative}
.matrix .only-read{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}
.matrix{width:auto;border-collapse:separate;border-spacing:2px}
.matrix th,.matrix td{border:0;padding:.15rem .4rem;font-size:.86rem}
.matrix thead th{vertical-align:bottom;text-align:center;white-space:nowrap}
.matrix thead span{writing-mode:vertical-rl}
.matrix thead th:first-child{text-align:left;padding-left:0}
.matrix tbody th{font-weight:400;white-space:nowrap;padding-left:0}
.matrix td{text-align:center;min-width:2.1rem;white-space:nowrap;background:var(--panel)}
.legend{list-style:none;padding:0;display:flex;flex-wrap:wrap;gap:.1rem 1rem;max-width:none;font-size:.86rem}
.legend b{display:inline-block;min-width:1.5rem;text-align:center;background:var(--panel)}
.matrix .is-down,.legend .is-down{background:var(--missed);color:var(--paper);font-weight:700}
.matrix :is(.is-short,.is-blocks),.legend :is(.is-short,.is-blocks){background:var(--fault)}
.matrix :is(.is-needs-nodes,.is-rescheduled,.is-evicted),.legend :is(.is-needs-nodes,.is-rescheduled,.is-evicted){background:var(--repair)}
.matrix .is-degraded,.legend .is-degraded{background:var(--settle)}
`;

export function predictionSections(
  { losses }: Prediction<Text>,
  showsAll: boolean,
): readonly Section[] {
  const more = losses.slice(MAX_OPEN_LOSSES);
  const rest = showsAll
    ? unfold(say`${more.length} more{@losses}`, lossTable(more))
    : paragraph(say`and ${more.length} more: --all lists them`);
  return [
    section("matrix", say`What each loss would do`, [figure(markup`${matrix(losses)}`)]),
    section("losses", say`Worst first, with the room that is left`, [
      lossTable(losses.slice(0, MAX_OPEN_LOSSES)),
      more.length > 0 && rest,
    ]),
  ];
}

function lossTable(losses: readonly Loss[]): Block {
  return table({
    caption: say`Worst first, with the room that is left`,
    captionHidden: true,
    columns: [
      { title: say`Scenario{@loss}` },
      { title: say`Workloads` },
      { title: say`Room left`, numeric: true },
    ],
    rows: losses.map((loss) => [
      loss.by === "node"
        ? nameLoss(loss)
        : withNote(nameLoss(loss), say`${counted(loss.nodes.length, "node")}`),
      loss.effects.length === 0
        ? summarizeLoss(loss)
        : withNote(
            summarizeLoss(loss),
            joinTexts(
              loss.effects.map(({ text }) => text),
              ";",
            ),
          ),
      describeRoom(loss),
    ]),
  });
}

function matrix(losses: readonly Loss[]): readonly (Markup | false)[] {
  const columns = losses.slice(0, MAX_COLUMNS);
  const byWorkload = Map.groupBy(
    losses.flatMap(({ workloads }) => workloads),
    ({ workload }) => workload,
  );
  if (byWorkload.size === 0) return [];
  const rows = sortWorstFirst([...byWorkload], ([, own]) => countAnswers(own)).slice(0, MAX_ROWS);
  const lookups = columns.map(
    ({ workloads }) => new Map(workloads.map((each) => [each.workload, each])),
  );
  const head = columns.map((loss) => markup`<th scope="col"><span>${nameLoss(loss)}</span></th>`);
  const body = rows.map(
    ([name]) =>
      markup`<tr><th scope="row">${name}</th>${lookups.map((own) => cell(own.get(name)))}</tr>\n`,
  );
  const legend = (Object.keys(SIGN) as Answer[]).map(
    (answer) =>
      markup`<li><b class="is-${answer}" aria-hidden="true">${SIGN[answer]}</b> ${ANSWER_TEXT[answer]}</li>`,
  );
  const title = say`What each loss would do`;
  return [
    markup`<ul class="legend">${legend}<li>${say`(in brackets): may happen`}</li></ul>
<div class="scroll" role="region" tabindex="0" aria-label="${say`Workloads`}"><table class="matrix"><caption class="only-read">${title}</caption>
<thead><tr><th scope="col">${say`Workload`}</th>${head}</tr></thead><tbody>
${clusterRow(columns)}${body}</tbody></table></div>\n`,
    (columns.length < losses.length || rows.length < byWorkload.size) &&
      markup`<p>${say`These are the worst ${rows.length} of ${byWorkload.size} affected workloads, and the worst ${columns.length} of ${losses.length} scenarios. --json has them all.`}</p>`,
  ];
}

function clusterRow(losses: readonly Loss[]): Markup | false {
  if (losses.every(({ effects }) => effects.length === 0)) return false;
  const cells = losses.map(({ effects }) => {
    if (effects.length === 0) return cell(undefined);
    const answer = effects.some(({ isLasting }) => isLasting) ? "down" : "rescheduled";
    const text = joinTexts(
      effects.map((effect) => effect.text),
      ";",
    );
    return signCell(
      answer,
      effects.some(({ isCertain }) => isCertain),
      text,
      text,
    );
  });
  return markup`<tr><th scope="row"><b>${say`Control plane, DNS and webhooks`}</b></th>${cells}</tr>\n`;
}

function cell(predicted: WorkloadPrediction<Text> | undefined): Markup {
  if (predicted === undefined)
    return markup`<td><span class="only-read">${ANSWER_TEXT.unaffected}</span></td>`;
  const { answer, isCertain } = predicted;
  return signCell(answer, isCertain, describeAnswer(predicted), describeOutlook(predicted));
}

function signCell(answer: Answer, isCertain: boolean, label: Text, details: Text): Markup {
  const sign = isCertain || answer === "unknown" ? SIGN[answer] : `(${SIGN[answer]})`;
  return markup`<td class="is-${answer}" title="${details}"><span aria-hidden="true">${sign}</span><span class="only-read">${label}</span></td>`;
}
