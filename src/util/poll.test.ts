import { expect, test } from "vitest";
import { holdsWithin, poll, pollAtLeastOnce, waitWhile } from "./poll.ts";

const { signal } = new AbortController();
const aborted = { everyMs: 1, signal: AbortSignal.abort(new Error("stopped")) };

test.each([null, false, 0])("%s is an answer, and only undefined is not", async (answer) => {
  const answers = [undefined, undefined, answer, "too late"];
  expect(await poll(async () => answers.shift(), { everyMs: 1, signal })).toBe(answer);
});

test("poll makes no check after an abort", async () => {
  await expect(poll(async () => "ready", aborted)).rejects.toThrow("stopped");
});

test("pollAtLeastOnce and waitWhile throw after an abort only if they have to wait", async () => {
  expect(await pollAtLeastOnce(async () => "ready", aborted)).toBe("ready");
  await expect(waitWhile(() => false, aborted)).resolves.toBeUndefined();
  await expect(waitWhile(async () => true, aborted)).rejects.toThrow("stopped");
});

test("holdsWithin tells a timeout from an abort", async () => {
  expect(await holdsWithin(1, () => false, signal)).toBe(false);
  await expect(holdsWithin(1, () => false, aborted.signal)).rejects.toThrow("stopped");
});
