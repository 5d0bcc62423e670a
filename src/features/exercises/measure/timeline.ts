// Chronology of an exercise: sessions, drills, answers, notes and decisions.

import { STATUS_TEXT } from "../../../core/records/drill-status.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { storedEnglish } from "../../../text/layout.ts";
import { say, type Text } from "../../../text/say.ts";
import type { Answer, ExerciseEvent, ExerciseEvents } from "../core/records/exercise.ts";
import type { TimelineEntry } from "../core/records/exercise-record.ts";
import { type Deaths, describeFault } from "./death.ts";

const ANSWER_TEXT = {
  go: (drill: number) => say`Go for drill ${drill}`,
  skip: (drill: number) => say`Skip drill ${drill}`,
  stop: (drill: number) => say`Stop before drill ${drill}`,
};

export function describeAnswer({
  drill,
  answer,
  reason,
}: {
  readonly drill: number;
  readonly answer: Answer;
  readonly reason?: string;
}): Text {
  return reason === undefined
    ? ANSWER_TEXT[answer](drill)
    : say`${ANSWER_TEXT[answer](drill)}: ${reason}`;
}

export function exerciseTimeline(
  events: ExerciseEvents,
  runs: ReadonlyMap<string, RunRecord>,
  deaths: Deaths,
): readonly TimelineEntry<Text>[] {
  const { drills } = events[0].data.plan;
  const toEntry = ({
    type,
    data,
  }: ExerciseEvent): (Partial<TimelineEntry<Text>> & { readonly text: Text }) | null => {
    switch (type) {
      case "exercise.started":
        return {
          text: say`Exercise started on ${data.host}`,
          by: data.approval?.operator.name ?? data.by,
        };
      case "exercise.continued":
        return {
          text: say`Exercise continued on ${data.host}`,
          by: data.approval?.operator.name ?? data.by,
        };
      case "drill.asked":
        return null;
      case "drill.answered":
        return {
          kind: data.answer === "go" ? "event" : "decision",
          text: describeAnswer(data),
          by: data.by,
        };
      case "drill.started":
        return {
          text: say`Drill ${data.drill} started: ${storedEnglish(drills[data.drill - 1]?.title ?? "")}`,
        };
      case "drill.ended":
        return drillEndEntry(data, runs.get(data.run));
      case "note":
        return data;
      case "exercise.paused":
        return { text: say`Exercise stopped: ${data.why}` };
      case "exercise.finished":
        return { text: say`Exercise finished: ${data.health}` };
    }
  };
  return events
    .flatMap((event) =>
      [
        ...deathEntries(event, events, deaths),
        ...remarkEntries(event, runs),
        toEntry(event),
      ].flatMap((entry): readonly TimelineEntry<Text>[] =>
        entry === null ? [] : [{ at: event.ts, kind: "event", by: null, ...entry }],
      ),
    )
    .toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at));
}

function drillEndEntry(
  data: Extract<ExerciseEvent, { type: "drill.ended" }>["data"],
  run: RunRecord | undefined,
): { readonly at?: string; readonly text: Text } {
  if (run?.recoveredLater === true && !run.leftBroken)
    return {
      at: run.finishedAt ?? run.startedAt,
      text: say`Drill ${data.drill} was cleaned up, with nothing left behind`,
    };
  return {
    text: say`Drill ${data.drill}: ${STATUS_TEXT[data.interrupted ? "interrupted" : (run?.outcome ?? "error")]}`,
  };
}

function remarkEntries(
  { type, data }: ExerciseEvent,
  runs: ReadonlyMap<string, RunRecord>,
): readonly TimelineEntry[] {
  const run = type === "drill.ended" ? runs.get(data.run) : undefined;
  return (
    run?.remarks?.map(({ atMs, ...remark }) => ({
      at: new Date(Date.parse(run.startedAt) + atMs).toISOString(),
      ...remark,
    })) ?? []
  );
}

/**
 * A death is only journaled when the exercise continues, so these entries carry earlier times than
 * their event.
 */
function deathEntries(
  { type, data, seq }: ExerciseEvent,
  events: ExerciseEvents,
  deaths: Deaths,
): readonly Pick<TimelineEntry<Text>, "at" | "text">[] {
  if (type === "exercise.continued") {
    const last = events.slice(0, seq).findLast((each) => each.type !== "note");
    if (
      last === undefined ||
      last.type === "exercise.paused" ||
      (last.type === "drill.ended" && last.data.interrupted)
    )
      return [];
    return [
      {
        at: last.ts,
        text: say`Last sign of life: the runner died between drills, with no fault in place`,
      },
    ];
  }
  const death = type === "drill.ended" ? deaths.get(data.run) : undefined;
  if (type !== "drill.ended" || death === undefined) return [];
  const { lastSeenAt, faults } = death;
  return [
    { at: lastSeenAt, text: say`Last sign of life: the runner died during drill ${data.drill}` },
    ...faults.map((fault) => ({ at: fault.undone?.at ?? lastSeenAt, text: describeFault(fault) })),
  ];
}
