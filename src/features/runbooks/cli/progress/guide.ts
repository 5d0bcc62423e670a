// Guides people through a runbook at the runner's terminal.

import type { Display } from "../../../../app/display.ts";
import type { Io } from "../../../../app/io.ts";
import type { RunEvent } from "../../../../core/records/event.ts";
import type { RunStarted } from "../../../../core/records/run-started.ts";
import { plainText } from "../../../../report/html/escape.ts";
import type { Progress } from "../../../../report/progress/progress.ts";
import { messageText, type Text } from "../../../../text/say.ts";
import { findOpenDoubt } from "../../measure/credit.ts";
import { collectRunbooks, isRunbookEvent } from "../../measure/facts.ts";
import { blindProgress } from "../../report/progress/blind.ts";
import { doubtLines, guideLines, type HandOver } from "../../report/progress/stage.ts";
import { withoutTitle } from "../../report/select.ts";
import { contentLines } from "../../report/text.ts";
import { prompt, type Topic } from "./runbook-prompt.ts";

/** Besides a runbook's own events, these decide whether a prompt is open. */
const TURNING_POINTS = new Set(["plan.resolved", "probes.stopped", "aborted", "run.finished"]);

/**
 * Adds the runbook's steps and prompts to a run's progress. `log` must only append lines: a display
 * that redraws would wipe the step, the prompt, and text that is selected for copying.
 */
export function guideRunbooks(
  io: Io,
  log: Progress,
  { json, quiet, blind, language }: Display,
): Progress {
  if (json === true) return log;
  const progress = blind === true ? blindProgress(log) : log;
  const print = (lines: readonly Text[]): void => {
    for (const line of lines) {
      const text = plainText(messageText(line, language));
      // Code and tables come as several lines, which wrapping would spoil.
      io.stdout.write(`${text}\n`, text.includes("\n"));
    }
  };
  let run: RunStarted | undefined;
  let events: RunEvent[] = [];
  let handOver: HandOver | undefined;
  let topic: Topic | null = null;
  let open = new AbortController();
  let asking = Promise.resolve();
  const showFile = (): void => print(["", ...contentLines(handOver?.data.content ?? []), ""]);
  const updatePrompt = (): void => {
    const next = findTopic(events);
    if (JSON.stringify(next) === JSON.stringify(topic)) return;
    topic = next;
    open.abort();
    if (next === null || run === undefined || io.isUnattended === true) return;
    open = new AbortController();
    const [terminal, { signal }] = [{ io, run, events, language, showFile }, open];
    // A withdrawn prompt closes late, and would take the next one's input.
    asking = asking.then(() => prompt(terminal, next, signal));
  };
  return {
    line: progress.line,
    event: (event) => {
      const { type, data } = event;
      if (type === "run.started") [run, events] = [data, []];
      if (type === "runbook.started")
        handOver = blind === true ? { ...event, data: withoutTitle(data) } : event;
      if (isRunbookEvent(event) || TURNING_POINTS.has(type)) {
        events.push(event);
        updatePrompt();
      }
      progress.event(event);
      if (type === "runbook.doubted") print(doubtLines(event, collectRunbooks(events)));
      if (handOver === undefined) return;
      if (handOver.data.by === "people" || (quiet !== true && blind !== true))
        print(guideLines(handOver, event));
    },
    end: async () => {
      open.abort();
      await progress.end();
    },
  };
}

/** Null while the terminal should not prompt. */
function findTopic(events: readonly RunEvent[]): Topic | null {
  const has = (wanted: RunEvent["type"]): boolean => events.some(({ type }) => type === wanted);
  const runbooks = collectRunbooks(events).filter(({ started }) => started.by === "people");
  const latest = runbooks.at(-1);
  if (latest === undefined || has("aborted") || has("run.finished")) return null;
  const doubt = findOpenDoubt(runbooks)?.data;
  if (latest.ended !== null) {
    // A manual step and its undo ask at this terminal too.
    const isShared = events.some(
      ({ type, data }) =>
        type === "plan.resolved" && data.plan.steps.some(({ drill }) => drill === "manual"),
    );
    return isShared && !has("probes.stopped") ? null : { doubt };
  }
  const last = latest.events.findLast(
    (event) => event.type === "runbook.asked" || event.type === "runbook.answered",
  );
  if (last?.type === "runbook.asked") return { question: last.data, doubt };
  return last?.data.stage === latest.started.steps.length ? { doubt } : null;
}
