// The live terminal view. This is the only importer of listr2, which is used only for drawing, not
// for control flow, signals or rollback.

import { color, Listr } from "listr2";
import type { EventData } from "../../core/records/event.ts";
import { type Language, messageText, say, type Text } from "../../text/say.ts";
import { inertText, ownCodes } from "../../util/terminal-text.ts";
import { cutColumns } from "../columns.ts";
import { oneLine } from "../html/escape.ts";
import { liveStrips } from "../run/strips.ts";
import type { ProgressLine } from "./line.ts";
import { judgePhases, markPhases, newPhase, type Phase, type PhaseMark } from "./phase-marks.ts";
import { followPhases, isNeeded } from "./phases.ts";
import { type Progress, progressLine } from "./progress.ts";

const LINE_MARKS: Partial<Record<ProgressLine["kind"], string>> = { bad: "✗ ", warn: "! " };
const PHASE_MARKS: Readonly<Record<PhaseMark, string>> = {
  done: ownCodes(color.green("✔")),
  over: ownCodes(color.dim("•")),
  doubt: ownCodes(color.yellow("!")),
  failed: ownCodes(color.red("✖")),
};

const REDRAW_EVERY_MS = 250;
/** Ended phases that stay in view during a run. A terminal can't redraw more than its height. */
const MAX_LIVE_PHASES = 6;
/** listr2 cuts through the words of a line that leaves it fewer columns. */
const MARGIN = 6;

interface Terminal {
  readonly write: (text: string) => void;
  readonly columns: number;
}

/** The two fields of listr2's task wrapper that we draw into. */
interface TaskView {
  title: string;
  output: string;
}

/** Draws a task below some lines, and erases both when `done` resolves. */
type DrawLive = (
  above: readonly string[],
  onShown: (view: TaskView) => void,
  done: Promise<void>,
) => Promise<void>;

/**
 * Shows the current phase with its activity and each probe's state. A run's phases are printed for
 * good only after its result, which decides their marks.
 */
export function ttyProgress(
  terminal: Terminal,
  language: Language,
  verbose = false,
  drawLive: DrawLive = drawWithListr,
): Progress {
  let strips = liveStrips(language);
  const follower = followPhases();
  let phases: Phase[] = [];
  let started: EventData<"run.started"> | null = null;
  let live: { view: TaskView | null; last: string; readonly close: () => void } | null = null;
  let drawing: Promise<unknown> = Promise.resolve();
  let drawnAtMs = 0;
  // listr2 writes to the terminal by itself.
  const fit = (line: string): string => cutColumns(inertText(line), terminal.columns - MARGIN);
  const draw = (): void => {
    const [phase, left] = [phases.at(-1), follower.timeLeft()];
    if (live?.view == null || phase === undefined) return;
    live.view.title = fit(
      left === null ? phase.title : `${phase.title} · ${messageText(left, language)}`,
    );
    const lines = [
      ...(live.last === "" ? [] : [fit(live.last)]),
      ...strips.lines(terminal.columns).map(inertText),
    ];
    if (lines.length > 0) live.view.output = lines.join("\n");
  };
  const printPhases = (): void => {
    live?.close();
    const text = phases.map((phase) => `${describePhase(phase)}\n`).join("");
    drawing = drawing.then(() => terminal.write(text));
    [phases, started, live] = [[], null, null];
  };
  const begin = (phase: Phase): void => {
    if (phase.kind === "start") printPhases();
    live?.close();
    const above = phases.slice(-MAX_LIVE_PHASES).map((each) => fit(describePhase(each)));
    const { promise, resolve } = Promise.withResolvers<void>();
    const next: typeof live = { view: null, last: "", close: resolve };
    live = next;
    phases.push(phase);
    const onShown = (view: TaskView): void => {
      [next.view, view.title] = [view, fit(phase.title)];
      draw();
    };
    drawing = drawing.then(() => drawLive(above, onShown, promise));
  };
  const show = ({ kind, text }: ProgressLine): void => {
    if (live === null) begin(newPhase(text, "start"));
    // A failure stays in view until its phase ends.
    else if (kind === "bad" || phases.at(-1)?.mark !== "failed") {
      live.last = `${LINE_MARKS[kind] ?? ""}${text}`;
      draw();
    }
  };
  const print = (text: Text): string => oneLine(messageText(text, language));
  const finish = async (): Promise<void> => {
    // No run began, as when another one holds the lock.
    const last = phases.at(-1);
    if (started === null && last?.mark === "done") last.mark = "over";
    printPhases();
    await drawing;
  };
  let isStarting = false;
  return {
    event: (event) => {
      const { type, data } = event;
      if (type === "run.sealed") strips = liveStrips(language);
      strips.event(event);
      const [title, line] = [follower.event(event), progressLine(event, language, verbose)];
      if (title !== null && !isStarting)
        begin(newPhase(print(title), follower.kind(), "step" in data ? data.step : null));
      isStarting = false;
      if (type === "run.started") started = data;
      markPhases(phases, event, line);
      if (type === "run.finished" && started !== null) judgePhases(phases, started, data);
      if (line !== null && (verbose || isNeeded(event, line))) show(line);
      else if (Math.abs(event.atMs - drawnAtMs) > REDRAW_EVERY_MS) {
        drawnAtMs = event.atMs;
        draw();
      }
    },
    line: ({ kind, text }) => {
      // Creating the cluster and the run's guards are one task.
      isStarting ||= kind === "phase";
      if (kind === "phase") return begin(newPhase(print(say`Start: ${text}`), "start"));
      show({ kind, text: print(text) });
      const phase = phases.at(-1);
      if (kind !== "bad" || phase === undefined) return;
      phase.mark = "failed";
      if (phase.title !== print(text)) phase.problems.push(print(text));
    },
    pause: finish,
    end: finish,
  };
}

function describePhase({ mark, title, problems }: Phase): string {
  return `${PHASE_MARKS[mark]} ${[title, ...problems].join(" - ")}`;
}

async function drawWithListr(...[above, onShown, done]: Parameters<DrawLive>): Promise<void> {
  await new Listr(
    [
      ...above.map((title) => ({ title, task: () => undefined })),
      {
        title: "…",
        rendererOptions: { outputBar: 1 },
        task: (_context: unknown, wrapper: TaskView): Promise<void> => {
          onShown(wrapper);
          return done;
        },
      },
    ],
    {
      concurrent: true,
      registerSignalListeners: false,
      rendererOptions: { clearOutput: true, icon: { COMPLETED: "" } },
    },
  ).run();
}
