import { expect, test } from "vitest";
import { printedRun } from "../../../test/support/printed-run.ts";
import { crashRun } from "../../../test/support/synthetic-run.ts";
import { errorText } from "../../core/errors.ts";
import type { RunEvent } from "../../core/records/event.ts";
import type { RunRecord } from "../../core/records/record.ts";
import { joinClauses, recordField } from "../../core/records/recorded.ts";
import { CHINESE } from "../../text/languages.ts";
import { ENGLISH, type Language, say } from "../../text/say.ts";
import { DeadlineError } from "../../util/clock.ts";

/** A run whose effect was recorded as `data`, and whose first step is called `name`. */
function foldWithEffect(text: Language, data: object, name = "Kill the leader"): RunRecord {
  const events = crashRun({}).map((event) => {
    if (event.type === "effect.checked") return { ...event, data: { ...event.data, ...data } };
    return event.type === "step.started" && event.data.drill !== null
      ? { ...event, data: { ...event.data, name } }
      : event;
  }) as readonly RunEvent[];
  return printedRun(events, { head: "", problem: null, language: text });
}

const gone = recordField("because", say`gone: ${"m1 (7@8)"}`);

test("messages are printed in the reader's language and recorded in English", () => {
  const [english, chinese] = [ENGLISH, CHINESE].map(
    (text) => foldWithEffect(text, gone).steps[0]?.effect,
  );
  expect(english).toMatchObject({ because: "gone: m1 (7@8)" });
  expect(english).not.toHaveProperty("message");
  expect(chinese).toMatchObject({ because: "进程已消失：m1 (7@8)" });
});

test.each([
  ["words alone, as older versions recorded them", { because: "gone: m1" }],
  [
    "a message of a newer version",
    { because: "gone: m1", message: { code: "effect.vanished", names: "m1" } },
  ],
  ["something else in its place", { because: "gone: m1", message: "effect.gone" }],
])("%s stays as it was recorded", (_, data) => {
  expect(foldWithEffect(CHINESE, data).steps[0]?.effect?.because).toBe("gone: m1");
});

test("steps of a shipped playbook get Chinese names, and user-defined names are kept", () => {
  expect(foldWithEffect(CHINESE, gone).steps[0]?.name).toBe("终止 leader");
  expect(foldWithEffect(CHINESE, gone, "Kill the leader, please").steps[0]?.name).toBe(
    "Kill the leader, please",
  );
});

test("an operation's error is translated, and the English record has no message field", () => {
  const late = recordField("evidence", errorText(new DeadlineError(say`the soak`, 60_000)));
  const events = crashRun({}).map((event) =>
    event.type === "act" ? { ...event, data: { ...event.data, ok: false, ...late } } : event,
  );
  const [english, chinese] = [ENGLISH, CHINESE].map(
    (text) => printedRun(events, { head: "", problem: null, language: text }).steps[0]?.acts[0],
  );
  expect(english).toMatchObject({ evidence: "the soak took longer than 60 s" });
  expect(english).not.toHaveProperty("message");
  expect(chinese).toMatchObject({ evidence: "稳定观察用时超过 60 s" });
});

test.each([ENGLISH, CHINESE])(
  "an old journal's headline has only the first reason for a failed undo, whatever the separator: $lang",
  (text) => {
    const why = recordField(
      "because",
      joinClauses(say`member ${"m8"} is down`, say`member ${"m9"} is down`),
    );
    const events = crashRun({ undoVerified: false }).map((event) =>
      event.type === "step.undone"
        ? { ...event, data: { ...event.data, ...why, summary: say`member ${"m8"} is down` } }
        : event,
    );
    const { verdict } = printedRun(events, { head: "", problem: null, language: text });
    expect([verdict.includes("m8"), verdict.includes("m9")]).toEqual([true, false]);
  },
);
