// A live board for screen sharing: active faults and their age, the next drill, and how to stop.

import { STATUS_TEXT } from "../../../core/records/drill-status.ts";
import type { RunEvent } from "../../../core/records/event.ts";
import { changesCluster } from "../../../measure/fold/steps.ts";
import { cutColumns } from "../../../report/columns.ts";
import { plainText } from "../../../report/html/escape.ts";
import { STATUS_SIGN } from "../../../report/opening/many-runs.ts";
import { followPhases, isNeeded } from "../../../report/progress/phases.ts";
import { progressLine } from "../../../report/progress/progress.ts";
import { liveStrips } from "../../../report/run/strips.ts";
import { concat, joinDetails, storedEnglish } from "../../../text/layout.ts";
import { joinNames } from "../../../text/lists.ts";
import { type Language, messageText, say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import { styled } from "../../../util/terminal-text.ts";
import type { FoldedExercise } from "../core/records/exercise-record.ts";
import { clockTime, exerciseEnvironment } from "./summary.ts";

/** Keeps the board within 24 lines. */
const MAX_DRILLS = 7;
const STYLE = { plain: "0", title: "1", broken: "1;31", whole: "32", soft: "2" };

export interface Board {
  readonly event: (event: RunEvent) => void;
  /** Replaces the status line. */
  readonly notify: (text: Text) => void;
  readonly lines: (
    record: FoldedExercise,
    now: Date,
    terminal: { readonly columns: number; readonly color: boolean },
  ) => readonly string[];
}

type Line = readonly [style: keyof typeof STYLE, text: Text];

export function stopInstructions(hasLease: boolean): readonly Text[] {
  return [
    say`To stop and undo: Ctrl-C, or firedrill stop`,
    ...(hasLease
      ? [say`Remotely: ${"kubectl -n kube-system annotate lease firedrill firedrill.dev/stop="}`]
      : []),
  ];
}

export function exerciseBoard(language: Language, hasLease: boolean): Board {
  const faults = new Map<string, { readonly what: Text; readonly since: string }>();
  let strips = liveStrips(language);
  const phases = followPhases();
  let running: number | null = null;
  let isRecovering = false;
  let doing: Text = "";
  const brokenLines = (record: FoldedExercise, now: Date): readonly Line[] => {
    if (faults.size === 0)
      return [
        isRecovering
          ? ["title", say`No fault is in place. Measuring the recovery.`]
          : ["whole", say`No fault is in place.`],
      ];
    return [...faults.values()].flatMap(({ what, since }): Line[] => {
      const lasted = formatDuration(
        Math.max(1, Math.round((now.getTime() - Date.parse(since)) / 1000)) * 1000,
      );
      return [
        ["broken", say`BROKEN NOW: ${what}`],
        ["broken", concat`  ${say`for ${lasted}, since ${clockTime(since, record)} UTC`}`],
      ];
    });
  };
  return {
    notify: (text) => {
      doing = text;
    },
    event: (event) => {
      const { type, data, ts } = event;
      strips.event(event);
      const [title, line] = [phases.event(event), progressLine(event, language)];
      doing = line !== null && isNeeded(event, line) ? line.text : (title ?? doing);
      if (type === "run.started") running = data.exercise?.drill ?? null;
      if (
        type === "step.intent" &&
        changesCluster([...data.breaks, ...data.recovers], data.victims)
      ) {
        const name = storedEnglish(data.name);
        faults.set(data.step, {
          what: data.victims.length === 0 ? name : say`${name} (${joinNames(data.victims)})`,
          since: ts,
        });
        isRecovering = true;
      }
      if (type === "step.settled" || (type === "step.undone" && data.verified))
        faults.delete(data.step);
      if (type === "run.sealed")
        [running, isRecovering, strips] = [null, false, liveStrips(language)];
    },
    lines: (record, now, { columns, color }) => {
      const { drills, target } = record;
      const next = drills.find(
        ({ drill, run, status }) => drill !== running && run === null && status !== "skipped",
      );
      const from = Math.max(
        0,
        Math.min((running ?? next?.drill ?? drills.length) - 4, drills.length - MAX_DRILLS),
      );
      const notes = record.timeline.filter(({ kind }) => kind !== "event").slice(-1);
      const lines: readonly Line[] = [
        [
          "title",
          concat`${target.type}:${target.name} (${exerciseEnvironment(target)}) · ${record.title}`,
        ],
        ["plain", ""],
        ...drills.slice(from, from + MAX_DRILLS).map(({ drill, title, status }): Line => {
          const name = concat`${drill}/${drills.length} ${title}`;
          if (drill === running) return ["title", concat`▶ ${name}`];
          return status === "not run"
            ? ["soft", concat`  ${name}`]
            : ["plain", concat`${STATUS_SIGN[status]} ${name} · ${STATUS_TEXT[status]}`];
        }),
        ["plain", ""],
        ...brokenLines(record, now),
        ...strips.lines(columns).map((line): Line => ["plain", `  ${line}`]),
        ["soft", concat`  ${joinDetails([doing, phases.timeLeft() ?? false])}`],
        ["plain", ""],
        ["plain", say`Next: ${next?.title ?? say`the report`}`],
        ...notes.map(
          ({ at, by, text }): Line => [
            "plain",
            concat`${clockTime(at, record)} ${say`${by ?? ""}: ${text}`}`,
          ],
        ),
        ...stopInstructions(hasLease).map((text): Line => ["soft", text]),
      ];
      return lines.map(([style, text]) => {
        const line = cutColumns(
          plainText(messageText(text, language)).replace(/[\n\t]/g, " "),
          columns,
        );
        return color ? styled(STYLE[style], line) : line;
      });
    },
  };
}
