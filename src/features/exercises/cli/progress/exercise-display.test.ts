import { expect, test } from "vitest";
import type { Io } from "../../../../app/io.ts";
import { ENGLISH } from "../../../../text/say.ts";
import type { Screen } from "../../app/display.ts";
import type { DrillProgress } from "../../core/records/exercise.ts";
import { stepPrompt } from "./exercise-display.ts";

const next = { drill: 1, planned: { title: "Crash" } } as DrillProgress;
const { signal } = new AbortController();
const promptWith = (ask: Io["ask"]) =>
  stepPrompt({} as Io, { ask, line: () => undefined } as unknown as Screen, ENGLISH);

test("the prompt quotes an invalid answer when it asks again", async () => {
  const asked: string[] = [];
  await promptWith(async (question) => (asked.push(question) === 1 ? "y" : "stop"))(next, signal);
  expect(asked[1]).toMatch(/^"y" is not an answer/);
});

test("a prompt opens only after the previous one has closed", async () => {
  const closing = Promise.withResolvers<string>();
  let asked = 0;
  const prompt = promptWith(async () => (++asked === 1 ? await closing.promise : "stop"));
  const both = Promise.all([prompt(next, signal), prompt(next, signal)]);
  await new Promise(setImmediate);
  expect(asked).toBe(1);
  closing.resolve("stop");
  expect(await both).toEqual(["stop", "stop"]);
});
