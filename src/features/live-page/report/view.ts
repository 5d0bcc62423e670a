// The changing regions of the live page, by element id. Pure, and the same for every viewer.

import { STATUS_TEXT } from "../../../core/records/drill-status.ts";
import type { Remark } from "../../../core/records/remark.ts";
import { collect } from "../../../measure/fold/collect.ts";
import { environmentWord } from "../../../report/format.ts";
import { type Markup, markup, NOTHING } from "../../../report/html/markup.ts";
import { STATUS_SIGN } from "../../../report/opening/many-runs.ts";
import { progressLine } from "../../../report/progress/progress.ts";
import { storedEnglish } from "../../../text/layout.ts";
import { type Language, say, type Text } from "../../../text/say.ts";
import type { FoldedExercise } from "../../exercises/core/records/exercise-record.ts";
import { exerciseEnvironment } from "../../exercises/report/summary.ts";
import { isAmendment } from "../../runbooks/measure/answers.ts";
import { describeAmendment } from "../../runbooks/report/progress.ts";
import { traceSites } from "../../sites/measure/fold.ts";
import { drawSites } from "../../sites/report/svg.ts";
import { drawAssessments, drawDoubt, drawRunbooks } from "./amend.ts";
import { drawProbes } from "./chart.ts";
import { drawClocks } from "./clocks.ts";
import { findEvents, isConcealed, isOver, type LiveRun, WINDOW_MS } from "./run.ts";
import { banner, drawFaults } from "./status.ts";
import { drawFile, drawHealth, drawStep, stepCard } from "./step.ts";

const MAX_LOG_EVENTS = 80;
/** Other regions show these. */
const UNLOGGED = new Set([
  "site.answered",
  "runbook.asked",
  "runbook.corrected",
  "runbook.assessed",
  "remark",
]);

export interface LiveExercise {
  readonly record: FoldedExercise;
  readonly notes: readonly (Remark & { readonly at: string })[];
  /** The drill that waits for go or skip. */
  readonly asked: { readonly drill: number; readonly key: string } | null;
}

export interface LiveView {
  /** The newest run, which may be over. */
  readonly run: LiveRun | null;
  readonly exercise: LiveExercise | null;
  readonly isBlind: boolean;
  readonly isStopping: boolean;
}

export function drawRegions(
  view: LiveView,
  monoMs: number,
  language: Language,
): Readonly<Record<string, Markup>> {
  const { run } = view;
  const running = run === null || isOver(run) ? null : run;
  const drawCurrentStep = (): Markup => {
    if (view.isStopping) return stepCard("", say`Stopping and undoing`);
    return running === null ? drawNextDrill(view) : drawStep(running);
  };
  return {
    head: drawHead(view),
    faults: run === null ? banner("none", say`No drill has started yet.`) : drawFaults(run),
    clocks: running === null ? NOTHING : drawClocks(running, monoMs - running.started.monoAnchorMs),
    doubt: running === null || view.isStopping ? NOTHING : drawDoubt(running),
    step: drawCurrentStep(),
    assessments: running === null ? NOTHING : drawAssessments(running),
    probes:
      running === null || findEvents(running, "probes.stopped").length > 0
        ? markup`<p>${say`No probe is running.`}</p>`
        : markup`${drawProbes(running, drawHealth(running))}${drawLiveSites(running, monoMs)}`,
    runbook: running === null ? NOTHING : drawRunbooks(running),
    file: running === null ? NOTHING : drawFile(running),
    drills: drawDrills(view),
    notes: drawNotes(view),
    log: run === null || isConcealed(run) ? NOTHING : drawLog(run, language),
  };
}

function drawLiveSites(run: LiveRun, monoMs: number): Markup {
  if (run.started.sites === undefined || isConcealed(run)) return NOTHING;
  const toMs = monoMs - run.started.monoAnchorMs;
  return drawSites(traceSites(collect(run.events), toMs), {
    fromMs: Math.max(0, toMs - WINDOW_MS),
    toMs,
  });
}

