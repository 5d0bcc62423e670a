import { expect, test } from "vitest";
import { inEnglish, some } from "../../test/support/run-facts.ts";
import { performOpsWithRetries } from "./acts.ts";

test.each([
  ["yes, it is in", []],
  ["No, the cable is gone", ['the person answered "No, the cable is gone"']],
])('an undo that a person answers with "%s"', async (answer, problems) => {
  const context = some<Parameters<typeof performOpsWithRetries>[0]>({
    target: { perform: () => Promise.resolve({ answer }), describe: () => "ask" },
    journal: { append: () => undefined, nowMs: () => 0 },
  } as object);
  const undo = { op: "manual.prompt", text: "Plug it in.", timeoutMs: 60_000 } as const;
  const { signal } = new AbortController();
  expect(inEnglish(await performOpsWithRetries(context, "s1", "undo", [undo], signal))).toEqual(
    problems,
  );
});
