import { expect, test } from "vitest";
import type { EventData, RunEvent } from "../core/records/event.ts";
import { undoneByTimerAt } from "../core/records/fired-timer.ts";
import { upgradeEvent } from "./events.ts";

const at = "2026-01-01T00:00:05.000Z";

test("a timer's undo is found however its note is worded", () => {
  const note = { kind: "deviation", text: "", undoneByTimer: { name: "a", at } } as const;
  expect(undoneByTimerAt([note], "a")).toBe(at);
  expect(undoneByTimerAt([note], "b")).toBeNull();
});

test.each([
  ["fired", at],
  ["failed", null],
])("a released note of a timer that %s", (state, expected) => {
  const text = `the auto-undo timer of "a (b)" fired on the target before anybody undid it (${state}): ${at}`;
  const { data } = upgradeEvent({ type: "note", data: { kind: "deviation", text } } as RunEvent);
  expect(undoneByTimerAt([data as EventData<"note">], "a (b)")).toBe(expected);
});