function drawHead({ run, exercise, isBlind }: LiveView): Markup {
  const head = (
    title: Text,
    { type, name }: { readonly type: string; readonly name: string },
    environment: Text,
  ): Markup =>
    markup`<h1>${title}</h1><p class="top"><span>${type}:${name}</span> <span class="tag">${environment}</span></p>`;
  if (exercise !== null) {
    const { title, target } = exercise.record;
    return head(isBlind ? say`Blind drill` : title, target, exerciseEnvironment(target));
  }
  if (run === null) return markup`<h1>Firedrill</h1>`;
  const { playbook, target } = run.started;
  return head(
    isConcealed(run) ? say`Blind drill` : storedEnglish(playbook.title),
    target,
    environmentWord(target),
  );
}

function drillTitle(
  { run, isBlind }: LiveView,
  { drill, title, run: counted }: FoldedExercise["drills"][number],
): Text {
  const isRevealed =
    counted !== null || (run?.started.exercise?.drill === drill && !isConcealed(run));
  return isBlind && !isRevealed ? say`Blind drill` : title;
}

function drawNextDrill(view: LiveView): Markup {
  const { asked, record } = view.exercise ?? {};
  const next = record?.drills.find(({ drill }) => drill === asked?.drill);
  if (asked == null || next === undefined) return stepCard("", say`Waiting for the cluster`);
  return stepCard(asked.key, say`Start drill ${next.drill}: ${drillTitle(view, next)}?`, NOTHING, {
    go: say`Go`,
    skip: say`Skip`,
  });
}

function drawDrills(view: LiveView): Markup {
  const { run, exercise } = view;
  if (exercise === null) return NOTHING;
  const current = run === null || isOver(run) ? exercise.asked?.drill : run.started.exercise?.drill;
  const items = exercise.record.drills.map((each) => {
    const { drill, status } = each;
    const result =
      drill !== current &&
      status !== "not run" &&
      markup` <b class="${status}">${STATUS_SIGN[status]} ${STATUS_TEXT[status]}</b>`;
    return markup`<li aria-current="${String(drill === current)}">${drillTitle(view, each)}${result}</li>`;
  });
  return markup`<h2>${say`Drills`}</h2><ol>${items}</ol>`;
}

interface Note extends Omit<Remark, "text"> {
  readonly at: string;
  readonly text: Text;
}

function drawNotes({ run, exercise }: LiveView): Markup {
  const ofRun = (run?.events ?? []).flatMap((event): readonly Note[] => {
    const { type, data, ts: at } = event;
    if (isAmendment(event)) return [{ at, kind: "note", text: describeAmendment(event), by: "" }];
    if (type === "remark") return [{ at, ...data }];
    return type === "runbook.answered" && data.note !== undefined && data.by !== "firedrill"
      ? [{ at, kind: "note" as const, text: data.note, by: data.by }]
      : [];
  });
  const notes = [...(exercise?.notes ?? []), ...ofRun].toSorted((a, b) => a.at.localeCompare(b.at));
  return markup`${notes.map(
    ({ at, kind, by, text }) =>
      markup`<p class="prose"><small>${at.slice(11, 19)}</small> ${kind === "decision" && markup`<span class="tag">${say`Decision`}</span> `}<b>${by}</b> ${text}</p>`,
  )}`;
}

function drawLog({ events }: LiveRun, language: Language): Markup {
  const lines: Markup[] = [];
  for (const event of events.toReversed()) {
    const line = UNLOGGED.has(event.type) ? null : progressLine(event, language);
    if (line === null) continue;
    lines.unshift(
      markup`<p id="e${event.seq}" class="${line.kind === "bad" && "missed"}"><small>${event.ts.slice(11, 19)}</small> ${line.text}</p>`,
    );
    if (lines.length === MAX_LOG_EVENTS) break;
  }
  return markup`<h2>${say`Events`}</h2><div class="newest-first">${lines}</div>`;
}
