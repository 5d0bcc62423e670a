import { expect, test } from "vitest";
import { mergeSpans, type Span } from "../../../measure/spans.ts";
import { PING_EVERY_MS, trackPulse } from "./pulse.ts";

/** Pings for ten seconds. `answerAt` gives the time of each answer. */
function follow(answerAt: (sentMs: number) => number): { gaps: Span[]; silentAtMs: number | null } {
  const gaps: Span[] = [];
  const pulse = trackPulse((fromMs, toMs) => gaps.push({ fromMs, toMs }));
  const due: number[] = [];
  let silentAtMs: number | null = null;
  for (let nowMs = 0; nowMs < 10_000; nowMs += PING_EVERY_MS) {
    while ((due[0] ?? Number.POSITIVE_INFINITY) <= nowMs) pulse.answered(due.shift() ?? 0);
    pulse.tick(nowMs);
    pulse.sent(nowMs);
    due.push(answerAt(nowMs));
    if (pulse.isSilent()) silentAtMs ??= nowMs;
  }
  return { gaps, silentAtMs };
}

const heldUntil = (toMs: number) => (sentMs: number) =>
  sentMs >= 1000 && sentMs < toMs ? toMs : sentMs + 1;

test("a distant daemon's steady delay is no gap", () => {
  expect(follow((sentMs) => sentMs + 300)).toEqual({ gaps: [], silentAtMs: null });
});

test("a hold-up is reported from the ping before it, in parts while it lasts", () => {
  const { gaps, silentAtMs } = follow(heldUntil(2000));
  expect(mergeSpans(gaps)).toEqual([{ fromMs: 975, toMs: 2000 }]);
  expect([gaps[0]?.toMs, silentAtMs]).toEqual([1175, null]);
});

test("two seconds of silence are a failure", () => {
  expect(follow(heldUntil(5000)).silentAtMs).toBe(3000);
});

test("our own stall is no failure of the relay", () => {
  const pulse = trackPulse(() => undefined);
  pulse.sent(0);
  pulse.tick(60_000);
  expect(pulse.isSilent()).toBe(false);
});

test("a failure's gap lasts until clients have had time to reconnect", () => {
  const gaps: Span[] = [];
  const pulse = trackPulse((fromMs, toMs) => gaps.push({ fromMs, toMs }));
  for (let nowMs = 0; nowMs < 10_000; nowMs += PING_EVERY_MS) {
    if (nowMs === 1000) pulse.lost(nowMs);
    if (nowMs === 0 || nowMs === 3000) pulse.restored(nowMs);
    pulse.tick(nowMs);
  }
  expect(mergeSpans(gaps)).toEqual([{ fromMs: 975, toMs: 3975 }]);
});
