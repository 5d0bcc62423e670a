import { tmpdir } from "node:os";
import { expect, test } from "vitest";
import { commandExit } from "../core/operations/commands.ts";
import type { Target } from "../core/target/target.ts";
import { type CustomOp, performCustomOp } from "./custom-ops.ts";

const context = {
  prompt: null,
  connection: () => ({ members: [], tls: null, kube: null }),
  dir: tmpdir(),
};
const target = {
  perform: (op, signal) => performCustomOp(op as CustomOp, context, signal),
} as Target;

test.each([
  ["exit 0", 0],
  ["exit 3", 3],
  ["echo exit code 0; exit 3", 3],
  ["echo exit code 0 >&2; kill -9 $$", null],
])("commandExit gives the real exit code of `%s`, whatever its text says", async (script, code) => {
  expect(
    await commandExit(
      target,
      { argv: ["sh", "-c", script], timeoutMs: 60_000 },
      new AbortController().signal,
    ),
  ).toBe(code);
});

test("a person is asked until the answer is yes or no", async () => {
  const answers = ["done", "", "No, it is gone"];
  expect(
    await performCustomOp(
      { op: "manual.prompt", text: "Plug it in.", timeoutMs: 60_000 },
      { ...context, prompt: () => Promise.resolve(answers.shift() ?? "") },
      new AbortController().signal,
    ),
  ).toMatchObject({ answer: "No, it is gone" });
});
